# Two web servers sell concert tickets from one database. No two clocks agree.
nodes:
  east: { role: web }
  db: { role: store, clock: { offsetMs: -130 } }
  west: { role: web, clock: { offsetMs: 400 } }
  north: { role: web }
roles:
  web: { protocol: database-client, kind: client, config: { timeoutMs: 600000 } }
  store: { protocol: database, config: { start: [tickets=10] } }
network: { latencyMs: 100 }
initial: 10
seed: 104
untilMs: 4000
deadlineMs: 600000
map:
  - "east                  west"
  - "            db            "
  - "north                     "
cards:
  store: ["{tickets} left"]
words: { tickets=9: write 9, tickets=8: write 8 }
called: { db: DB }
story:
  asks txn: "{client} starts"
  east reads: East receives {found}
  west reads: West receives {found}
  writes: ""
  applied: DB saves sale {index}
  answered txn: "{client} reports OK"
  lost-update: A sale is lost
  acked-write-lost: ""
keys:
  a: { do: 'txn(east [{"f":"add","key":"tickets","value":-1}])', label: East sells }
  b: { do: 'txn(west [{"f":"add","key":"tickets","value":-1}])', label: West sells }
  r:
    do: txn(east [{"f":"add","key":"tickets","value":-1}]) txn(west [{"f":"add","key":"tickets","value":-1}])@400
    label: run the test
knobs:
  setup:
    values:
      two: { label: two servers, without: [north] }
      random: { label: random delays, without: [north], network: { latencyMs: { exponential: { mean: 100 } } } }
      three: { label: three servers }
  logging:
    values:
      normal: {}
      # West writes every message to its disk before it sends it.
      debug: { links: { west>db: { latencyMs: 400 } } }
  duplicates:
    key: d
    label: duplicates
    restarts: true
    values: { "off": {}, "on": { network: { duplicate: 0.5 } } }
  east-lag:
    key: e
    label: slow East
    restarts: true
    values: { "off": {}, "on": { links: { db>east: { latencyMs: 430 } } } }
  west-lag:
    key: s
    label: slow West
    restarts: true
    values: { "off": {}, "on": { links: { db>west: { latencyMs: 430 } } } }
  fix:
    key: g
    label: fix
    restarts: true
    values:
      none: {}
      faster: { label: faster network, network: { latencyMs: 20 } }
      lock: { label: lock before reading, set: { web.locks: true } }

predictions:
  - id: logs
    ask: DB has no replica or cache. The merged logs say that East sold one of 10 tickets, and that West received 10 afterwards. What happened?
    run: { do: a@200 b@270, untilMs: 700 }
    options:
      - say: DB answered with an old number.
        why: DB is one machine, and it still said 10 when West asked.
        truth: see stale-read
        misconceptions: [sorted-logs-tell-the-order]
      - say: East's write got lost on its way.
        why: DB saved both writes, and each of them said 9.
        truth: measure lost >= 1
      - say: West read before East was done.
        why: West's clock is ahead, so its lines are sorted too late.
        truth: see lost-update
  - id: logging
    ask: Messages take 0.1 s. West sells 0.07 s after East, and a sale is lost. Now debug logging delays each message from West by 0.3 s. What does the same test show?
    run: { knobs: { logging: debug }, do: a@200 b@270, untilMs: 1400 }
    options:
      - id: 9-left-the-same-bug
        say: 9 tickets are left
        why: Logging takes time, so it changes the order of the messages.
        truth: db has tickets=9
        misconceptions: [same-input-same-result]
      - id: 8-left-no-bug
        say: 8 tickets are left
        why: West's read now arrives after East's write.
        truth: db has tickets=8
      - say: West's sale fails
        why: West is slower, but it gets its answers.
        truth: not west ok

goals:
  - id: back
    say: Lose a sale with logging on
    knobs: { logging: debug }
    when: see lost-update
    tips:
      - Both have to read before either write arrives.
      - West is the slow one now. Give it a head start.
      - Press b, then the right arrow until West receives 10. Then a and space.
    solution: b@1000 a@1500
    wrong:
      [
        { do: a@1000 b@1000, because: "East's write beat West's slow read." },
        { do: b@1000 a@1000, because: "West's read arrived too late. It needs a longer head start." },
      ]
  - id: shrink
    say: Find the fault that matters
    steps:
      - say: only one fault is on
        when: >-
          (knob duplicates=on and knob east-lag=off and knob west-lag=off) or
          (knob duplicates=off and knob east-lag=on and knob west-lag=off) or
          (knob duplicates=off and knob east-lag=off and knob west-lag=on)
      - { say: the test still fails, when: see lost-update and measure operations = 2 }
    lost:
      - { when: measure ok = 2 and db has tickets=8, because: "The test passes, so the bug needs a fault that is off." }
    tips:
      - Switch one fault off. If the test still fails, leave it off.
      - East starts first. What keeps it busy until West has read?
      - Leave only slow East on. Then press r and space.
    solution: { knobs: { east-lag: "on" }, do: r@1000 }
    wrong:
      - { knobs: { west-lag: "on" }, do: r@1000, because: "East was done before West read." }
      - { knobs: { duplicates: "on" }, do: r@1000, because: "DB recognises a write that arrives twice." }
  - id: fix
    say: Make the test pass
    knobs: { east-lag: "on" }
    steps:
      - { say: both servers sell a ticket, when: east ok and west ok and measure operations = 2 }
      - { say: DB says 8 left, when: db has tickets=8 }
    lost:
      - { when: see lost-update, because: "The sales still overlap, so the test fails." }
    tips:
      - West must not read between East's read and East's write.
      - A faster network changes the timing, but the sales can still overlap.
      - Press g until it says lock, then r and space.
    solution: { knobs: { fix: lock }, do: r@1000 }
    wrong:
      - { do: r@1000, because: "Without a fix the test fails, as it should." }
      - { knobs: { fix: faster }, do: r@1000, because: "East is still slow, so the sales still overlap." }

claims:
  - { id: fixed, run: { knobs: { fix: lock }, do: a b }, orders: true, expect: see lost-update, in: never }
  - { id: green, run: { do: a@200 b@270 }, expect: east ok and west ok and db has tickets=9 }
  - { id: rare, run: { knobs: { setup: random }, do: r@1000 }, seeds: 50, expect: see lost-update, in: [0.02, 0.3] }
  - { id: replay, run: { knobs: { setup: random }, do: r@1000 }, expect: see lost-update }
  - id: all-faults
    run: { knobs: { duplicates: "on", east-lag: "on", west-lag: "on" }, do: r@1000 }
    expect: see lost-update
  - { id: two, run: { do: a b }, orders: true, expect: see lost-update, in: sometimes }
  - id: three
    run: { knobs: { setup: three }, do: 'a b txn(north [{"f":"add","key":"tickets","value":-1}])' }
    orders: true
    expect: see lost-update
    in: sometimes
