# A pipeline deploys a canary, watches it, and then deploys everywhere. The first failed page starts a rollback.
nodes:
  users: { role: client, at: lb }
  lb: { role: lb }
  n1..n4: { role: app }
  db: { role: db }
  recs: { role: recs }
roles:
  client: { protocol: client, config: { stick: true, timeoutMs: 1000 } }
  lb: { protocol: balancer, config: { backends: [n1, n2, n3, n4] } }
  app: { protocol: service, config: { version: v1, downstream: [db], timeoutMs: 400 } }
  db: { protocol: server }
  recs: { protocol: server, config: { workers: 1, processingMs: 20 } }
network: { latencyMs: 5 }
untilMs: 8000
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
  capacity:
    values:
      ample: {}
      low: { set: { recs.processingMs: 333 } }
  canary:
    key: c
    label: canary servers
    values: { one: { label: "1" }, two: { label: "2" }, three: { label: "3" } }
  watch:
    key: w
    label: watch for
    values: { brief: { label: 0.5 s }, short: { label: 1 s }, medium: { label: 3 s }, long: { label: 5 s } }
keys:
  b: { do: set(deployed=none)@2000, label: roll back, tells: A rollback starts and will take 2 s }
# Eight pages are one second.
script: >-
  set(deployed=one)@when(knob canary=one and users invoked)
  set(deployed=two)@when(knob canary=two and users invoked)
  set(deployed=three)@when(knob canary=three and users invoked)
  set(deployed=all)@when(measure fail = 0 and (measure operations >= 41
  or (knob watch=medium and measure operations >= 25)
  or (knob watch=short and measure operations >= 9)
  or (knob watch=brief and measure operations >= 5)))

puzzle:
  say: Tune the pipeline
  days:
    load: { say: recs serves 3 a second, knobs: { capacity: low }, do: b@when(users fail) }
    late: { say: recs dies after 2 s, do: crash(recs)@2000 b@when(users fail), untilMs: 6000 }
    good: { say: all is well, untilMs: 4000 }
  steps:
    - { say: at most 12 pages fail, when: measure fail <= 12, now: "{fail}" }
    - { say: all on v2 in 4 s, when: knob deployed=all, on: [good] }
  tips:
    - Which faults does a small or brief canary miss?
    - The canary must overload recs on day 1, and still be a canary when recs dies on day 2.
    - Set 2 canary servers and 3 s. Then press space.
  solution: { knobs: { canary: two, watch: medium } }
  wrong:
    - {
        knobs: { watch: medium },
        because: "One server cannot overload recs, so the canary passed and everybody got v2.",
      }
    - {
        knobs: { canary: three, watch: medium },
        because: "The canary found the fault, but on three quarters of the traffic.",
      }
    - { knobs: { canary: two, watch: long }, because: "That is safe, but it holds a good release back too long." }
