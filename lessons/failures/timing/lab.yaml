# Two doors of a museum share a counter. A lock with a time limit lets one of them count at a time.
nodes:
  alice: { role: guard, at: n1 }
  n1: { role: door }
  locks: { role: locks }
  store: { role: store }
  n2: { role: door }
  bob: { role: guard, at: n2 }
roles:
  guard: { protocol: client, kind: client, config: { stick: true, timeoutMs: 6000 } }
  door: { protocol: lease-holder, config: { workMs: 500, retryMs: 2000, repeat: true } }
  locks: { protocol: lock-service, config: { termMs: 1000 } }
  store: { protocol: fenced-store }
network:
  latencyMs: { normal: { mean: 30, sd: 3 } }
  minMs: 15
  links: { n1|locks: { latencyMs: 15 } } # whoever comes to both doors at once gets in at n1 first
initial: 0
untilMs: 6000
deadlineMs: 6000
settlingMs: 500
map:
  - "alice n1      locks"
  - "                   "
  - "bob   n2      store"
colours: { n1: cyan, n2: magenta, North: cyan, South: magenta }
panels:
  leases:
    kind: timeline
    title: who has the lock, and who thinks so
    fromMs: 0
    axisMs: 2100
    dense: true
    rows:
      - label: lock
        bar:
          - { text: North, when: locks shows holder=n1, tint: cyan }
          - { text: South, when: locks shows holder=n2, tint: magenta }
      - label: North
        bar:
          - { text: dead, when: n1 is down and did crash, tint: old }
          - { text: "frozen with token {n1.token}", when: n1 is paused and not knob fence=off, tint: blue }
          - { text: frozen, when: n1 is paused, tint: blue }
          - { text: slow write, when: did hold and not did release, tint: blue }
          - { text: "token {n1.token}", when: not knob fence=off, tint: cyan }
          - { text: unaware, when: measure fact token of n1 >= 1 and locks shows holder=n2, tint: cyan }
          - {
              text: expired,
              when: measure fact token of n1 >= 1 and locks is up and not locks shows holder=n1,
              tint: cyan,
            }
          - { text: works, when: measure fact token of n1 >= 1, tint: cyan }
      - label: → db
        marks:
          - when: sent acknowledge like "value" to n1 and measure fact token of n1 >= 1
            text: ["reads {store.visitors}", reads 0]
          - { when: store notes "applied" and sent acknowledge like "stored" to n1, text: "writes {store.visitors}" }
          - { when: sent acknowledge like "refused" to n1, text: refused, sign: bad }
      - label: South
        bar:
          - { text: "token {n2.token}", when: not knob fence=off, tint: magenta }
          - { text: works, when: measure fact token of n2 >= 1, tint: magenta }
      - label: → db
        marks:
          - when: sent acknowledge like "value" to n2 and measure fact token of n2 >= 1
            text: ["reads {store.visitors}", reads 0]
          - { when: store notes "applied" and sent acknowledge like "stored" to n2, text: "writes {store.visitors}" }
          - { when: sent acknowledge like "refused" to n2, text: refused, sign: bad }
      - label: db saw
        when: not knob fence=off
        bar: { text: "token {store.fence}", when: measure fact fence of store >= 1, tint: blue }
      - label: ""
        when: knob fence=off
        bar: { text: two holders, when: measure fact token of n1 >= 1 and measure fact token of n2 >= 1, tint: lit }
    notes:
      - - text: Both wrote 1. The count should be 2.
          when: measure operations of alice = 1 and measure applied = 2 and store has visitors=1
          tint: bad
        - text: "The retry, with token 3, read 1 and wrote 2."
          when: measure operations = 2 and store has visitors=2 and store shows fence=3
        - text: "Database: count 1, after {applied of store} writes"
          when: measure applied of store >= 2 and store has visitors=1
          tint: bad
          anyRun: true
        - { text: " ", when: store is down and did crash, anyRun: true }
        - { text: "Database: count {store.visitors}, highest token {store.fence}", anyRun: true }
        - { text: "Database: count 0, highest token {store.fence}", anyRun: true }
        - { text: "Database: count {store.visitors}", anyRun: true }
        - { text: "Database: count 0", anyRun: true }
cards:
  door: ["token {token}"]
  locks: ["{holder}"]
  store: ["count {visitors}", "highest {fence}"]
called: { n1: North, n2: South, locks: the lock service, store: the database }
words:
  {
    no visitors: "0",
    no holder: free,
    no token: "-",
    no fence: "",
    nobody: free,
    answered: counted ✓,
    unanswered: no answer,
  }
story:
  after pause: "{node} freezes"
  after crash: "{node} dies while it holds the lease"
  after resume: "{node} wakes up"
  asks add: "{client} comes in at {at}"
  asks read: "{client} asks how many came"
  answered read: "{client} reads: {value}"
  answered add: "{client} is counted"
  applied: "{by} writes the new count"
  lease ran out: The lease expires
  reads: "{node} has the lock and reads {value}"
  lease over: "{node} sees that its lease has expired"
  lease over on arrival: "For {node} the lease has already expired"
  fenced off: "The database refuses an old token"
  acked-write-lost: "{by} is missing from the count"
  split-brain: "{nodes} both use the lease"
  two-leaders: ""
  false-suspicion: ""
  lost-update: ""
  stale-read: ""
keys:
  w: { do: add(alice visitors 1), label: a visitor at North }
  b: { do: add(bob visitors 1), label: a visitor at South }
  c: { do: read(bob visitors), label: count }
  z:
    do: pause(n1 1200)@when(delivered acknowledge like "value" to n1)+150
    label: freeze North at work
    tells: North will freeze while it counts
  x:
    do: >-
      hold(replicate like "put" from n1)@when(sent replicate like "put" from n1)
      release(replicate like "put" from n1)@when(sent replicate like "put" from n1)+900
    label: delay North
    tells: North's write will take 0.9 s longer
  i: { do: clock(n1 stepMs=2000), label: North's clock is ahead, tells: North's clock is 2 s ahead }
  I: { do: clock(n1 stepMs=-1500), label: North's clock is behind, tells: North's clock is 1.5 s behind }
  k:
    do: crash(n1)@when(locks shows holder=n1)
    label: kill North at work
    tells: North will die once it has the lease
handsOn:
  messages:
    replicate like "get": read
    replicate like "put": write
    acknowledge like "value": count
    acknowledge like "stored": OK
    acknowledge like "refused": refusal
    control like "lease,": lease
knobs:
  fence:
    key: e
    label: fencing
    restarts: on-screen # because released run codes may change it during a run
    values:
      "off": { label: "off" }
      writes: { label: writes, set: { store.fence: writes } }
      all: { label: reads too, set: { store.fence: all } }
  check:
    label: a door looks at its clock
    values:
      once: { label: when the lease comes }
      again: { label: once more before it writes, set: { door.check: before-write } }
  term:
    key: o
    label: lease
    restarts: true
    initial: second
    values:
      half: { label: 0.5 s, set: { locks.termMs: 500 } }
      short: { label: 0.7 s, set: { locks.termMs: 700 } }
      second: { label: 1 s }
      two: { label: 2 s, set: { locks.termMs: 2000 } }
      endless: { label: no end, set: { locks.termMs: 0 } }
  told:
    label: the lease says
    values:
      duration: { label: for one second }
      deadline: { label: until when, set: { door.expiry: deadline } }
predictions:
  - id: two-owners
    ask: North has the lease and has read 0. It freezes for 1.2 s, then carries on. Meanwhile Bob comes to South. What is the final count?
    run: { do: z@50 w@100 b@600, untilMs: 2000 }
    options:
      - id: two-only-one-door-counts-at-a-time
        say: "Two: both doors write"
        why: North's lease expired, and the lock went to South. Nobody could tell North, because it was frozen.
        truth: store has visitors=2
      - id: one-the-other-is-missing
        say: "One: both doors write"
        why: Both doors read 0, added one, and wrote 1.
        truth: store has visitors=1 and alice.add ok and bob.add ok
      - id: one-n2-waits-for-n1-for-ever
        say: "One: only North writes"
        why: The lease ends after a second, so that nobody waits for a dead door.
        truth: not bob.add ok
  - id: late-write
    ask: North looks at its clock right before it writes, and is in time. But the network delays its message by 0.9 s. What happens?
    run: { knobs: { check: again }, do: x@50 w@100 b@600, untilMs: 2000 }
    options:
      - id: two-n1-wrote-while-it-had-the-lock
        say: Both are counted
        why: It sent the message in time. When the message arrived, South had the lease.
        truth: store has visitors=2
        misconceptions: [late-is-harmless]
      - id: one-the-other-is-missing
        say: One count is overwritten
        why: South had read 0 before North's message came, so both wrote 1.
        truth: store has visitors=1 and alice.add ok and bob.add ok
      - id: one-the-store-refuses-the-late-message
        say: The write is refused
        why: This database checks nothing, so it cannot tell that a write is late.
        truth: store has visitors=1 and not alice.add ok
  - id: clock-ahead
    ask: A lease says "until 10:15:01". It is 10:15:00, and North's clock shows 10:15:02. Alice comes to North, and Bob to South. Who is counted?
    run: { knobs: { told: deadline }, do: i@50 w@100 b@300, untilMs: 4000 }
    options:
      - id: both-of-them
        say: Both visitors
        why: North is so careful that it never starts. It thinks that each lease has expired on arrival.
        truth: alice.add ok and bob.add ok
        misconceptions: [early-is-harmless]
      - id: only-the-one-at-n2-after-a-wait
        say: Only Bob
        why: North thinks that each lease has expired. South has to wait until the lock service thinks so, too.
        truth: not alice.add ok and bob.add ok and measure latency of bob >= 1200
      - id: both-and-then-one-gets-lost
        say: Both, but one is overwritten
        why: An overwrite needs a door that works past the end of its lease. North thinks that its lease ends early.
        truth: store has visitors=1 and alice.add ok and bob.add ok
  - id: checked
    ask: North has a lease of 1 s and freezes for 1.2 s while counting. Before it writes, it checks its clock, and starts over if the lease has expired. Bob comes to South. What happens?
    run: { knobs: { check: again }, do: z@50 w@100 b@600, untilMs: 3400 }
    options:
      - say: Both are counted
        why: North saw that its lease had expired, took a new one, and read the count again.
        truth: store has visitors=2
      - say: One count is overwritten
        why: North's clock kept running during the pause, so the check caught it.
        truth: store has visitors=1 and alice.add ok and bob.add ok
      - id: n1-waits-for-n2-for-ever
        say: North waits for South for ever
        why: South gives the lease back as soon as it has written.
        truth: not alice.add ok

goals:
  - id: length
    say: Recover from the crash
    why: South sits out the dead door's lease, and then needs 0.6 s of its own. A longer lease allows for slower work, but delays recovery.
    tradeoff: true
    needs: [term]
    steps:
      - { say: South counts Bob, when: bob.add ok, column: counted }
      - {
          say: Bob waits 1.5 s at most,
          when: bob.add ok and measure latency of bob max <= 1500,
          now: "{latency of bob max} ms",
          column: Bob waits,
        }
    lost:
      - when: knob term=half and measure fact token of locks >= 3
        because: South's own lease expired before its work was done. It starts over, and will never finish.
      - when: bob.add ok and measure latency of bob max >= 1501
        because: South had to sit out the dead door's lease before it could start its 0.6 s of work.
      - when: knob term=endless and (measure waiting of bob >= 1.5 or bob.add unknown)
        because: North is dead, and will never give the lease back.
    tips:
      - South first waits for one lease to end. What must then fit into its own?
      - The lease has to be longer than 0.6 s, and the lease plus 0.6 s must stay under 1.5 s.
      - Set "lease" to 0.7 s.
    solution: { knobs: { term: short, check: again }, do: k@0 w@0 b@0 }
    wrong:
      - {
          knobs: { term: half, check: again },
          do: k@0 w@0 b@0,
          because: South's lease expires before its work is done.,
        }
      - { knobs: { check: again }, do: k@0 w@0 b@0, because: "1 s of waiting and 0.6 s of work are too long." }
      - { knobs: { term: two, check: again }, do: k@0 w@0 b@0, because: South waits 2 s before it can start. }
      - { knobs: { term: endless, check: again }, do: k@0 w@0 b@0, because: North never gives the lease back. }
  - id: right-and-quick
    say: Count right, and quickly
    why: The database refused North's late write. So the lease can stay short, and Bob does not have to wait for long.
    tradeoff: true
    needs: [fence]
    steps:
      - { say: the count is 2, when: store has visitors=2, column: count is 2 }
      - say: Bob waits 2 s at most
        when: bob.add ok and measure latency of bob max <= 2000
        now: "{latency of bob max} ms"
        column: Bob waits
    lost:
      - when: knob fence=off and alice.add ok and bob.add ok and store has visitors=1
        because: The database checks nothing, so both doors write 1.
      - when: alice.add ok and bob.add ok and store has visitors=1
        because: South had only read, so the database did not know its token yet.
      - when: knob term=endless and measure latency of bob max >= 2001
        because: A lease with no end makes South wait for North, however long that takes.
      - when: bob.add ok and measure latency of bob max >= 2001
        because: This lease outlasts this delay, but South has to wait, and the next delay may be longer.
    tips:
      - Who sees when a write arrives, and what has it heard from South by then?
      - Keep the lease short, and let the database check the tokens of reads, too.
      - Set "lease" to 1 s, and "fencing" to "reads too".
    solution: { knobs: { fence: all }, do: x@0 w@0 b@0 }
    wrong:
      - { do: x@0 w@0 b@0, because: "The database checks nothing, so both doors write 1." }
      - knobs: { fence: writes }
        do: x@0 w@0 b@0
        because: South had only read, so the database did not know its token yet.
      - knobs: { term: two }
        do: x@0 w@0 b@0
        because: This lease outlasts this delay, but South has to wait, and the next delay may be longer.
results:
  - say: Count in the database
    is:
      - text: "{store.visitors} (too few)"
        when: see acked-write-lost or (alice.add invoked and bob.add invoked and measure applied of store >= 2 and store has visitors=1)
      - "{store.visitors}"
      - "0"
    outlivesCrash: true
  - { say: Visitors confirmed, served: "alice,bob.add" }
  - { say: Bob waits, wait: bob, on: [two-doors, a-lock-that-expires, a-clock-that-is-ahead, how-long-a-lease] }
  - {
      say: Refused by the database,
      count: store notes "fenced off",
      on: [a-number-for-each-lease, numbers-for-locks, reading-counts-too],
    }

whatIf:
  a-lock-that-expires:
    - ask: What if the lock never expires?
      change: locks.termMs=0
      why: Only North could give the lock back, and it is dead. So South never gets the lock, and one dead door stops all counting.
      truth: not ever (locks shows holder=n2) and bob unknown and measure applied = 0
  a-door-falls-asleep:
    - ask: What if South gets three visitors in the freeze?
      change: without(z@50) pause(n1 3500)@350 b@1900 b@2700
      why: South brings the count up to 3. Then North wakes, adds one to the 0 that it read, and writes 1. A single late write erases everything that happened during the pause.
      truth: ever (store has visitors=3) and store has visitors=1 and measure ok = 4
  numbers-for-locks:
    - ask: What if nobody comes to South?
      change: without(b@0)
      why: North's lease has expired, yet its write is accepted, because the database compares tokens and never looks at the time. Nobody has read the count since, so that does no harm.
      truth: locks notes "lease ran out" before 1200 and store has visitors=1 and store shows fence=1 and not ever (store notes "fenced off")
    - ask: What if the lock service dies while South counts?
      change: crash(locks)@1300
      why: The database checks tokens by itself, so it still refuses North and accepts South. But North cannot get a new lease for its retry, so all counting stops there.
      truth: ever (locks is down and store notes "fenced off") and bob ok and alice unknown and store has visitors=1
  reading-counts-too:
    - ask: What if the lock service forgets its last token?
      change: without(b@0) crash(locks)@1050 restart(locks disk-lost)@1060 b@1100
      why: It loses its disk before Bob comes, so South gets token 1 as well. The database cannot tell the holders apart, and accepts both writes. Tokens must keep rising, even after a crash.
      truth: ever (n1,n2 shows token=1) and alice ok and bob ok and store has visitors=1

claims:
  - id: pause
    say: A pause that is longer than the lease makes two owners, and one visitor is missing.
    run: { do: z@50 w@100 b@600, untilMs: 3400 }
    seeds: 20
    expect: store has visitors=1 and alice.add ok and bob.add ok and see split-brain
  - id: look
    say: A look at the clock before writing stops a door that has slept.
    run: { knobs: { check: again }, do: z@50 w@100 b@600, untilMs: 5000 }
    seeds: 20
    expect: store has visitors=2 and alice.add ok and bob.add ok and not see split-brain
  - id: late-write
    say: It does not stop a write that is late on its way.
    run: { knobs: { check: again }, do: x@50 w@100 b@600, untilMs: 3400 }
    seeds: 20
    expect: store has visitors=1 and alice.add ok and bob.add ok and see split-brain
  - id: slow-clock
    say: A clock that is behind costs data, even with the look at the clock.
    run: { knobs: { told: deadline, check: again }, do: I@50 z@50 w@100 b@600, untilMs: 3400 }
    seeds: 20
    expect: store has visitors=1 and see split-brain
  - id: slow-clock-duration
    say: Where the lease says how long it lasts, the same clock does no harm.
    run: { knobs: { check: again }, do: I@50 z@50 w@100 b@600, untilMs: 5000 }
    seeds: 20
    expect: store has visitors=2 and not see split-brain
  - id: ahead
    say: A clock that is ahead costs time and loses nothing.
    run: { knobs: { told: deadline }, do: i@50 w@100 b@300, untilMs: 4000 }
    seeds: 20
    expect: not alice.add ok and bob.add ok and not see two-leaders
  - id: endless
    say: With a lease that never ends the frozen door does no harm.
    run: { knobs: { term: endless }, do: z@50 w@100 b@600, untilMs: 5000 }
    seeds: 20
    expect: store has visitors=2 and not see two-leaders
  - id: dead
    say: A dead door then makes the other one wait for ever.
    run: { knobs: { term: endless }, do: k@50 w@100 b@600 }
    seeds: 20
    expect: not bob.add ok
  - id: fenced
    say: With numbers checked on reads and writes both visitors count.
    run: { knobs: { fence: all }, do: x@50 w@100 b@600, untilMs: 5000 }
    seeds: 20
    expect: store has visitors=2 and alice.add ok and bob.add ok
  - id: hole
    say: With numbers checked on writes alone one is missing.
    run: { knobs: { fence: writes }, do: x@50 w@100 b@600, untilMs: 5000 }
    seeds: 20
    expect: store has visitors=1 and alice.add ok and bob.add ok
