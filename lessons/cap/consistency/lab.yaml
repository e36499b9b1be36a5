# An airport: three nodes know the gate of one flight. n1 and n2 are close to each other, n3 stands in a far terminal.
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
  - "alice n1             "
  - "                  n3 "
  - "bob   n2         carol"
cards:
  store: ["gate {gate}"]
words: { unanswered: no answer }
story:
  asks write: "{client} puts the flight at gate {value}"
  answered write: "{client} gets her OK"
  asks read: "{client} asks {at} for the gate"
  passes on: "{from} asks {to} before it answers"
  answered read: "{client} reads gate {value}"
  applied: "{node} {has|have} gate {value}"
  stale-read: "{by}'s read is stale"
  new-then-old: "Bob read gate 2, then {by} gate 1"
  refused-at-live-node: ""
  false-suspicion: ""
  diverged: ""
  converged: ""
  two-leaders: ""
  unacked-but-kept: ""
  starts an election: ""
  becomes leader: ""
  completes the majority: "{by} agrees, so it is committed"
keys:
  w: { do: write(alice gate), label: move the flight }
  r: { do: read(bob gate), label: Bob reads }
  s: { do: read(carol gate), label: Carol reads }
  p: { do: cut(n3), label: isolate n3, tells: A partition isolates n3 }
  x:
    do: drop(replicate to n3)@when(sent replicate alice.write#2 to n3)
    label: lose the write to n3
    tells: The next write to n3 will be lost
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
      confirmed: { label: via n1 }
      local: { set: { store.reads: local } }
  repair:
    key: e
    label: read repair
    restarts: true
    values:
      "off": { label: "off" }
      "on": { label: "on", set: { store.readRepair: before-return } }

predictions:
  - id: behind
    ask: This database promises that no read is stale. Alice has her OK for gate 2, but n3 still has gate 1. Carol asks n3. What happens?
    run: { do: "write(alice gate 2)@650 s@690", untilMs: 1150 }
    options:
      - id: she-hears-gate-1-n3-knows-nothing-else
        say: She reads gate 1
        why: n3 can ask another node before it answers.
        truth: carol.read ok =1
        misconceptions: [copies-are-always-equal]
      - id: she-hears-gate-2-a-little-later
        say: She reads gate 2
        why: n3 asked n1 first, and that took a third of a second.
        truth: carol.read ok =2
      - id: n3-refuses-to-answer
        say: She gets no answer
        why: It would have to if it could not reach the others. Here it can.
        truth: not carol.read ok
  - id: second-reader
    ask: A write waits for all three replicas, and a read asks one. Gate 2 is still on its way to n3. Bob reads it at n2, then Carol asks n3. What does she get?
    run: { knobs: { store: all-one }, do: "write(alice gate 2)@650 r@710 s@750", untilMs: 790 }
    options:
      - id: gate-2-all-must-have-it
        say: Gate 2, like Bob
        why: Alice waits for everybody. Carol asks n3 alone, and n3 has not received the write.
        misconceptions: [careful-writes-are-enough]
        truth: carol.read ok =2
      - id: gate-1-n3-does-not-know-better
        say: Gate 1, at once
        why: n3 answers from its local data, and the write has not arrived there.
        truth: bob.read ok =2 and carol.read ok =1
      - id: nothing-until-alice-has-her-ok
        say: Nothing yet
        why: Only Alice waits. A node that answers from its local data waits for nobody.
        truth: not carol.read ok

goals:
  - id: stale
    say: Carol goes to the wrong gate
    steps:
      - { say: Alice has her OK, when: alice.write#2 ok }
      - { say: "Carol asks later: gate 1", when: see stale-read by carol }
    tips:
      - Carol has to ask after Alice's OK, but before the write reaches n3.
      - Press w, then → until Alice has her OK. Then let Carol ask.
      - Press w, then → until it says that Alice gets her OK, then s and space.
    solution: { knobs: { reads: local }, do: w@650 s@690 }
    wrong:
      - { do: w@650 s@690, because: "n3 asked n1 first, and Carol heard gate 2." }
      - {
          knobs: { reads: local },
          do: s@650 w@660,
          because: "Carol asked before the flight was moved, so gate 1 was right.",
        }
  - id: legal
    say: Two answers, and both are right
    steps:
      - { say: Bob and Carol read different gates, when: carol.read ok =1 and bob.read ok =2 }
      - { say: a single copy could have said the same, when: carol.read ok and not see new-then-old }
    lost:
      - { when: see new-then-old, because: "Carol read the old gate after Bob had read the new one." }
    knobs: { store: all-one }
    tips:
      - In which order could a single copy give two different answers?
      - The old gate has to be read first.
      - Press !, w and s. Press → until n2 has gate 2, then r and space.
    solution: { knobs: { store: all-one }, do: w@650 s@700 r@730 }
    wrong:
      - {
          knobs: { store: all-one },
          do: w@650 r@700 s@730,
          because: "Bob read the new gate, and Carol the old one after him.",
        }
  - id: repaired
    say: No going back
    steps:
      - { say: Bob reads gate 2, when: bob.read ok =2 }
      - { say: "Carol reads gate 2, too", when: carol.read ok =2 and not see new-then-old }
    knobs: { store: all-one }
    tips:
      - n3 can hear of gate 2 from n2 as well.
      - With read repair, Bob's read updates n3.
      - Press e, w and space. When n2 has gate 2, press r. When Bob has heard it, press s.
    solution:
      knobs: { store: all-one, repair: "on" }
      do: x@600 w@650 r@700 s@1090
    wrong:
      - {
          knobs: { store: all-one },
          do: x@600 w@650 r@700 s@1090,
          because: "Without read repair, nobody tells n3 of gate 2.",
        }
  - id: refused
    say: No stale read in a partition
    lost:
      - {
          when: faulty and alice.write#2 ok and carol.read ok =1,
          because: "n3 answered on its own, and sent Carol to the old gate.",
        }
    steps:
      - { say: n3 is isolated, when: faulty }
      - { say: then Alice moves the flight, when: alice.write ok after cut }
      - { say: "Carol asks, and is not misled", when: carol.read unknown }
    tips:
      - n3 cannot learn of the new gate. What is left for it to do?
      - Make n3 check with n1. It cannot, so Carol gets no answer.
      - Press l, p, w and s, then space.
    solution: { knobs: { reads: confirmed }, do: p@640 w@650 s@690 }
    wrong:
      - {
          knobs: { reads: local },
          do: p@640 w@650 s@690,
          because: "n3 answered from its local data, and that was the old gate.",
        }
      - { do: w@650 s@690, because: "Without the partition n3 can ask n1." }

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
