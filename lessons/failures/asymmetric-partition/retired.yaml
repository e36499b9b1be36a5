# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: hub
    position: 4
    ask: n1 leads five Raft machines, with PreVote but no CheckQuorum. n2 reaches everybody, and the others reach only n2. Alice asks n1, and Bob asks n3. Who gets a ticket?
    run: { knobs: { ask: first }, do: "e@390 w@2000 b@2050", untilMs: 6000 }
    options:
      - id: both-n2-passes-everything-on
        say: Both
        why: A leader talks to each follower directly. n2 does not relay n1's messages.
        misconceptions: [messages-find-a-detour]
        truth: alice.write ok and bob.write ok
      - id: bob-n2-becomes-the-leader
        say: Only Bob
        why: n2 would be a good leader. But it hears n1, so it sees no reason for an election.
        truth: bob.write ok and not alice.write ok
      - id: alice-n1-still-leads
        say: Only Alice
        why: n1 needs two others to agree, and it reaches only n2.
        truth: alice.write ok and not bob.write ok
      - say: Nobody
        why: n1 cannot sell anything, and n2 keeps it in office.
        truth: not alice.write ok and not bob.write ok and n1 is leader

goals:
  # The gallery in course.yaml plays its solution.
  - id: takeover
    position: 1
    needs: [resign]
    say: Replace the deaf leader
    why: n1 stepped down and stopped its heartbeats. Only then did the others miss it.
    steps:
      - { say: n1 is deaf, when: not n2 reaches n1 }
      - { say: another machine leads, when: n2 is leader or n3 is leader or n4 is leader or n5 is leader }
      - { say: Bob has a ticket, when: bob.write ok }
    tips:
      - The others will not replace a leader that they hear. It has to step down by itself.
      - { text: "Switch c on, and give the others a second to elect a new leader.", keys: [c] }
      - Press c, p, b and space.
    solution: { knobs: { resign: unheard }, do: p@500 b@500 }
    wrong:
      - { do: p@500 b@500, because: "Everybody hears n1, so it stays in office." }
      - { knobs: { ask: first }, do: p@500 b@500, because: "Nobody wanted an election, so nobody asked." }
  - id: calm
    position: 3
    needs: [ask]
    say: Keep n1 in office
    why: n3 never heard a yes, so it never raised its term. It came back with nothing that could unseat n1.
    steps:
      - { say: n3 is back as a follower, when: did heal and calm and n3 is follower }
      - {
          say: "n1 still leads in term 1",
          when: n1 is leader and measure term of n1 = 1,
          now: "now: term {term of n1}",
        }
    lost:
      - when: knob resign=unheard and did heal and measure term of n1 >= 2
        because: CheckQuorum does not stop n3 from raising its term. Once n3 was back, that term unseated n1.
      - when: measure term of n1 >= 2
        because: n1 saw n3's higher term and stepped down.
    tips:
      - Watch n3's term. What will n1 do when it learns of it?
      - With PreVote, n3 never hears a majority say yes, so its term stays at 1.
      - Press f, o and space.
    solution: { knobs: { ask: first }, do: o@500 }
    wrong:
      - { do: o@500, because: "n3 called an election, and n1 stepped down." }
      - {
          knobs: { resign: unheard },
          do: o@500,
          because: "CheckQuorum does not stop n3 from raising its term. Once n3 was back, that term unseated n1.",
        }
