items:
  - id: sensors
    kind: single
    stem: Sensors write all the time and must never be stopped. A report at night needs every value. No disk fails. Which setting?
    misconceptions: [products-have-one-class]
    options:
      - say: W1 R3
        right: true
        why: A sensor needs one copy, so it goes on during a cut. The report asks all copies, and it can wait.
      - say: W3 R1
        why: Then the sensors are stopped as soon as one copy is away.
      - say: W2 R2, because that is right for the database
        why: A sensor that reaches only one copy would be stopped. The database does not decide that, the request does.
        misconception: products-have-one-class
      - say: W1 R1, because the copies soon agree
        why: A value that has not reached the other copies yet would be missing from the report.
        misconception: copies-soon-agree
  - id: one-dies
    kind: single
    stem: Prices are kept with W3 R1 on three machines. One of them burns down. What works until it is replaced?
    options:
      - say: Everything. Two machines are a majority.
        why: A majority would be enough for W2. Here a change waits for all three.
      - say: Reading prices, but not changing them
        right: true
        why: One copy is enough to read. A change needs all three, and one is gone.
      - say: Changing prices, but not reading them
        why: It is the other way round. Reading needs one copy, and changing needs three.
      - say: Nothing
        why: The two machines that are left still answer reads.
        misconception: consistent-stores-stop
  - id: which-line
    kind: line
    stem: Nothing is cut. A customer pays, and then sees the old balance. Which line do you change?
    language: yaml
    misconceptions: [copies-soon-agree]
    code: |
      copies: 3
      likes:
        change: 1
        read: 1
      balance:
        change: 2
        read: 1
      retries: 2
      timeout: 1s
    options:
      - line: 3
        why: This is about likes. Nobody minds if these are old.
      - line: 4
        why: This is about likes. Nobody minds if these are old.
      - line: 7
        right: true
        why: Two copies have the new balance, and the read asked the third. With 2 it asks at least one that knows.
      - line: 8
        why: The read got an answer at once, so nothing was repeated.
      - line: 9
        why: The answer came in time. It was only old.
  - id: boss
    kind: single
    stem: '"Cuts are rare. So we choose the strictest setting for everything." What does that cost on a day without a cut?'
    misconceptions: [consistency-costs-nothing-without-a-cut]
    options:
      - say: Nothing
        why: Each request waits for other cities, with or without a cut.
        misconception: consistency-costs-nothing-without-a-cut
      - say: Time, on every request
        right: true
        why: Each request waits for other cities, even for a like that may be old.
      - say: Some refused requests
        why: Without a cut all copies can be reached, so nobody is refused.
      - say: Some old answers
        why: The strictest setting has none. It pays with time.
