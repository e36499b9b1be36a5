# Four servers behind a load balancer. v2 also calls recs for every page, and fails the page if recs does not answer in time.
nodes:
  users: { role: client, at: lb }
  lb: { role: lb }
  n1..n4: { role: app }
  db: { role: db }
  recs: { role: recs }
roles:
  client: { protocol: client, config: { stick: true, timeoutMs: 1000 } }
  lb: { protocol: balancer, config: { backends: [n1, n2, n3, n4] } }
  app: { protocol: service, config: { version: v1, downstream: [db], timeoutMs: 300 } }
  db: { protocol: server }
  recs: { protocol: server, config: { workers: 1, processingMs: 200 } }
network: { latencyMs: 5 }
untilMs: 11000
map:
  - "users      lb          "
  - "n1     n2     n3     n4"
  - "    db         recs    "
cards:
  lb: ["{unanswered} ✗"]
  app: ["{version}"]
  db: [shared]
  recs: ["q {queue}"]
called: { recs: recs }
words: { nothing: a page, reads: get, waits: waiting }
story:
  asks read: ""
  answered read: ""
  refused: "A page fails // {times} pages fail"
  after restart: "{node} {is|are} up"
  lost request: ""
  cannot reach: ""
  refused-at-live-node: ""
workloads:
  visits: { clients: [users], ratePerS: 8, every: even, mix: { read: 1 }, keys: [page] }
knobs:
  deployed:
    label: servers on v2
    values:
      none: {}
      one: { set: { n1.version: v2, n1.extras: [recs] } }
      two: { set: { n1.version: v2, n1.extras: [recs], n3.version: v2, n3.extras: [recs] } }
      three: { set: { n1..n3.version: v2, n1..n3.extras: [recs] } }
      all: { set: { n1..n4.version: v2, n1..n4.extras: [recs] } }
      green: { set: { n1..n2.version: blue, n3..n4.version: green, n3..n4.extras: [recs], recs.workers: 4 } }
  live:
    label: traffic goes to
    values:
      all: {}
      blue: { set: { lb.backends: [n1, n2] } }
      green: { set: { lb.backends: [n3, n4] } }
  flag:
    key: f
    label: flag on for
    restarts: true
    values:
      all: { label: 100% }
      none: { label: 0%, set: { n1..n4.extras: [], n1..n4.version: v2 off } }
      quarter: { label: 25%, set: { n2..n4.extras: [], n2..n4.version: v2 off } }
      half: { label: 50%, set: { n2.extras: [], n2.version: v2 off, n4.extras: [], n4.version: v2 off } }
      most: { label: 75%, set: { n4.extras: [], n4.version: v2 off } }
keys:
  a: { do: set(deployed=all), label: v2 on all, tells: v2 goes live on all four servers }
  m: { do: set(deployed=three), label: v2 on three, tells: "v2 goes live on n1, n2 and n3" }
  h: { do: set(deployed=two), label: v2 on two, tells: v2 goes live on n1 and n3 }
  c: { do: set(deployed=one), label: v2 on one, tells: v2 goes live on n1 }
  b: { do: set(deployed=none)@2000, label: roll back, tells: A rollback starts and will take 2 s }
  g: { do: set(live=green), label: route to green, tells: New requests go to green }
  l: { do: set(live=blue), label: route to blue, tells: New requests go to blue }
  s: { do: "restart(n1,n2)@1000", label: start blue, tells: Blue starts and will be up in 1 s }
  z: { do: "crash(n1,n2)", label: stop blue, tells: Blue has been shut down }
  x: { do: crash(recs), label: kill recs, tells: The recs service is down }

predictions:
  - id: full-load
    ask: Four servers share 8 pages a second. v2 needs an answer from recs within 300 ms for each page. recs serves 5 a second and queues the rest. A canary on one server shows no errors. How many pages fail with v2 on all four?
    run: { knobs: { deployed: one }, do: a@2000, untilMs: 7000 }
    options:
      - say: None
        why: The canary sent recs only a quarter of the full load.
        truth: measure fail = 0
      - say: Three in eight
        why: That would need recs to reject the excess. It queues it, so every answer is late.
        truth: measure fail >= 1 and measure fail <= 25
      - say: Nearly all
        why: The queue at recs keeps growing, so its answers come too late.
        truth: measure fail >= 33
  - id: switch-back
    ask: Blue and green are both healthy and stay up. The load balancer switches from green to blue while green is still working on requests. Which requests fail?
    run: { knobs: { deployed: green, live: green }, do: l@1050, untilMs: 3000 }
    options:
      - say: None of them
        why: Green finishes what it has, and blue takes the new ones.
        truth: measure unserved = 0 and measure ok >= 20
      - say: Those that green has
        why: They would fail if you shut green down at the switch.
        truth: measure unserved >= 1 and measure unserved <= 3
      - say: All, for 2 s
        why: Blue is already running, so there is no deployment to wait for.
        truth: measure unserved >= 4

goals:
  - id: big-bang
    say: Release v2 to everybody
    steps:
      - { say: 16 pages fail, when: measure fail >= 16, now: "{fail} so far" }
    tips:
      - v1 does not need recs, but v2 does.
      - Put v2 on every server while recs is down.
      - Press a and space.
    solution: x@0 a@100
    wrong:
      - { do: x@0, untilMs: 3000, because: v1 never calls recs. }
  - id: canary
    say: Find the fault cheaply
    steps:
      - { say: v2 fails a page, when: measure fail >= 1 }
      - { say: then all run v1 again, when: measure fail >= 1 and knob deployed=none }
      - { say: at most 12 pages fail, when: measure fail <= 12, now: "{fail} so far" }
    lost:
      - { when: measure fail >= 13, because: "Too many pages failed. Expose fewer users, or roll back sooner." }
    tips:
      - How many pages does each v2 server fail during the rollback?
      - One server is enough to see the fault.
      - Press c and space. When a page fails, press b.
    solution: x@0 c@100 b@1500
    wrong:
      - { do: x@0 a@100 b@600, untilMs: 4000, because: All four servers keep failing during the rollback. }
  - id: back-to-blue
    say: Get back to blue
    steps:
      - { say: blue gets 8 requests, when: "measure calls of n1,n2 >= 8" }
      - { say: no page fails, when: measure unserved = 0 }
    tips:
      - What happens to a request for a server that is still starting?
      - Switch only once blue is up.
      - Press s and space. When blue is up, press l.
    solution: { knobs: { deployed: green, live: green }, do: "z@0 s@100 l@2000" }
    wrong:
      - knobs: { deployed: green, live: green }
        do: z@0 s@100 l@100
        untilMs: 3000
        because: Blue was not up yet. The way back is instant only while blue keeps running.
  - id: flag
    say: Use recs without overload
    steps:
      - say: at least 15 of 40 pages use recs
        when: measure calls of recs >= 15 and measure ok >= 40
        now: "{calls of recs} so far"
      - { say: no page fails, when: measure fail = 0 }
    lost:
      - when: measure ok >= 40 and measure calls of recs <= 14
        because: Nothing failed, but recs has room for more.
    tips:
      - What share of 8 pages a second stays below 5?
      - Half of the traffic is 4 calls a second.
      - Press f until it says "50%". Then press space.
    solution: { knobs: { deployed: all, flag: half } }
    wrong:
      - { knobs: { deployed: all, flag: most }, untilMs: 6000, because: "That is 6 calls a second, and recs serves 5." }

claims:
  - id: half-is-fine
    say: recs copes with one or two servers on v2.
    run: { over: { deployed: [one, two] }, untilMs: 4000 }
    expect: measure fail = 0
  - id: gate
    say: A gradual rollout meets the overload at the third server and rolls back.
    run: { do: c@100 h@1500 m@3000 b@when(users fail), untilMs: 7000 }
    expect: knob deployed=none and measure fail >= 1 and measure fail <= 15
  - id: late-switch
    say: Blue still gets requests if the switch comes long after its start.
    run: { knobs: { deployed: green, live: green }, do: z@0 s@100 l@31000, untilMs: 33000 }
    expect: measure calls of n1,n2 >= 8 and measure unserved = 0
