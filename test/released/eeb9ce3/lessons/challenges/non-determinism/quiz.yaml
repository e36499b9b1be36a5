items:
  - id: passed
    kind: single
    stem: A test with two clients has passed 100 times. What do you know?
    options:
      - say: The code is right for this input.
        why: The same input can run in an order that the test has not met yet.
        misconception: same-input-same-result
      - say: The orders that came up are fine.
        right: true
        why: A test only sees the orders that happen. It may have seen the same one 100 times.
      - say: Only a network fault can break it.
        why: Two threads lost points without any network.
        misconception: races-need-a-network
  - id: line
    kind: line
    stem: This code takes a lock and still loses points. Which line is in the wrong place?
    language: python
    misconceptions: [races-need-a-network]
    code: |
      def buy(card, coffee):
        bonus = points_for(coffee)
        points = db.read(card)
        with db.lock(card):
          db.write(card, points + bonus)
        print_receipt(coffee)
    options:
      - { line: 2, why: "The bonus does not depend on the card, so it needs no lock." }
      - {
          line: 3,
          right: true,
          why: "Two apps can read the same number before either has the lock. The read belongs inside.",
        }
      - { line: 5, why: "The write is inside the lock, as it should be. But its number may be old." }
      - { line: 6, why: The receipt does not touch the points. }
  - id: below-zero
    kind: single
    stem: Two apps each check a CRDT counter, and each spend 70 of its 100 points. It ends at -40. Why did no check stop that?
    options:
      - say: The copies merged in different orders.
        why: The sum is the same in every order. Both copies show -40.
        misconception: same-input-same-result
      - say: Each check saw only its own copy.
        right: true
        why: Each copy had enough for one cake. Merging adds the changes up and checks nothing.
      - say: The network delivered a change twice.
        why: 100 - 70 - 70 is -40, so each change was counted once.
        misconception: races-need-a-network
  - id: attempts
    kind: estimate
    stem: Four apps use compare-and-set on one card. In each round, the unfinished apps all read and then all try to write. How many write attempts are there in total?
    unit: writes
    answer: 10
    within: 1
    misconceptions: [optimistic-is-faster]
    why: One write succeeds in each round, so there are 4 + 3 + 2 + 1 = 10.
    low: Only one write succeeds in each round. All other apps try again.
    high: An app that has succeeded is done, so each round is smaller.
  - id: choose
    kind: single
    stem: Where is compare-and-set likely to be faster than a lock?
    options:
      - say: Users edit their own profiles.
        right: true
        why: Conflicts are rare, so nearly every first attempt succeeds.
      - say: Thousands of fans buy tickets for one concert.
        why: Every success makes the others start again.
        misconception: optimistic-is-faster
      - say: Everywhere, because nobody waits.
        why: Starting again takes time, too, and it keeps the server busy.
        misconception: optimistic-is-faster
