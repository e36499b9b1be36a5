# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: four
    position: 3
    ask: Four machines vote, two in each city. A partition separates the cities. Who gets an order confirmed?
    run:
      knobs: { design: majority, size: four }
      do: "p@500 w@1000 b@1020"
      untilMs: 3600
    options:
      - id: both-each-city-has-half-of-the-machines
        say: Both
        why: If half were enough, both cities would have enough, and that would be split brain again.
        misconceptions: [both-sides-have-a-leader, four-survive-more-than-three]
        truth: alice.write ok and bob.write ok
      - id: only-alice-n1-leads-already
        say: Only Alice
        why: n1 needs three replicas for each order, and Berlin has only two.
        truth: alice.write ok and not bob.write ok
      - id: only-bob-rome-elects-a-new-leader
        say: Only Bob
        why: Rome tries, again and again. Each time a candidate gets two votes and needs three.
        truth: bob.write ok and not alice.write ok
      - id: nobody-although-all-four-run
        say: Nobody
        why: More than half of four is three, and neither city has three.
        truth: alice.write unknown and bob.write unknown and servers is up

goals:
  - id: one-side
    position: 3
    needs: [size]
    tradeoff: true
    say: Keep Rome in business
    why: Two of three are a quorum, so a smaller cluster did better. The price is that Berlin stops in every partition.
    steps:
      - { say: there is a partition, when: not n1 reaches n3 }
      - { say: Bob's order is confirmed, when: 'bob.write ok after cut and n3,n4 has b="B"' }
      - { say: no machine was bought, when: did cut and not knob size=five }
    lost:
      - when: bob.write unknown and not (knob size=five or knob size=sold-in-berlin)
        because: Rome does not have more than half of the machines.
      - when: bob.write ok after cut and knob size=five
        because: That works, but it takes a fifth machine. Can Rome have a majority in a smaller cluster?
    tips:
      - A quorum is more than half of all machines. What happens to it if you sell one?
      - Rome has two machines. In what size of cluster are two a majority?
      - Press n until it says 1+2, then p, b and space.
    solution: { knobs: { design: majority, size: sold-in-berlin }, do: p@500 b@520 }
    wrong:
      - { knobs: { design: majority, size: four }, do: p@500 b@520, because: "Neither city has three of the four." }
      - { knobs: { design: majority, size: three }, do: p@500 b@520, because: "Two of the three are in Berlin." }
