# Two harbours, three nodes, one timetable. The cable between the shores is cut; each kind of database keeps one of two promises at most.
nodes:
  alice: { role: office, at: n1 }
  n1: { role: store, config: { electionTimeoutMs: [150, 150] } } # the least patient, so the first to lead
  n2: { role: store }
  n3: { role: store }
  bob: { role: office, at: n3 }
roles:
  # Each office asks its own machine and nobody else.
  office:
    { protocol: client, kind: client, config: { stick: true, timeoutMs: 1000, retries: 3, idempotencyKeys: true } }
  store: { protocol: raft, config: { electionTimeoutMs: [200, 400], heartbeatMs: 60, forward: true } }
network:
  latencyMs: { uniform: { min: 15, max: 30 } }
  fifo: true
script: write(alice ferry 9)@300
untilMs: 6000
deadlineMs: 4000
settlingMs: 1200
openAtMs: 450 # n1 leads, and the ferry leaves at 9
map:
  - "alice n1      n2         "
  - "                         "
  - "              n3     bob "
titles: [the harbour, the island]
cards:
  store: ["at {ferry}"]
story:
  asks write: "{client} sets the ferry to {value}:00"
  asks read: "{client} asks {at} when it leaves"
  answered write: "{client} has an OK"
  answered read: "{client} hears: at {value}:00"
  stale-read: "{by}'s read is stale"
  acked-write-lost: "{by}'s confirmed change is gone"
  steps down: "{node} no longer leads"
  becomes primary: "{node} takes over"
  becomes leader: "{node} leads now"
  completes the majority: "{by} agrees, so it is committed"
  refused-at-live-node: ""
  asks again: "{node} {asks|ask} again"
  starts an election: ""
  split-brain: ""
  two-leaders: ""
  diverged: ""
  converged: ""
  false-suspicion: ""
  new-then-old: ""
keys:
  w: { do: "write(alice ferry 8) read(bob ferry)@1000", label: "Alice sets 8:00, Bob asks" }
  p: { do: "cut(n1|n2,n3)", label: partition, tells: The network is partitioned }
  h: { do: heal, label: heal, tells: The partition heals }
knobs:
  machines:
    values:
      three: { label: three }
      one: { label: one, without: [n2, n3], set: { bob.at: n1 } }
  store:
    key: m
    label: writes wait for
    initial: all
    values:
      all:
        label: all
        roles: { store: { protocol: primary-backup, config: { mode: synchronous, forward: true } } }
      log: { label: majority }
      everyone:
        label: any node
        roles: { store: { protocol: quorum, config: { n: 3, r: 1, w: 1, antiEntropyMs: 500, requestTimeoutMs: 4000 } } }
      primary:
        label: primary
        roles:
          {
            store:
              {
                protocol: primary-backup,
                config: { failover: automatic, electMs: 600, selfDemoteMs: 400, forward: true },
              },
          }

predictions:
  - id: all-or-nobody
    ask: Writes need all three nodes, and n1 answers every read. A partition isolates n1. Alice moves the ferry to 8:00, then Bob asks n3 when it leaves. Who gets an answer?
    run: { do: "p@500 write(alice ferry 8)@600 read(bob ferry)@1600", untilMs: 5600 }
    options:
      - say: Both, and Bob hears 8:00
        why: While the network is partitioned, n1 cannot tell the island about 8:00.
        misconceptions: [pick-two-of-three]
        truth: alice.write#2 ok and bob.read ok =8
      - say: Both, but Bob hears 9:00
        why: n3 may not answer alone. It has to ask n1, and the network is partitioned.
        truth: alice.write#2 ok and bob.read ok =9
      - say: Only Bob
        why: Bob's read has to go to n1, because n1 decides. It does not get there.
        truth: alice.write#2 unknown and bob.read ok
      - say: Nobody
        why: Alice's write needs all three nodes, and Bob's read needs n1. Neither gets through.
        truth: alice.write#2 unknown and bob.read unknown
  - id: stranded-primary
    ask: The primary n1 says OK at once and replicates later. If it is cut off, a replica takes over, and n1 stops. Which promise does that keep during a partition?
    run:
      {
        knobs: { store: primary },
        do: "p@500 write(alice ferry 8)@600 read(bob ferry)@1600 read(alice ferry)@2000",
        untilMs: 6000,
      }
    options:
      - id: both-because-n1-stops-in-time
        say: Both
        why: n1 stopped in time, but it had said OK to a change that the others never heard of.
        misconceptions: [pick-two-of-three]
        truth: linearizable holds and not see refused-at-live-node
      - id: every-answer-is-current
        say: Only consistency
        why: Alice had an OK for 8:00, and after that Bob was told 9:00.
        truth: linearizable holds and see refused-at-live-node
      - id: everybody-is-answered
        say: Only availability
        why: Available means that every live node answers, even n1.
        truth: linearizable violated and not see refused-at-live-node
      - say: Neither
        why: Bob was told the old time, and Alice's read got no answer.
        truth: linearizable violated and see refused-at-live-node
  - id: healthy-day
    ask: Writes wait for a majority, and reads check with the leader. The network works all day. Which of CAP's promises hold on that day?
    run: { knobs: { store: log }, do: w@600, untilMs: 2200 }
    options:
      - say: Both of them
        why: CAP forces a choice only while messages are being lost.
        truth: linearizable holds and alice.write#2 ok and bob.read ok
      - say: Only consistency
        why: A CP database refuses only when it cannot reach a majority.
        misconceptions: [pick-two-of-three]
        truth: linearizable holds and see refused-at-live-node
      - say: Only availability
        why: Every read checks with the leader, so none is stale.
        truth: linearizable violated

goals:
  - id: keep-c
    say: A consistent run
    lost:
      - {
          when: knob store=primary and see stale-read,
          because: "Bob's read is stale, and the isolated n1 has stopped answering.",
        }
    steps:
      - say: Bob hears the right time
        when: faulty and alice.write#2 invoked and bob.read ok and linearizable holds
    tips:
      - Bob's side has two of the three nodes. Which setting lets them decide?
      - Two of three is enough for a majority.
      - Press m until it says "majority", then space.
    solution: { knobs: { store: log }, do: p@500 w@600 }
    wrong:
      - { do: p@500 w@600, because: "Silence is consistent, too. But another setting gives Bob an answer." }
      - { knobs: { store: everyone }, do: p@500 w@600, because: "Alice has her OK, and Bob still hears 9:00." }
      - { knobs: { store: log }, do: w@600, because: "There was no partition." }
  - id: keep-a
    say: An available run
    lost:
      - {
          when: knob store=primary and bob.read ok,
          because: "Alice was just in time. An isolated primary soon stops answering.",
        }
    steps:
      - { say: both sides keep answering, when: faulty and alice.write#2 ok and bob.read ok and not knob store=primary }
    tips:
      - A node that must always answer cannot wait for the others.
      - n1 has to say OK although it reaches nobody else.
      - Press m until it says "any node", then space.
    solution: { knobs: { store: everyone }, do: p@500 w@600 }
    wrong:
      - { do: p@500 w@600, because: "Nobody is answered when all three must agree." }
      - { knobs: { store: log }, do: p@500 w@600, because: "n1 reaches nobody, so Alice waits in vain." }
      - {
          knobs: { store: primary },
          do: p@500 w@600,
          because: "Alice was just in time. An isolated primary soon stops answering.",
        }
  - id: mended
    say: Nobody is let down
    steps:
      - { say: the partition has healed, when: did cut and calm }
      - { say: "Alice waited, and has her OK", when: alice.write#2 ok and measure latency of alice max >= 80 }
      - { say: Bob's read is not stale, when: bob.read ok and linearizable holds }
    knobs: { store: log }
    lost:
      - { when: alice.write#2 unknown, because: "Alice gave up before her write could reach a majority." }
      - { when: alice.write#2 ok and not did cut, because: "Alice had her OK before any partition." }
      - { when: did cut and calm and not alice.write#2 invoked, because: "The partition healed before Alice wrote." }
    tips:
      - Alice waits for four seconds before she gives up.
      - Partition the network, let Alice ask, and heal it while she waits.
      - Press p, w and space. Press h as soon as Bob has his answer.
    solution: { knobs: { store: log }, do: p@500 w@600 h@1800 }
    wrong:
      - { knobs: { store: log }, do: p@500 w@600 h@5000, because: "Alice gave up before the partition healed." }
      - { knobs: { store: log }, do: w@600 p@1000 h@1800, because: "Alice had her OK before the partition." }

claims:
  - id: brief-partition
    say: Even a brief partition makes Alice wait for longer than a round trip.
    run: { knobs: { store: log }, over: { heal: ["451", "620"] }, do: p@450 w@450 h@$heal, untilMs: 2000 }
    expect: alice.write#2 ok and measure latency of alice max >= 80
  - id: never-both
    say: With the cable cut, no database of this lab keeps both promises.
    run: { over: { store: [all, log, everyone, primary] }, do: "p@500 w@600 read(alice ferry)@2000" }
    seeds: 10
    expect: linearizable violated or see refused-at-live-node
  - id: all-refuses
    say: A database that needs all three nodes answers nobody.
    run: { do: p@500 w@600 }
    seeds: 20
    expect: alice.write#2 unknown and bob.read unknown and linearizable holds
  - id: log-keeps-c
    say: With two of three, Bob is served, Alice is not, and no answer is old.
    run: { knobs: { store: log }, do: p@500 w@600 }
    seeds: 20
    expect: alice.write#2 unknown and bob.read ok and linearizable holds
  - id: everyone-keeps-a
    say: Where nobody has to agree, both are served, and Bob hears the old time.
    run: { knobs: { store: everyone }, do: p@500 w@600 }
    seeds: 20
    expect: alice.write#2 ok and bob.read ok =9 and see stale-read by bob
  - id: primary-keeps-none
    say: A primary that replicates later keeps neither promise.
    run: { knobs: { store: primary }, do: "p@500 w@600 read(alice ferry)@2000" }
    seeds: 20
    expect: alice.write#2 ok and linearizable violated and see refused-at-live-node by alice at n1
  - id: primary-loses
    say: What the isolated primary confirmed is gone once the partition heals.
    run: { knobs: { store: primary }, do: "p@500 w@600 write(bob ferry 10)@2200 h@3000" }
    seeds: 20
    expect: alice.write#2 ok and see acked-write-lost by alice
  - id: healthy
    say: Without a partition, waiting for all nodes or for a majority keeps both promises.
    run: { over: { store: [all, log] }, do: w@600 }
    seeds: 10
    expect: alice.write#2 ok and bob.read ok =8 and linearizable holds and not see refused-at-live-node
  - id: mended-in-time
    say: A partition that ends while Alice still waits breaks no promise.
    run: { knobs: { store: log }, do: p@500 w@600 h@1800 }
    seeds: 20
    expect: alice.write#2 ok and bob.read ok and linearizable holds and not see refused-at-live-node
