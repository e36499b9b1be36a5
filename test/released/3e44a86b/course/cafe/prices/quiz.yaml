# Every option says why it is right or wrong. The explanation begins with the reason.
items:
  - id: what-ok-says
    explainedIn: an-ok-is-not-a-copy
    assumed: Alice assumed that a copy arrives at once.
    difficulty: easy
    kind: single
    stem: Alice gets her OK from the office. What does she know?
    misconceptions: [copies-are-always-equal]
    options:
      - say: The office has the new price.
        right: true
        why: The office answers for itself and does not wait for the till.
      - say: The office and the till have the new price.
        why: The copy leaves at the same moment as the OK, so the till may still have the old price.
        misconception: copies-are-always-equal
      - say: Bob pays the new price from now on.
        why: Bob asks the till, and the till may still have the old price.
        misconception: copies-are-always-equal
  - id: how-to-be-sure
    explainedIn: bob-pays-too-little
    underMore: true
    reasoning: true
    standalone: true
    kind: single
    stem: Nobody may pay the old price after Alice has her OK. What helps?
    misconceptions: [copies-are-always-equal]
    options:
      - say: The office says OK once the till has the price.
        right: true
        why: Then the OK speaks for both. While the cable is cut, Alice has to wait.
      - say: A faster cable
        why: The till is late for a shorter time, and it is still late.
      - say: Alice raises the price twice.
        why: The second copy has to travel as well, and Bob can still come before it.
