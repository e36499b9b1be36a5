items:
  - id: second-fastest
    kind: single
    stem: Three copies answer after 5, 30 and 200 ms. A write waits for two of them. How long does it take?
    misconceptions: [consistency-costs-nothing-without-a-cut]
    options:
      - say: 5 ms, because no cable is cut
        why: After 5 ms only one copy has answered. The write waits for two, cut or no cut.
        misconception: consistency-costs-nothing-without-a-cut
      - say: 30 ms
        right: true
        why: All are asked at the same time. After 30 ms the second answer is there.
      - say: 35 ms, because it waits for two
        why: The two are asked at the same time, so their times do not add up.
      - say: 200 ms, because all copies get the write
        why: All get it, but the OK does not wait for the slowest.
  - id: likes
    kind: single
    stem: "A page shows how many people like a photo. Setting A: 5 ms, 20 % old. Setting B: 90 ms, never old. Which one?"
    misconceptions: [consistency-costs-nothing-without-a-cut]
    options:
      - say: B, because it costs nothing until a cable is cut
        why: It costs 85 ms each time somebody opens the page, and no cable has to be cut for that.
        misconception: consistency-costs-nothing-without-a-cut
      - say: A, because old answers only come from cut cables
        why: The 20 % are old without any fault. A new number needs time to reach all copies.
        misconception: consistency-costs-nothing-without-a-cut
      - say: A, because nobody is harmed by an old number
        right: true
        why: Everybody who opens the page gains 85 ms, and a like that shows up later harms nobody.
  - id: which-line
    kind: line
    stem: The copies answer after 1, 40 and 120 ms. Every save takes 120 ms. Which line do you change to make it 40?
    language: python
    misconceptions: [bandwidth-shortens-the-trip]
    code: |
      def save(price):
          for copy in copies:
              copy.send(price)
          wait_for_answers(3)
          return "saved"

      def load():
          answers = ask(copies, wait_for=1)
          return newest(answers)
    options:
      - line: 2
        why: All copies should get the price. Sending does not wait for anybody.
      - line: 4
        right: true
        why: With 2 instead of 3 it goes on when the second copy has answered, after 40 ms.
      - line: 8
        why: This is how long it takes to load a price. Saving does not get quicker.
      - line: 9
        why: To compare the answers takes next to no time.
  - id: who-waits
    kind: single
    stem: A price is read 10,000 times for each change. Reads have to be quick and up to date. Which setting?
    misconceptions: [consistency-costs-nothing-without-a-cut]
    options:
      - say: A change waits for all copies, a read asks one.
        right: true
        why: Only the change waits, and after it every copy has the new price.
      - say: A change waits for one copy, a read asks all.
        why: This is up to date, too, but then 10,000 reads wait instead of one change.
      - say: Both ask one, because the network is fine.
        why: A fine network needs time as well. Until the change has arrived, the other copies are old.
        misconception: consistency-costs-nothing-without-a-cut
