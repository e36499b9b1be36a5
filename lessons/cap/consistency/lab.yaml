# An airline: three replicas know the gate of one flight. n1 and n2 are close to each other, and n3 is far away.
nodes:
  alice: { role: client, at: n1 }
  n1: { role: store, config: { electionTimeoutMs: [35, 35] } } # the least patient, so the first to lead
  n2: { role: store }
  n3: { role: store }
  bob: { role: client, at: n2 }
  carol: { role: client, at: n3 }
roles:
  client: { protocol: client, config: { stick: true, timeoutMs: 1500 } }
  store:
    protocol: raft
    config: { electionTimeoutMs: [900, 1200], heartbeatMs: 200, forward: true }
network:
  latencyMs: { uniform: { min: 9, max: 11 } }
  links:
    n1|n3: { latencyMs: { uniform: { min: 155, max: 165 } } }
    n2|n3: { latencyMs: { uniform: { min: 115, max: 125 } } }
  fifo: true
script: write(alice gate)@80
untilMs: 2500
deadlineMs: 1500
settlingMs: 800
openAtMs: 640 # every machine has gate 1
map:
  - "n1      n2      n3   "
  - "alice   bob     carol"
called: { n1: Berlin, n2: London, n3: Sydney }
cards:
  store: ["{gate}"]
words:
  unanswered: no answer
  "1": gate 1
  "2": gate 2
  "3": gate 3
  "4": gate 4
  "5": gate 5
  "6": gate 6
  "7": gate 7
  "8": gate 8
  "9": gate 9
  "10": gate 10
  "11": gate 11
  "12": gate 12
colours: { "1": magenta, "2": cyan, gate 1: magenta, gate 2: cyan }
panels:
  gates:
    kind: replicas
    title: each replica's gate
    aside:
      - text: C kept, A given up
        when: did cut and carol.read unknown
        latest: knob reads=confirmed and n3 is up and not n3 reaches n1
      - { text: "A kept, C given up", when: did cut and see stale-read and measure unserved = 0 }
      - wires show round trips
    nodes: n1..n3
    holds: ["{*.gate}", { text: no gate yet, tint: old }]
    overwritten: gate
    roundTrips: true
    above:
      n1:
        - Alice
        - - { text: moves it again, when: alice.write#3 invoked and alice.write open }
          - { text: "✓ OK, gate 3", when: alice.write#3 ok =3, tint: ok }
          - { text: "✓ OK, gate 2", when: alice.write#2 ok =2, tint: ok }
          - { text: ✗ no answer, when: alice.write#2 unknown, tint: bad }
          - { text: sets gate 2, when: alice.write#2 invoked, tint: cyan }
          - { text: ✓ OK, when: measure ok of alice >= 2, latest: alice.write ok, tint: ok }
          - { text: ✗ no answer, latest: alice.write unknown, tint: bad }
      n2:
        - [{ text: Bob, when: knob store=all-one }, "{n2.gate?} stored,"]
        - - { text: "reads {bob.answer}", latest: bob.read ok }
          - { text: asks…, when: bob.read open }
          - { text: ✗ no answer, latest: bob.read unknown, tint: bad }
          - { text: not shown yet, when: 'measure fact "gate?" of n2 >= 1 and not n2 is leader' }
          - { text: not shown yet, when: 'measure fact "gate?" of n2 >= 1' }
      n3:
        - Carol
        - - { text: asks…, when: carol.read open }
          - { text: "✗ reads {carol.answer}", latest: see stale-read by carol or see new-then-old by carol, tint: bad }
          - { text: "reads {carol.answer}", latest: carol.read ok }
          - { text: ✗ no answer, latest: carol.read unknown, tint: bad }
    caption:
      - { text: "", when: did cut or not knob store=log }
      - { text: Sydney is checking before it answers., when: carol.read open and knob reads=confirmed, tint: lit }
      - { text: "", when: not carol.read ok }
      - { text: "Sydney answered alone, in {latency of carol max|ms}.", when: knob reads=local }
      - { text: "Checked with Berlin and London, in {latency of carol max|ms}.", when: knob leader=n1 }
      - { text: "Checked with London and Berlin, in {latency of carol max|ms}.", when: knob leader=n2 }
      - "Sydney checked with London, in {latency of carol max|ms}."
      - { text: "Carol's slowest answer took {latency of carol max|ms}.", anyRun: true }
  told:
    kind: requests
    title: who was told which gate, and when
    labels: { write: "sets {value}", read: "gets {value}", reading: asks }
  requests:
    kind: requests
    title: who was told which gate, and when
    explain: linearizable
    labels: { write: "sets {value}", read: "gets {value}", reading: asks }
story:
  asks write: "{client} puts the flight at gate {value}"
  answered write: "{client} gets her OK"
  asks read: "{client} asks {at} for the gate"
  passes on: "{from} asks {to} before it answers"
  answered read: "{client} reads gate {value}"
  applied: "{node} {shows|show} gate {value}"
  stale-read: "{by}'s read is stale"
  new-then-old: "{by} asks later, gets an older gate"
  refused-at-live-node: ""
  false-suspicion: ""
  diverged: ""
  converged: ""
  two-leaders: ""
  unacked-but-kept: ""
  starts an election: ""
  becomes leader: ""
  completes the majority: "{by} has stored it too"
keys:
  w: { do: write(alice gate), label: Alice moves the flight }
  r: { do: read(bob gate), label: Bob reads }
  s: { do: read(carol gate), label: Carol reads }
  p: { do: cut(n3), label: isolate Sydney, tells: A partition isolates Sydney }
  x:
    do: drop(replicate to n3)@when(sent replicate alice.write#2 to n3)
    label: lose the write to Sydney
    tells: The next write to Sydney will be lost
handsOn:
  people:
    - on: [a-careful-store, checked-or-local, the-price-of-checking]
      keys:
        - { key: w, do: write(alice gate 3), label: Alice sets gate 3 }
        - { key: s, do: read(carol gate), label: Carol reads }
    - on: [waiting-for-all-three, one-moment]
      keys:
        - { key: w, do: write(alice gate 3), label: Alice sets gate 3 }
        - { key: r, do: read(bob gate), label: Bob reads }
        - { key: s, do: read(carol gate), label: Carol reads }
knobs:
  store:
    values:
      log: {}
      all-one:
        roles:
          store:
            {
              protocol: quorum,
              config:
                { n: 3, w: 3, r: 1, readRepair: off, antiEntropyMs: 0, requestTimeoutMs: 2000, replicaTimeoutMs: 1000 },
            }
      two-two:
        roles:
          store:
            {
              protocol: quorum,
              config:
                { n: 3, w: 2, r: 2, readRepair: off, antiEntropyMs: 0, requestTimeoutMs: 2000, replicaTimeoutMs: 1000 },
            }
  reads:
    key: l
    restarts: true
    values:
      confirmed: { label: checked }
      local: { set: { store.reads: local } }
  leader:
    key: m
    restarts: true
    values:
      n1: {}
      n2: { set: { n1.electionTimeoutMs: [900, 1200], n2.electionTimeoutMs: [35, 35] } }
      n3: { set: { n1.electionTimeoutMs: [900, 1200], n3.electionTimeoutMs: [260, 260] } }
  patience:
    values:
      long: {}
      short: { set: { carol.timeoutMs: 450 } }
  repair:
    key: e
    label: read repair
    restarts: true
    values:
      "off": { label: "off" }
      "on": { label: "on", set: { store.readRepair: before-return } }

predictions:
  - id: behind
    ask: This database promises that no read is stale. Alice has her OK for gate 2, but Sydney still has gate 1. Carol asks Sydney. What happens?
    run: { do: "write(alice gate 2)@650 s@689&when(not alice.write open)+1", untilMs: 1150 }
    options:
      - id: she-hears-gate-1-n3-knows-nothing-else
        say: She gets gate 1
        why: Sydney can ask another replica before it answers.
        truth: carol.read ok =1
        misconceptions: [a-replica-answers-alone]
      - id: she-hears-gate-2-a-little-later
        say: She gets gate 2
        why: Sydney asked Berlin first, and that took a third of a second.
        truth: carol.read ok =2
      - id: n3-refuses-to-answer
        say: She gets an error
        why: Sydney can reach the leader and catch up, so it has no reason to refuse.
        truth: not carol.read ok
  - id: second-reader
    ask: A write waits for all three replicas, and a read asks one. Gate 2 is still on its way to Sydney. Bob reads it at London, then Carol asks Sydney. What does she get?
    run:
      { knobs: { store: all-one }, do: "write(alice gate 2)@650 r@710 s@749&when(not bob.read open)+1", untilMs: 790 }
    options:
      - id: gate-2-all-must-have-it
        say: Gate 2, like Bob
        why: Alice waits for everybody. Carol asks Sydney alone, and Sydney has not received the write.
        misconceptions: [careful-writes-are-enough]
        truth: carol.read ok =2
      - id: gate-1-n3-does-not-know-better
        say: Gate 1, at once
        why: Sydney answers from its local data, and the write has not arrived there.
        truth: bob.read ok =2 and carol.read ok =1
      - id: nothing-until-alice-has-her-ok
        say: Nothing yet
        why: A local read waits for nobody.
        truth: not carol.read ok

goals:
  - id: stale
    say: Carol goes to the wrong gate
    why: Carol asked after Alice had her OK, but Sydney answered before the news reached it.
    anyRun: not ever (n3 is down)
    steps:
      - { say: Alice has her OK, when: alice.write ok min 2 }
      - { say: then Carol reads an old gate, when: see stale-read by carol }
    remarks:
      - when: servers has gate=2 or servers has gate=3 or servers has gate=4
        text: Sydney has caught up by now. Move the flight again, and let Carol ask sooner.
      - when: carol.read ok and not alice.write#2 invoked
        text: The flight has not moved yet, so gate 1 is right.
    tips:
      - For how long after Alice's OK does Sydney still show gate 1?
      - Let Carol ask as soon as Alice has her OK.
      - Press w. When Alice has her OK, press s.
    solution: { knobs: { reads: local }, do: w@650 s@689&when(not alice.write open)+1 }
    wrong:
      - { do: w@650 s@690, because: "Sydney asked Berlin first, and Carol heard gate 2." }
      - {
          knobs: { reads: local },
          do: s@650 w@660,
          because: "Carol asked before the flight was moved, so gate 1 was right.",
        }
  - id: placed
    say: Keep both waits short
    why: Carol waits 240 ms for London, and 20 ms more while London asks Berlin. So where you put the leader decides who waits.
    needs: [leader, reads]
    tradeoff: true
    steps:
      - say: Alice's OK within 100 ms
        when: alice.write#2 ok and measure latency of alice min <= 100
        column: Alice
        now: [{ text: "{latency of alice min} ms", when: alice.write#2 ok }]
      - say: Carol reads gate 2 within 300 ms
        when: carol.read ok =2 and measure latency of carol max <= 300
        column: Carol
        now: [{ text: stale, when: see stale-read }, { text: "{latency of carol max} ms" }]
    lost:
      - { when: see stale-read, because: "Sydney answered at once, but with the old gate." }
      - when: alice.write#2 ok and measure latency of alice min >= 101
        because: Alice's write has to travel to Sydney, and Sydney then needs London to store it too.
      - when: measure latency of carol max >= 301
        because: Carol's read goes to Berlin and back, which alone takes 320 ms.
    tips:
      - Add up the round trips of each request, to the leader and from there to its nearest neighbour.
      - Carol cannot afford the trip to Berlin, and Alice cannot afford the trip to Sydney.
      - Choose checked reads, and make London the leader.
    solution:
      {
        knobs: { leader: n2, reads: confirmed },
        do: "write(alice gate 2)@1300 read(carol gate)@when(alice.write ok =2)+1",
      }
    wrong:
      - knobs: { leader: n2, reads: local }
        do: write(alice gate 2)@1300 read(carol gate)@when(alice.write ok =2)+1
        because: Sydney answered at once, but with the old gate.
  - id: legal
    say: Two answers, both legal
    why: One read takes effect (▲) before the write, and the other after it. A single copy could have given the same answers.
    anyRun: linearizable holds
    steps:
      - {
          say: they get gates 1 and 2,
          when: carol.read ok =1 and bob.read ok =2 or carol.read ok =2 and bob.read ok =1,
        }
      - { say: nobody goes back in time, when: carol.read ok and bob.read ok and not see new-then-old }
    lost:
      - when: see new-then-old
        because: Carol read the old gate after Bob had read the new one.
      - when: ever (alice.write#2 ok and not bob,carol.read open and not bob,carol.read ok =1)
        because: Every replica replaced gate 1 before anybody had read it.
      - when: ever (alice.write#3 ok and not bob,carol.read open)
        because: The flight has moved again, so nobody can read gate 2 any more.
    knobs: { store: all-one }
    remarks:
      - when: bob.read ok =1 and carol.read ok =1
        text: Both asked while their replicas still had gate 1.
    tips:
      - In which order could a single copy give two different answers?
      - The old gate has to be read first, or both reads have to overlap.
      - Press w and space. Then press r, s and space.
    solution: { knobs: { store: all-one }, do: w@650 r@700 s@700 }
    wrong:
      - {
          knobs: { store: all-one },
          do: w@650 r@700 s@730,
          because: "Bob read the new gate, and Carol the old one after him.",
        }
  - id: repaired
    say: No going back
    why: Bob's read wrote gate 2 to Sydney before it answered, so Carol found it there. The price is that Bob waited for Sydney.
    needs: [repair]
    steps:
      - { say: Bob reads gate 2, when: bob.read ok =2 }
      - { say: "Carol reads gate 2, too", when: carol.read ok =2 and not see new-then-old }
    lost:
      - { when: see new-then-old, because: "Without read repair, Bob got his answer while Sydney still had gate 1." }
    knobs: { store: all-one }
    tips:
      - Who else could tell Sydney about gate 2?
      - Bob's read has seen gate 2, so it can pass it on.
      - Turn read repair on.
    solution:
      knobs: { store: all-one, repair: "on" }
      do: x@600 w@650 r@700 read(carol gate)@when(bob.read ok)+1
    wrong:
      - knobs: { store: all-one }
        do: x@600 w@650 r@700 read(carol gate)@when(bob.read ok)+1
        because: Without read repair, Bob got his answer while Sydney still had gate 1.

results:
  - say: Carol reads
    answer: carol.read
    is:
      - { text: "{value} (stale)", when: see stale-read by carol and not (carol.read ok =2 or carol.read ok =3) }
      - text: "{value} (new, then old)"
        when: see new-then-old by carol and not (carol.read ok =2 or carol.read ok =3)
      - text: "{value} (asked before the OK)"
        when: carol.read ok =1 and alice.write#2 ok and not (carol.read ok =2 or carol.read ok =3)
      - text: "{value} (old, but Alice has no OK)"
        when: alice.write#2 invoked and not (alice.write#2 ok or carol.read ok =2 or carol.read ok =3)
  - {
      say: Bob reads,
      answer: bob.read,
      on: [waiting-for-all-three, one-moment, the-other-way-round, tell-the-others-first],
    }
  - say: Carol waits
    wait: carol
    on: [a-careful-store, checked-or-local, the-price-of-checking, waiting-for-all-three]
  - say: Alice waits
    wait: alice
    on: [the-wrong-gate, a-careful-store, checked-or-local, the-price-of-checking, the-c-of-cap, the-other-way-round]
  - { say: Bob waits, wait: bob, on: [tell-the-others-first] }

whatIf:
  a-careful-store:
    - ask: What if the flight never moves?
      change: without(write(alice gate 2)@650)
      why: Sydney has the right gate, but cannot know that without asking the leader. Every read pays for the check, even when nothing has changed.
      truth: carol.read ok =1 and measure latency of carol min >= 300 and not alice.write#2 invoked
    - ask: What if Berlin dies right after Alice's OK?
      change: crash(n1)@680 s@4000
      why: Carol's first read goes to the dead leader, so she retries. But London stored gate 2 before Alice got her OK, so the new gate survives the change of leader.
      truth: alice.write#2 ok and carol.read#1 unknown and carol.read#2 ok =2 and n2 shows "gate?"=2 before 680 and leader has gate=2
  checked-or-local:
    - ask: What if London crashes?
      change: crash(n2)@645
      why: The leader still needs a second replica to agree, and only the distant Sydney is left. Alice's write now makes that long round trip, and Carol's read makes it twice.
      truth: alice.write#2 ok and measure latency of alice max >= 300 and measure latency of carol min >= 600
  waiting-for-all-three:
    - ask: What if a read asks all three?
      change: n1,n2,n3.r=3
      why: Carol's read now hears from every replica that Bob's did, so it cannot return an older gate. In return, every read waits for its farthest replica.
      truth: ever (bob.read ok =2 and not carol invoked) and carol.read ok =2 and measure latency of carol min >= 300 and measure latency of bob min >= 220
  the-c-of-cap:
    - ask: What if Berlin and London crash instead?
      change: without(p@640) crash(n1,n2)@700
      why: To Sydney, dead nodes and a partition look the same, because nobody replies. For all it knows, the other two are still changing the gate, so it must not answer alone.
      truth: n3 is up and n3 reaches n1 and n1,n2 is down and carol.read unknown

claims:
  - id: copies-lag
    say: When Alice has her OK, n3 has the old gate, and the history is linearizable.
    run: { do: w@650, untilMs: 680 }
    seeds: 50
    expect: alice.write#2 ok and n3 has gate=1 and linearizable holds
  - id: any-door
    say: Whoever asks after the OK hears the new gate, at whichever node.
    run: { do: "w@650 read(alice gate)@680 r@680 s@680" }
    seeds: 50
    expect: alice.read ok =2 and bob.read ok =2 and carol.read ok =2
  - id: a-third
    say: An answer that n1 has to confirm takes Carol a third of a second.
    run: { do: "w@650 s@690" }
    seeds: 20
    measure: latency of carol median
    atLeast: 300
    atMost: 380
  - id: leader-in-the-middle
    say: With n2 as the leader, Carol waits for about 260 ms.
    run: { knobs: { leader: n2 }, do: "w@700 s@760" }
    seeds: 10
    measure: latency of carol median
    atLeast: 250
    atMost: 275
  - id: leader-far-away
    say: With n3 as the leader, Alice waits for about 560 ms.
    run: { knobs: { leader: n3 }, do: w@700 }
    seeds: 10
    measure: latency of alice min
    atLeast: 540
    atMost: 580
  - id: all-is-not-enough
    say: Write all, read one; the second reader goes back in time in every seed.
    run: { knobs: { store: all-one }, do: "w@650 r@710 s@750" }
    seeds: 50
    expect: see new-then-old by carol and linearizable violated
  - id: overlap-is-not-enough
    say: Write two, read two, with the replicas held up; the same.
    run:
      knobs: { store: two-two }
      do: "hold(replicate to n2)@when(sent replicate alice.write#2 to n2) hold(replicate to n3)@when(sent replicate alice.write#2 to n3) w@650 r@670 s@730"
    seeds: 50
    expect: see new-then-old by carol and linearizable violated
  - id: write-back
    say: Where a reader writes back before it answers, nobody goes back in time.
    run: { knobs: { repair: "on" }, over: { store: [all-one, two-two] }, do: "w@650 r@670 s@1090" }
    seeds: 20
    expect: not see new-then-old and linearizable holds
  - id: silence-is-linearizable
    say: Cut in three, nobody is answered any more, and no checker has anything to say against it.
    run: { do: "cut(n1|n2|n3)@645 w@650 r@690 s@730" }
    seeds: 20
    expect: linearizable holds and alice.write#2 unknown and bob.read unknown and carol.read unknown
