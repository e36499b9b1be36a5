# No page uses these. They stay for scripts and saved progress.
goals:
  - id: drift
    position: 3
    say: Prevent the flood
    why: In 15 s the clock gains 150 ms, less than the 200 ms between the writes. Writes that are closer together would need more syncs.
    needs: [asks]
    tradeoff: true
    steps:
      - { say: Bob shuts the tap, when: 'n1,n2 has tap="shut"' }
      - {
          say: n1 syncs twice at most,
          when: bob.write ok and measure fact asked of n1 <= 2,
          now: "{fact asked of n1} so far",
        }
    lost:
      - { when: measure fact asked of n1 >= 3, because: That was the third sync. }
      - { when: n1 shows dropped=shut, because: "n1 gained more than 200 ms since its sync, so Bob's write lost." }
    tips:
      - How far ahead may n1's clock be before Alice's stamp beats Bob's?
      - The clock gains 200 ms in 20 s, and each sync puts it right again.
      - Set e to 15 s, and press space.
    solution: { knobs: { ntp: on, asks: enough }, do: f@0 w@29000 }
    wrong:
      - { knobs: { ntp: on, asks: seldom }, do: f@0 w@29000, because: "In 29 s the clock gained 290 ms." }
      - {
          knobs: { ntp: on, asks: often },
          do: f@0 w@29000,
          because: "That is the third sync, and the clock had gained only 50 ms.",
        }
