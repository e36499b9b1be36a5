# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: ten-tickets
    position: 3
    ask: A CRDT counter on two replicas says that 10 tickets are left. During a partition each sells one. Then they exchange their changes, again and again. How many are left?
    run:
      knobs: { data: tickets }
      do: "write(alice tickets 10)@100 p@290 add(alice tickets -1)@1000 add(bob tickets -1)@1500 h@2500"
      untilMs: 4000
    options:
      - say: 9, because both replicas already agree on that
        why: Both show 9, but for different sales. They merge the changes, not the totals.
        truth: servers has tickets=9
      - id: 8-because-the-two-changes-have-different-ids
        say: 8, because each sale is counted once
        why: Each replica adds the one change that it lacks, and ignores those that it has.
        truth: servers has tickets=8
      - say: 6, because both sales are counted twice
        why: A replica recognises a change by its ID, so merging it again does nothing.
        truth: servers has tickets=6

goals:
  - id: make-it-one
    position: 2
    say: One cart, nothing lost
    steps:
      - { say: the partition has healed, when: did heal }
      - say: one cart has all three
        when: 'servers has cart=["TV","pan","mug"] and not oslo has cart=["TV","pan"] and not rome has cart=["TV","pan"]'
    why: Bob's app read both siblings before it wrote. A write replaces only the versions that its writer has read.
    tips:
      - Bob's app asks Rome. Which carts does Rome know?
      - The app can only merge once Alice's cart has reached Rome.
      - Press h and space. When there are two siblings, press j and space.
    solution: { knobs: { rule: both }, do: 'p@250 w@260 write(bob cart ["TV","mug"])@270 h@400 j@2000' }
    wrong:
      - knobs: { rule: both }
        do: 'p@250 w@260 write(bob cart ["TV","mug"])@270 j@400'
        because: Alice's cart has not reached Rome, so Bob's app has nothing to merge yet.
