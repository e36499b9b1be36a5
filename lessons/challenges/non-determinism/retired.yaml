# No page uses these. They stay for scripts and saved progress.
goals:
  - id: again
    position: 3
    say: Keep buying until a point goes missing
    when: see lost-update
    why: The code was the same in every round. This time the delays let both apps read before either had written.
    tips:
      - Buy another round in the same run. Every message has a different delay.
      - Two coffees should add two points. Watch the numbers that the apps read.
      - Press w and space. When both are done, do it again.
    solution: w@100 w@1100 w@2100
    wrong:
      - { do: a@100 b@1100, because: "Alice was done before Bob began, so nothing could go wrong." }
  - id: guard
    position: 5
    say: Find the right guard
    needs: [guard]
    tradeoff: true
    why: Nobody held a lock, so Bob went ahead. Alice's outdated write was refused, so she had to try a second time.
    steps:
      - { say: the card says 102, when: n1 has points=102 and did pause and measure operations = 2 }
      - {
          say: Bob takes under 1 s,
          when: bob ok and measure latency of bob max <= 1000,
          now: "{latency of bob max} ms",
        }
    lost:
      - { when: measure ok = 2 and n1 has points=101, because: "Alice woke up and overwrote Bob's point." }
    tips:
      - What can Bob do while Alice is frozen?
      - { text: "A frozen app keeps its lock.", keys: [] }
      - Press g until it says compare-and-set, then e and space.
    solution: { knobs: { guard: cas }, do: e@100 }
    wrong:
      - { do: e@100, because: "Alice woke up and overwrote Bob's point." }
      - { knobs: { guard: lock }, do: e@100, because: "No point was lost, but Bob had to wait for Alice's lock." }
      - { knobs: { guard: both }, do: e@100, because: "With both guards, Bob still waits for Alice's lock." }
  - id: overdraw
    position: 6
    say: Get both replicas below zero
    why: Each replica had enough for one cake. A CRDT makes replicas agree in the end, but it does not stop them from overspending.
    knobs: { setup: crdt }
    when: n1,n2 has points=-40
    lost:
      - { when: bob fail, because: "n2 heard of Alice's cake in time, so Bob had too few points." }
    tips:
      - Each app checks for 70 points, but only on its own replica.
      - n2 must not hear of Alice's cake until Bob has bought his.
      - Press p, s and space. When Bob has written, press h.
    solution: p@100 s@200 h@2000
    wrong: [{ do: s@200, because: "n2 heard of Alice's cake in time, so Bob had too few points." }]
