# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: new-computer
    position: 2
    ask: Taxis send an office a heartbeat every 5 s. t3 has gone home; t1 and t2 are driving. The office loses its list, and has no backup. Who is listed 10 s later?
    run: { do: k@200 e@23600, untilMs: 33600 }
    options:
      - id: nobody-the-list-is-lost
        say: Nobody
        why: The list was lost, but the heartbeats keep coming.
        truth: not office shows taxi="t1 t2" and not office shows taxi="t1 t2 t3"
        misconceptions: [lost-state-needs-a-backup]
      - say: t1 and t2
        why: Their next heartbeats put them back. t3 sends none.
        truth: office shows taxi="t1 t2"
      - id: t1-t2-and-t3-as-before
        say: t1, t2 and t3
        why: t3 sends no heartbeats, so nothing brings it back.
        truth: office shows taxi="t1 t2 t3"

goals:
  # A dropped taxi is listed again after the tunnel, so the first step names the TTLs that drop it; see the claim too-short.
  - id: tunnel
    position: 3
    say: Drop only the right taxi
    needs: [ttl]
    why: Three lost heartbeats leave 20 s of silence, and the TTL must outlast that. The price is that t3 stays listed just as long.
    knobs: { scene: tunnel }
    tradeoff: true
    steps:
      - say: t1 is never dropped
        when: did heal and (office shows taxi="t1 t2" or office shows taxi="t1 t2 t3") and not knob ttl=fifteen and not knob ttl=nineteen
      - say: t3 is dropped within 25 s
        when: did crash and (office shows taxi="t1 t2" or office shows taxi=t2) and not knob ttl=thirty-one
    lost:
      - when: measure messages of t2 >= 10 and office shows taxi="t1 t2 t3"
        because: t3 has been silent for 25 s, and is still listed.
      - when: did cut and office shows taxi=t2
        because: t1 expired before its next heartbeat arrived.
    tips:
      - Look at t1's row. Which two heartbeats must the TTL bridge?
      - The silence runs from the last heartbeat before the tunnel to the first one after it.
      - Press o until it says "23 s". Then space.
    solution: { knobs: { scene: tunnel, ttl: twenty-three }, do: k@22000 i@23000 v@38000, untilMs: 46000 }
    wrong:
      - knobs: { scene: tunnel, ttl: fifteen }
        do: k@22000 i@23000 v@38000
        untilMs: 46000
        because: t1 was dropped while it was still in the tunnel.
      - knobs: { scene: tunnel, ttl: nineteen }
        do: k@22000 i@23000 v@38000
        untilMs: 46000
        because: Three lost heartbeats leave four gaps of 5 s, not three.
      - knobs: { scene: tunnel, ttl: thirty-one }
        do: k@22000 i@23000 v@38000
        untilMs: 46000
        because: t3 has been silent for 25 s, and is still listed.
  - id: said-once
    position: 4
    say: Lose only the hard state
    why: The taxis repeat themselves, so the list refills. Bob has his OK, so he will never send his booking again.
    knobs: { scene: diary }
    steps:
      - { say: Bob has his OK, when: bob ok }
      - { say: the taxis are listed again, when: did restart and office is up and office shows taxi="t1 t2 t3" }
      - { say: the booking is gone, when: 'bob ok and not diary has booking="6:00"' }
    lost:
      - when: bob open and diary is down
        because: Bob never got his OK, so nothing that was promised is lost. Let time run after he books.
    tips:
      - A computer can only lose a booking that it has.
      - Let Bob get his OK first. Then break the computer.
      - Press b, then space. When Bob has his OK, press n.
    solution: { knobs: { scene: diary }, do: b@20700 n@22000, untilMs: 40000 }
    wrong:
      - { knobs: { scene: diary }, do: n@20700, because: Bob has booked nothing. }
  - id: spread
    position: 5
    say: All five know of the taxis
    why: The number who know can double in each round, so gossip is fast even among thousands. The price is that news can be out of date.
    knobs: { scene: five }
    when: did heal and offices shows taxi="t1 t2"
    tips:
      - The branches have heard nothing so far.
      - Once a branch has the list, it tells others as well.
      - Press g.
    solution: { knobs: { scene: five }, do: "cut(office|north,east,south,west)@100 g@20700", untilMs: 40000 }
    wrong:
      - knobs: { scene: five }
        do: "cut(office|north,east,south,west)@100"
        untilMs: 30000
        because: Without gossip, only the office hears of the taxis.
