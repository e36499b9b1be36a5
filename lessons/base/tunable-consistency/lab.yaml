# Alice and Bob share the cart of a ticket shop. Three of five machines keep it. She stands beside n1, he beside n5, and the news has far to go.
nodes:
  alice: { role: customer, at: n1 }
  n1..n5: { role: store }
  carol: { role: customer, at: n3 }
  bob: { role: customer, at: n5 }
roles:
  customer: { protocol: client, kind: client, config: { stick: true, timeoutMs: 4000 } }
  store:
    protocol: quorum
    config: { n: 3, r: 1, w: 1, readRepair: off, antiEntropyMs: 0, replicaTimeoutMs: 1500, requestTimeoutMs: 4000 }
network:
  latencyMs: 20
  links:
    n1|n3: { latencyMs: 10 }
    n1|n4: { latencyMs: 80 }
    # Never less than 100 ms, and now and then much more.
    n1|n5: { latencyMs: { pareto: { scale: 100, shape: 3 } } }
    n3|n5: { latencyMs: 60 }
    n4|n5: { latencyMs: 10 }
script: write(bob ticket Friday)@10
untilMs: 4000
deadlineMs: 4000
settlingMs: 1500
openAtMs: 1000 # all three copies say Friday
map:
  - "alice n1     n3   carol"
  - "                   n4  "
  - "      n2     n5    bob "
cards:
  store: ["{ticket}", "{hint for n3}", "{hint for n4}"]
words: { 'ticket="Sunday"': Sunday, nothing: "", up: empty, unanswered: no answer, reads: sees }
colours: { Sunday: cyan, Friday: magenta }
panels:
  overlap: { kind: quorum, versions: true }
  spread:
    kind: timeline
    title: what each replica holds
    fromMs: 900
    axisMs: 800
    windowMs: 900
    rows:
      - label: Alice
        marks:
          - { when: alice.write ok, text: OK, sign: ok }
          - { when: alice.write fail or alice.write unknown, text: no OK, sign: bad }
      - { label: "*", for: n3..n5, bar: "{*.ticket}" }
      - label: Bob
        marks:
          - { when: delivered reply to bob, text: { text: gets Friday, latest: bob.read ok =Friday }, sign: bad }
          - { when: delivered reply to bob, text: { text: gets Sunday, latest: bob.read ok =Sunday }, sign: ok }
          - { when: bob.read fail or bob.read unknown, text: gets nothing, sign: bad }
    rules: [{ when: "n3,n4,n5 has ticket=Sunday", text: all agree }]
story:
  asks write: "{client} changes the ticket to {value}"
  answered write: "{client} gets an OK"
  asks read: "{client} opens the cart"
  answered read: "{client} sees {value}"
  applied: "{node} {has|have} {value}"
  stale-read: "{by} sees a stale cart"
  new-then-old: "{by}'s cart is older than Carol's"
  lost request: ""
  refused-at-live-node: ""
  false-suspicion: ""
  diverged: ""
  converged: ""
refusals:
  w: { when: alice.write ok =Sunday or alice.write open =Sunday, because: Alice has already chosen Sunday. }
# A switch also answers to its lower case, and w and r belong to Alice and Bob.
screenLetters: { d: x, W: a, R: s }
keys:
  w: { do: write(alice ticket Sunday), label: Alice takes Sunday, tells: Alice prefers Sunday }
  # Bob looks once Alice has her OK, whichever key is pressed first.
  r:
    {
      do: "read(bob ticket)@when(alice.write ok and not alice.write open)+5",
      label: Bob looks,
      tells: Bob looks as soon as Alice has her OK,
    }
  p: { do: "cut(n1,n2|n3,n4,n5)", label: partition, tells: The network is partitioned }
  k: { do: crash(n4), label: kill n4, tells: n4 dies }
  h: { do: heal, label: heal, tells: The partition heals }
handsOn:
  people:
    - on: [turn-the-numbers, the-odds-of-a-stale-read]
      keys:
        - { key: w, do: write(alice ticket Sunday), label: Alice takes Sunday }
        - { key: r, do: read(bob ticket), label: Bob looks }
    - on: [on-its-way, repair-what-you-meet]
      keys:
        - { key: w, do: write(alice ticket Sunday), label: Alice takes Sunday }
        - { key: c, do: read(carol ticket), label: Carol looks }
        - { key: r, do: read(bob ticket), label: Bob looks }
knobs:
  who:
    values:
      two: { without: [carol] }
      three: {}
  copies:
    key: N
    label: replicas
    restarts: true
    values:
      three: { label: "3" }
      five: { label: "5", set: { store.n: 5 } }
  writes:
    key: W
    label: a write needs
    restarts: true
    values:
      one: { label: W1 }
      two: { label: W2, set: { store.w: 2 } }
      three: { label: W3, set: { store.w: 3 } }
  reads:
    key: R
    label: a read needs
    restarts: true
    values:
      one: { label: R1 }
      two: { label: R2, set: { store.r: 2 } }
      three: { label: R3, set: { store.r: 3 } }
  repair:
    key: e
    label: read repair
    restarts: true
    values:
      never: { label: "off" }
      after: { label: background, set: { store.readRepair: async } }
      before: { label: blocking, set: { store.readRepair: before-return } }
  others:
    key: o
    label: sloppy quorum
    restarts: true
    values:
      "no": { label: "no" }
      "yes": { label: "yes", set: { store.sloppy: true, store.replicaTimeoutMs: 300 } }

  pause:
    key: i
    label: Bob waits
    restarts: true
    # His request takes longer to reach n5. That comes to the same.
    values:
      none: { label: 0 s }
      tenth: { label: 0.1 s, links: { bob>n5: { latencyMs: 100 } } }
      fifth: { label: 0.2 s, links: { bob>n5: { latencyMs: 200 } } }
      third: { label: 0.3 s, links: { bob>n5: { latencyMs: 300 } } }
      half: { label: 0.5 s, links: { bob>n5: { latencyMs: 500 } } }
  # The page's commands read this switch to time Bob's request.
  delay:
    key: b
    label: Bob pauses
    restarts: true
    values:
      none: { label: 0 s }
      short: { label: 0.1 s }
      long: { label: 0.3 s }
  traffic:
    key: n
    label: network
    restarts: true
    values:
      quiet: {}
      busy: { links: { n1>n5: { latencyMs: 500 } } }
  # The page's commands read this switch to crash the node.
  dead:
    key: d
    label: dead replica
    restarts: true
    values: { none: {}, n4: {}, n3: {} }
  stand-ins-count:
    values:
      per-replica: {}
      once: { set: { store.distinctStandIns: true } }
tradeoff: { knob: pause, writer: alice, readers: [bob], key: ticket }

predictions:
  - id: overlap-in-flight
    ask: N is 3, and W and R are 2. Alice's write of Sunday has only reached n3 when Carol reads it there. Right after that, Bob reads at n5. What does he see?
    run:
      {
        knobs: { who: three, writes: two, reads: two },
        do: w@942 read(carol ticket)@954 read(bob ticket)@1001,
        untilMs: 1060,
      }
    options:
      - id: sunday-like-carol
        say: Sunday
        why: Neither n4 nor n5 had the write when Bob asked.
        truth: bob.read ok =Sunday
        misconceptions: [overlap-is-enough]
      - say: Friday
        why: Only n3 had the write. It was in Carol's quorum, but not in Bob's.
        truth: carol.read ok =Sunday and bob.read ok =Friday
      - id: nothing-until-alice-has-her-ok
        say: Nothing yet
        why: A read waits for two replicas. It does not wait for anybody's write.
        truth: not bob.read ok
  - id: stand-ins
    ask: A partition separates n1 and n2 from all three replicas. The quorum is sloppy, and W and R are 2. Alice writes Sunday at n1, then Bob reads at n5. What happens?
    run:
      {
        knobs: { writes: two, reads: two, others: "yes", stand-ins-count: once },
        do: p@1100 w@1200 r@1200,
        untilMs: 2400,
      }
    options:
      - say: Alice gets no OK
        why: She would get none if only the three replicas counted. Here n1 and n2 stand in for them.
        truth: not alice.write ok
      - id: alice-gets-her-ok-and-bob-sees-sunday
        say: OK, and Bob sees Sunday
        why: Only n1 and n2 have the write, and Bob cannot reach them.
        truth: alice.write ok and bob.read ok =Sunday
        misconceptions: [overlap-is-enough]
      - id: alice-gets-her-ok-and-bob-sees-friday
        say: OK, and Bob sees Friday
        why: n1 and n2 have her write, but Bob's quorum is n5 and n4.
        truth: alice.write ok and bob.read ok =Friday

goals:
  - id: quick-and-fresh
    say: Fresh, and fast for both
    tradeoff: true
    needs: [writes, reads]
    why: Two quorums of two out of three must overlap, and neither Alice nor Bob has to wait for the farthest one.
    steps:
      - { say: Bob sees Sunday, when: bob.read ok =Sunday, column: fresh }
      - say: Alice waits 180 ms at most
        when: alice.write ok and measure latency of alice max <= 180
        now: "{latency of alice max} ms"
        column: Alice waits
      # With W = 3, Bob's slowest request is the write of the set-up, which must not count.
      - say: Bob waits 50 ms at most
        column: Bob waits
        when: bob.read ok and (measure latency of bob max <= 50 or (knob writes=three and measure latency of bob min <= 50))
    lost:
      - {
          when: alice.write ok and knob writes=three and knob copies=three,
          because: "Alice had to wait 348 ms for n5.",
        }
      - { when: bob.read ok and knob reads=three and knob copies=three, because: "Bob had to wait 121 ms for n3." }
      - { when: bob.read ok =Friday, because: "None of the replicas that answered Bob had the write yet." }
    tips:
      - When must the read meet a replica that has acknowledged the write?
      - The far replica makes everybody wait. Nobody should have to wait for all three.
      - Set both W and R to 2.
    solution: { knobs: { writes: two, reads: two }, do: w@1100 r@1100, untilMs: 2000 }
    wrong:
      - { knobs: { writes: three }, do: w@1100 r@1100, because: "Alice had to wait 348 ms for n5." }
      - { knobs: { reads: three }, do: w@1100 r@1100, because: "Bob had to wait 121 ms for n3." }
      - { knobs: { reads: two }, do: w@1100 r@1100, because: "Only n3 had the write when n5 and n4 answered Bob." }
      - {
          knobs: { copies: five, writes: two, reads: two },
          do: w@1100 r@1100,
          because: "With five replicas, two quorums of two need not overlap.",
        }
  - id: no-way-back
    say: Never back to Friday
    why: Carol waited until W replicas had Sunday, so later reads must find it. That cost her an extra round trip.
    needs: [repair]
    knobs: { who: three, reads: two }
    steps:
      - { say: Carol sees Sunday, when: carol.read ok =Sunday, now: "{latency of carol max} ms", column: Carol waits }
      - { say: "then Bob sees Sunday, too", when: carol.read ok =Sunday and bob.read ok =Sunday, column: Bob sees it }
    lost:
      - when: bob.read ok =Friday and knob repair=after
        because: Carol did not wait for any repair, so n4 and n5 still held Friday when Bob asked.
      - when: bob.read ok =Friday and knob repair=before
        because: The repair waits for W replicas, and with W = 1, n3 alone is enough.
      - when: bob.read ok =Friday and knob repair=never and knob writes=three
        because: A larger W delays Alice's OK, but n3 shows her write just as early.
      - when: bob.read ok =Friday and knob repair=never
        because: Carol had her answer while n4 and n5 still held Friday.
    tips:
      - A larger write quorum only delays Alice's OK. Who knows that n4 is stale?
      - Bob looks right after Carol. By then the stale replica must be repaired.
      - Set read repair to "blocking".
    solution:
      {
        knobs: { who: three, writes: two, reads: two, repair: before },
        do: "w@1015 read(carol ticket)@1027 read(bob ticket)@when(carol.read ok)+1",
        untilMs: 1400,
      }
    wrong:
      - {
          knobs: { who: three, writes: two, reads: two, repair: after },
          do: "w@1015 read(carol ticket)@1027 read(bob ticket)@when(carol.read ok)+1",
          because: "Carol did not wait for any repair, so n4 and n5 still held Friday when Bob asked.",
        }
      - knobs: { who: three, writes: three, reads: two }
        do: w@1015 read(carol ticket)@1027 read(bob ticket)@when(carol.read ok)+1
        because: A larger W delays Alice's OK, but n3 shows her write just as early.

results:
  - say: Bob sees
    answer: bob.read
    on:
      - the-wrong-day
      - an-ok-from-one-copy
      - turn-the-numbers
      - they-share-a-copy
      - on-its-way
      - repair-what-you-meet
      - if-he-waits-a-little
      - others-may-count
  - say: Alice waits
    wait: alice
    on: [the-wrong-day, an-ok-from-one-copy, turn-the-numbers, they-share-a-copy, if-he-waits-a-little]
  - { say: Bob waits, wait: bob.read, on: [turn-the-numbers, they-share-a-copy, on-its-way] }
  - { say: Carol sees, answer: carol.read, on: [repair-what-you-meet] }
  - { say: Carol waits, wait: carol, on: [repair-what-you-meet] }
  - { say: Stored in the end, stored: ticket, of: n3..n5, on: [the-wrong-day, an-ok-from-one-copy] }
  - { say: The replicas hold, stored: ticket, of: n3..n5, on: [others-may-count] }
  - say: Sunday waits on
    who: >-
      * shows "hint for n3"="ticket=\"Sunday\"" or * shows "hint for n4"="ticket=\"Sunday\""
      or * shows "hint for n5"="ticket=\"Sunday\""
    of: servers
    outlivesCrash: true
    on: [others-may-count]

whatIf:
  an-ok-from-one-copy:
    - ask: What if Bob looks again a second later?
      change: read(bob ticket)@2030
      why: W = 1 does not mean one copy. The write is sent to all three replicas, and W only says how many of them Alice waits for. By now it has reached n5.
      truth: bob.read#1 ok =Friday and bob.read#2 ok =Sunday and n3..n5 has ticket=Sunday before 2030
  they-share-a-copy:
    - ask: What if all five nodes hold a replica?
      change: copies=five
      why: 2 + 2 is not more than 5, so there is room for two separate quorums. Alice's is n1 and n3, and Bob's is n4 and n5. More replicas need larger quorums.
      truth: ever (alice.write ok and n1,n3 has ticket=Sunday and n4,n5 has ticket=Friday) and see stale-read by bob
    - ask: What if n3 and n4 die just before Bob looks?
      change: crash(n3,n4)@1263
      why: Sunday still reaches n5, but one replica is not a quorum. n5 cannot know whether the other two confirmed something newer, so Bob gets no answer.
      truth: alice.write ok and n5 has ticket=Sunday and bob.read unknown
  on-its-way:
    - ask: What if Bob asks all three replicas?
      change: n5.r=3
      why: His quorum now includes n3, so he finds whatever Carol found. The price is that he waits for his farthest replica, and needs all three to be up.
      truth: bob.read ok =Sunday and not bob.read ok before 1120

claims:
  - id: fast-clock
    say: With timestamps as versions, a fast clock hides a later confirmed write although the quorums overlap.
    run:
      knobs: { writes: two, reads: two, repair: before }
      do: clock(n5 stepMs=5000)@1000 write(bob ticket Monday)@1100 write(alice ticket Sunday)@2000 read(bob ticket)@3000
      untilMs: 3500
    expect: alice.write ok and bob.read ok =Monday
  - id: one-dead
    say: With two and two, the survivors of one crash form both quorums.
    run: { knobs: { writes: two, reads: two }, do: crash($node)@1050 w@1100 r@1100, over: { node: [n3, n4] } }
    expect: alice.write ok and bob.read ok =Sunday
  - id: at-once
    say: With one and one, Bob sees the old cart whenever he looks at once.
    run: { do: w@1100 r@1100, untilMs: 1400 }
    seeds: 50
    expect: see stale-read by bob
  - id: far
    say: In the runs of the pages, Alice's round trip to n5 takes 348 ms.
    run: { knobs: { writes: three }, do: w@1100, untilMs: 1600 }
    expect: measure latency of alice max >= 347.5 and measure latency of alice max <= 348.5
  - id: outlasted
    say: A pause of 0.3 s is enough on the quiet network, but not on the busy one.
    run: { do: "w@1100 read(bob ticket)@when(alice.write ok)+300", untilMs: 1700, over: { traffic: [quiet, busy] } }
    expect: (knob traffic=quiet and bob.read ok =Sunday) or (knob traffic=busy and bob.read ok =Friday)
  - id: blocking
    say: With blocking read repair and overlapping quorums, the run is linearizable.
    run:
      knobs: { who: three, reads: two, repair: before }
      do: w@1015 read(carol ticket)@1027 read(bob ticket)@when(carol.read ok)+1
      untilMs: 1600
      over: { writes: [two, three] }
    expect: bob.read ok =Sunday and linearizable holds
  - id: met
    say: Two and two of three always meet.
    run: { knobs: { writes: two, reads: two }, do: w@1100 r@1100, untilMs: 2000 }
    seeds: 200
    expect: bob.read ok =Sunday
  - id: five
    say: With five replicas two and two need not meet, but three and three do, and the near replicas answer quickly.
    run: { knobs: { copies: five, writes: three, reads: three }, do: w@1100 r@1100, untilMs: 2000 }
    seeds: 50
    expect: bob.read ok =Sunday and measure latency of alice max <= 180 and measure latency of bob max <= 50
  - id: sloppy
    say: Where others stand in, two and two of three need not meet. After the repair the replicas get the write.
    run:
      {
        knobs: { writes: two, reads: two, others: "yes", stand-ins-count: once },
        do: "p@1100 w@1200 r@1200 h@2500",
        untilMs: 4000,
      }
    seeds: 50
    expect: see stale-read by bob and n3,n4,n5 has ticket=Sunday
