items:
  - id: timeout-in-the-log
    page: what-was-the-damage
    kind: single
    stem: web sends db2 a write, and logs a timeout. What do you know for certain?
    options:
      - say: db2 was down or cut off.
        why: A db that is merely slow puts the same line into the log.
        misconception: crashes-are-noticed
      - say: db2 had not yet saved it.
        why: db2 may have saved it, and only the answer was lost.
        misconception: no-answer-means-not-done
      - say: web had heard nothing back.
        right: true
        why: A timeout tells web nothing about the cause. To learn more you need evidence from db2.
  - id: before-it-was-sent
    page: what-to-take-with-you
    kind: single
    stem: In a trace, db3 gets a request 3 s before web sends it. What do you check?
    misconceptions: [newest-is-last]
    options:
      - say: Both machines' clocks
        right: true
        why: Each machine stamps its own steps, so these two clocks disagree by about 3 s.
      - say: The link between the two
        why: A saturated link makes a request arrive later, never earlier.
      - say: The queue at db3
        why: A queue adds time after the request has arrived.
  - id: still-overloaded
    page: what-to-take-with-you
    kind: single
    stem: The bank froze briefly. Now it gets four requests for each payment, and its queue stays full. What helps?
    misconceptions: [retries-cost-nothing]
    options:
      - say: Waiting it out
        why: The full queue causes retries, and the retries keep the queue full.
      - say: Fewer retries
        right: true
        why: Once fewer requests come in than the bank can answer, the queue drains.
      - say: A shorter timeout
        why: The callers would retry even sooner, so the bank would have no less to do.
  - id: is-it-over
    page: what-to-take-with-you
    kind: single
    stem: You have applied a remedy. What tells you that the incident is over?
    misconceptions: [healthy-means-working]
    options:
      - say: Every machine is up and running again.
        why: Every machine can be up while a backup saturates the link.
      - say: The logs have stopped showing errors.
        why: Clock skew can lose writes without a single error.
      - say: Customers get quick, correct answers.
        right: true
        why: Machines can look healthy while customers suffer, so measure what customers get.
