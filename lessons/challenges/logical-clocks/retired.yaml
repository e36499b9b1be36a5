# No page uses these. They stay for scripts and saved progress.
goals:
  - id: smallest
    position: 4
    say: Choose the smallest stamp that works
    why: One counter is enough to keep cause before effect. You pay for more only if you need the time of day, or have to find conflicts.
    tradeoff: true
    needs: [clock]
    steps:
      - { say: Carol gets sushi, when: carol shows keeps=sushi }
      - { say: no smaller stamp would do, when: carol shows keeps=sushi and (knob clock=wall or knob clock=lamport) }
    lost:
      - when: carol shows keeps=pizza
        because: A wall clock's stamp is small, but Alice's clock is ahead, so pizza beats the later sushi.
      - when: carol shows keeps=sushi and knob clock=vector
        because: Sushi wins, but a vector needs a number for every phone. Here that is three, and soon a million.
      - when: carol shows keeps=sushi and knob clock=hybrid
        because: Sushi wins, but the stamp has two numbers, and this app never shows the time.
    tips:
      - In which rows of the table is sushi's stamp higher than pizza's?
      - Three clocks get the order right. Count the numbers in their stamps.
      - Press s until it says "Lamport". Then space.
    solution: { knobs: { clock: lamport }, do: a@1000 A@2000 b@4000 B@10100 }
    wrong:
      - { do: a@1000 A@2000 b@4000 B@10100, because: "Alice's clock is ahead, so pizza beats the later sushi." }
      - {
          knobs: { clock: vector },
          do: a@1000 A@2000 b@4000 B@10100,
          because: A vector needs a number for every phone.,
        }
      - { knobs: { clock: hybrid }, do: a@1000 A@2000 b@4000 B@10100, because: A hybrid stamp has two numbers. }
