# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: shared-dies
    position: 3
    ask: N is 3, W and R are 2, and the replica n4 is dead. Alice changes Friday to Sunday, and Bob reads after her OK. What happens?
    run: { knobs: { writes: two, reads: two }, do: k@1050 w@1100 r@1100, untilMs: 2000 }
    options:
      - say: OK, and Bob sees Sunday
        why: n3 and n5 form both quorums.
        truth: alice.write ok and bob.read ok =Sunday
      - say: OK, and Bob sees Friday
        why: Her write had to wait for both survivors, so neither has Friday.
        truth: bob.read ok =Friday
      - say: Alice gets no OK
        why: A quorum is not a fixed group, and two replicas are left.
        truth: not alice.write ok

goals:
  - id: old-cart
    position: 1
    say: Bob sees a stale cart
    why: Alice got her OK as soon as n3 had the write. Bob's answer came from n5, which had not received it yet.
    steps:
      - { say: Alice has her OK, when: alice.write ok }
      - { say: after that Bob sees Friday, when: see stale-read by bob }
    tips:
      - Alice gets her OK as soon as one replica has the write. Bob looks at another replica.
      - Alice has to change the cart first.
      - Press w, then r, then space.
    solution: w@1100 r@1100
    wrong:
      - { do: r@1100, because: "Bob waits for Alice to change something." }
      - {
          knobs: { writes: three },
          do: w@1100 r@1100,
          because: "All replicas have the write before Alice gets her OK.",
        }
