# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: second-hand
    position: 3
    ask: While n5 is isolated, Alice writes 8pm to n1, and it spreads to n2, n3 and n4. Then n1 dies for good, and the partition heals. What does n5 end up with?
    run: { do: p@3100 w@3500 k@9000 h@9500, untilMs: 14000 }
    options:
      - say: The old time, 7pm
        why: n5 does not need n1. Anti-entropy works with any replica.
        truth: n5 has begins="7pm"
      - id: no-time-at-all
        say: No value at all
        why: A replica keeps its value until it meets a newer one.
        truth: not n5 has begins="7pm" and not n5 has begins="8pm"
      - say: The new time, 8pm
        why: Every replica passes on what it has, wherever it was written.
        truth: n5 has begins="8pm"

goals:
  - id: old-answer
    position: 1
    say: Cause a stale read
    why: Nothing failed. Bob simply asked while the replicas differed, before a sync had brought the write to n5.
    steps:
      - { say: Alice's write is confirmed, when: alice.write ok min 2 }
      - { say: "then Bob is told 7pm", when: see stale-read by bob }
    lost:
      - { when: n5 has begins="8pm", because: "The write has reached n5, so Bob can only get the new time." }
    tips:
      - Bob has to ask after Alice's OK, and not before.
      - The news takes a few seconds to get to n5. Bob has to be faster.
      - Press w, then r, then space.
    solution: w@3500 r@3600
    wrong:
      - { do: r@3500 w@3600, because: "Bob asked before the concert moved." }
      - { do: w@3500 r@9000, because: "By then n5 had heard of the write." }
