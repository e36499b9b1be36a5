# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: only-two-of-three
    position: 3
    ask: A database asks a majority of its three replicas before every answer. One of them is with Alice in Frankfurt, and two are with Bob in Sydney. A partition separates the cities, and both change the price. Who gets an OK?
    run: { knobs: { store: majority }, do: "p@1400 w@2300 b@3300", untilMs: 5000 }
    options:
      - say: Both
        why: Alice reaches one replica of three, which is not a majority.
        truth: alice.write#2 ok and bob.write ok
      - id: only-alice-n1-leads
        say: Only Alice
        why: n1 reaches no other replica, so it cannot get a majority. n2 and n3 can.
        truth: alice.write#2 ok and not bob.write ok
      - say: Only Bob
        why: Two replicas of three are in Sydney, and that is a majority.
        truth: bob.write ok and not alice.write#2 ok
      - say: Nobody
        why: The two replicas in Sydney are a majority, so Bob is served.
        truth: not alice.write#2 ok and not bob.write ok
        misconceptions: [consistent-stores-stop]
  - id: after-healing
    position: 4
    ask: A database needs a majority for every write. In a partition, Alice's $300 times out and Bob's $400 is confirmed. What is the price after it heals?
    run: { knobs: { store: majority }, do: "p@1400 w@2300 b@3300 h@6500" }
    options:
      - say: $400 on all three replicas
        why: A majority has Bob's write, so it stays. Frankfurt drops Alice's, which was never confirmed.
        truth: servers has price=400 and not see acked-write-lost
      - say: $300 on all three replicas
        why: Only Frankfurt had Alice's write, and it cannot overrule what a majority confirmed.
        truth: servers has price=300
      - say: $300 on one, $400 on two
        why: Frankfurt learns of the new leader and copies its log.
        truth: n1 has price=300 and n2 has price=400

goals:
  - id: new-price
    position: 2
    say: The new price, in time
    tradeoff: true
    needs: [store]
    why: The leader has every write, so its answer is fresh. That cost Bob one round trip to Frankfurt, on a healthy network.
    steps:
      - { say: "Bob sells for $300, never $200", when: bob.read ok =300 and not see stale-read }
      - { say: he waits 250 ms at most, when: bob.read ok and measure latency of bob max <= 250 }
    lost:
      - {
          when: see stale-read by bob,
          because: "Bob's own replica answered at once, before the new price had reached it.",
        }
      - when: measure latency of bob max >= 251
        because: Bob's read went to n1, and n1 checked with Sydney before it answered. That is two round trips.
    tips:
      - Which replica hears of the new price first, and how many round trips can Bob afford?
      - Bob's read has to go where Alice's write went, and no further.
      - Press m until it says "leader". Then press s and space.
    solution: { knobs: { store: leader }, do: s@1600, untilMs: 4000 }
    wrong:
      - { do: s@1600, because: The nearest replica has not heard of the new price. }
      - { do: s@1600 s@3000, because: "The second time he charges $300, but the first bike went for $200." }
      - { knobs: { store: majority }, do: s@1600, because: "Two round trips take 400 ms." }
      - { knobs: { store: owner }, do: s@1600, because: "Only writes go to n1. Bob still reads his own replica." }
