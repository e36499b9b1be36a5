# A pipeline deploys a canary, and widens the release each time it has watched it. The first failed request starts a rollback.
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
  - "                n1            "
  - "                n2        db  "
  - "users   lb      n3        recs"
  - "                n4            "
colours: { v1: blue, v2: magenta }
panels:
  fleet:
    kind: balancer
    title: the shop
    aside:
      - { text: rolled back after 2 s, when: users fail and knob deployed=none }
      - { text: rolling back, when: users fail }
      - { text: all have v2, when: knob deployed=all }
      - a rollback takes 2 s
    users: 8 requests/s
    node: lb
    servers: n1..n4
    lines: ["{*.version}"]
    overwritten: version
    dependency:
      node: recs
      state:
        - { text: down, when: recs is down, tint: bad }
        - { text: is up, when: knob capacity=ample }
        - text: "gets {rate recs}/s, max 3/s"
          when: did crash or did cut or did drop
          anyRun: true
        - { text: "has had {calls of recs} calls", when: did crash or did cut or did drop, anyRun: true }
        - { text: "gets 0/s, max 3/s", when: knob deployed=none }
        - { text: "gets 2/s, max 3/s", when: knob deployed=one }
        - { text: "gets 4/s, max 3/s", when: knob deployed=two, tint: bad }
        - { text: "gets 6/s, max 3/s", when: knob deployed=three, tint: bad }
        - { text: "gets 8/s, max 3/s", tint: bad }
cards:
  lb: ["{unanswered} ✗"]
  app: ["{version}"]
  db: [shared]
  recs: ["q {queue}"]
called:
  lb: the balancer
  n1: server 1
  n2: server 2
  n3: server 3
  n4: server 4
  db: the database
  recs: the recommender
words: { nothing: a page, reads: get, waits: waiting }
story:
  set deployed=none: The rollback puts every server on v1
  asks read: ""
  answered read: ""
  refused: "A request fails // {times} requests fail"
  unanswered: "A request times out // {times} requests time out"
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
    label: canaries
    values: { one: { label: "1" }, two: { label: "2" }, three: { label: "3" } }
  watch:
    key: w
    label: watch
    values: { brief: { label: 0.5 s }, short: { label: 1 s }, medium: { label: 3 s }, long: { label: 5 s } }
  next:
    key: n
    label: then add
    values: { rest: { label: all }, one: { label: "1" } }
keys:
  b: { do: set(deployed=none)@2000, label: roll back, tells: A rollback starts and will take 2 s }
# Eight requests are one second.
script: >-
  set(deployed=one)@when(knob canary=one and users invoked)
  set(deployed=two)@when(knob canary=two and users invoked)
  set(deployed=three)@when(knob canary=three and users invoked)
  set(deployed=all)@when(measure fail = 0 and (knob next=rest or knob canary=three) and
  ((knob watch=brief and measure operations >= 5)
  or (knob watch=short and measure operations >= 9)
  or (knob watch=medium and measure operations >= 25)
  or (knob watch=long and measure operations >= 41)))
  set(deployed=two)@when(measure fail = 0 and knob next=one and knob canary=one and
  ((knob watch=brief and measure operations >= 5)
  or (knob watch=short and measure operations >= 9)
  or (knob watch=medium and measure operations >= 25)
  or (knob watch=long and measure operations >= 41)))
  set(deployed=three)@when(measure fail = 0 and knob next=one and knob canary=one and
  ((knob watch=brief and measure operations >= 9)
  or (knob watch=short and measure operations >= 17)
  or (knob watch=medium and measure operations >= 49)
  or (knob watch=long and measure operations >= 81)))
  set(deployed=all)@when(measure fail = 0 and knob next=one and knob canary=one and
  ((knob watch=brief and measure operations >= 13)
  or (knob watch=short and measure operations >= 25)
  or (knob watch=medium and measure operations >= 73)
  or (knob watch=long and measure operations >= 121)))
  set(deployed=three)@when(measure fail = 0 and knob next=one and knob canary=two and
  ((knob watch=brief and measure operations >= 5)
  or (knob watch=short and measure operations >= 9)
  or (knob watch=medium and measure operations >= 25)
  or (knob watch=long and measure operations >= 41)))
  set(deployed=all)@when(measure fail = 0 and knob next=one and knob canary=two and
  ((knob watch=brief and measure operations >= 9)
  or (knob watch=short and measure operations >= 17)
  or (knob watch=medium and measure operations >= 49)
  or (knob watch=long and measure operations >= 81)))

results:
  - { say: Requests served, served: users }
  - say: Servers on v2
    howMany: "* shows version=v2"
    of: n1..n4
    is: [{ text: "{value}; no error is reported", when: users unknown and not users fail }]

puzzle:
  say: Pass all three test days
  days:
    load: { say: recommender serves 3/s, knobs: { capacity: low }, do: b@when(users fail) }
    late: { say: recommender dies after 2 s, do: crash(recs)@2000 b@when(users fail), untilMs: 6000 }
    good: { say: all is well, untilMs: 10000 }
  steps:
    - say: at most 12 fail
      when: measure ok >= 1 and measure fail <= 12
      now: "{fail} failed"
      on: [load]
      because:
        - when: knob canary=three
          text: Three canaries cause the overload at once, and all of them fail until the rollback is over.
        - when: knob canary=one and knob next=rest
          text: One server causes no overload, so the canary passed and everybody got v2.
        - text: The queue takes time to cause errors, and by then more servers had v2.
    - say: at most 6 fail
      when: measure ok >= 1 and measure fail <= 6
      now: "{fail} failed"
      on: [late]
      because:
        - when: knob watch=brief or knob watch=short
          text: The watch was over before the crash, so v2 had spread beyond the canary.
        - text: Every canary failed until the rollback, and together they had at least half of the traffic.
    - say: all on v2 in 10 s
      when: knob deployed=all
      on: [good]
      because: Every step is watched for 5 s, which holds back a good release too.
  tips:
    - Each v2 server fails 4 requests during a rollback. So how many servers may have v2 at the crash on day 2?
    - Watch long enough that only one server has v2 at the crash. The overload needs two, so the next step must be small.
    - Set 1 canary, watch for 3 s, and then add 1. Then press space.
  why:
    works: Here, on day 1, adding one server finds the overload early. On day 2, the 3 s watch keeps v2 on one server until the crash.
    tempting: Two canaries also find the overload, but on day 2 they fail twice as many requests.
    production: Begin with about 1% of the traffic, widen it in steps, and let errors trigger the rollback.
    day: 1
    at: knob deployed=none and measure operations >= 56
  solution: { knobs: { watch: medium, next: one } }
  wrong:
    - knobs: { watch: medium }
      because: One server causes no overload, so the canary passed and everybody got v2.
    - knobs: { canary: two, watch: medium }
      because: Half the fleet is too large for a canary. After the crash, it failed half of all requests.
    - knobs: { watch: short, next: one }
      because: The steps were so quick that three servers had v2 at the crash.
    - knobs: { watch: long, next: one }
      because: That is safe, but three steps of 5 s hold a good release back for 15 s.
