# No page uses these. They stay for scripts and saved progress.
goals:
  - id: waits
    position: 1
    say: Alice waits although every node is running
    why: n1 reaches only n2, and two of five is not a majority. It cannot confirm the booking, however long Alice waits.
    steps:
      - { say: there is a partition, when: faulty }
      - {
          say: Alice has had no answer for 2 s,
          when: measure waiting of alice >= 2 or alice.write unknown,
          now: "so far: {waiting of alice} s",
        }
    tips:
      - Alice's booking needs three of the five nodes. How many can her side reach?
      - Partition the network first, then let Alice book.
      - Press p, then w, then space.
    solution: p@500 w@1000
    wrong:
      - { do: w@1000, because: "Without a partition n1 reaches everyone, and Alice gets her confirmation." }
      - { do: p@500 b@1500, because: "Bob is on the side with three nodes, so he is served." }
