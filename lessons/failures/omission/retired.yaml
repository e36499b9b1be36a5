# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: lost-ack
    position: 5
    ask: A till resends a sale every 0.2 s until it gets an ack. The first attempt is lost, and so is the first ack. The office books whatever arrives. How many times is the sale booked?
    run: { knobs: { acks: "on", again: "on" }, do: d@250 a@250 w@300, untilMs: 1200 }
    options:
      - say: Once
        why: The till cannot tell a lost ack from a lost sale, so it sends a sale that the office already has.
        truth: office shows kept=1
      - say: Twice
        why: The second attempt is booked, but its ack is lost. So a third follows, and is booked too.
        truth: office shows kept=2
      - say: Three times
        why: The till made three attempts, but the first never arrived.
        truth: office shows kept=3

goals:
  - id: tail
    position: 1
    needs: [counts]
    say: Find both lost sales
    why: The count tells the office that a fifth sale exists. The till keeps repeating it, because a count can get lost too.
    steps:
      - { say: gaps found, when: measure fact missing of office >= 2, now: "{fact missing of office} of 2" }
    lost:
      - when: knob counts=off and knob checksums=on and measure lost >= 2
        because: A checksum shows whether a sale arrived intact. Sale 5 never arrived, so there is nothing to check.
      - when: knob counts=off and measure lost >= 2
        because: No later number follows sale 5, so it leaves no gap.
    tips:
      - What would the office have to know to notice that sale 5 is missing?
      - It has to hear how many sales there should be.
      - Press i and space.
    solution: { knobs: { numbers: watch, counts: "on" }, do: f@300 }
    wrong:
      - {
          knobs: { numbers: watch, checksums: "on" },
          do: f@300,
          because: "A checksum shows whether a sale arrived intact. A lost sale leaves nothing to check.",
        }
      - { knobs: { numbers: watch }, do: f@300, because: "No later number follows sale 5, so it leaves no gap." }
