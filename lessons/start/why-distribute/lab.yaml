# A shop: customers, one address, and one node or three behind it.
nodes:
  customers: { role: people }
  viewers: { role: people } # those who come because of the television
  front: { role: front }
  n1..n3: { role: machine }
  nearby: { role: machine }
roles:
  people: { protocol: client, kind: client, config: { servers: [front], timeoutMs: 1000 } }
  front: { protocol: balancer, config: { backends: [n1], timeoutMs: 600 } }
  machine: { protocol: server, config: { workers: 1, processingMs: 16, processingMaxMs: 24, queueLimit: 25 } }
network:
  latencyMs: { uniform: { min: 2, max: 4 } }
model: register
untilMs: 6000
deadlineMs: 1200
settlingMs: 1000
paceMsPerS: 1000
map:
  - "viewers                         n1"
  - "customers      front            n2"
  - "nearby                          n3"
cards:
  people: [""]
  front: ["{answered} OK"]
  machine: ["{queue}"]
words: { nothing: a page, reads: got }
called: { front: front }
story:
  asks read: ""
  asks another: "{node} retries on another node // {node} retries {times} requests"
  answered read: ""
  refused read: "A request fails // {times} requests fail"
  unanswered read: "A request fails // {times} requests fail"
  lost request: "{from} goes on asking {to}"
  lost answer: ""
  refused-at-live-node: ""
  false-suspicion: ""
charts:
  - title: customers
    bars:
      - { say: got a page, measure: ok }
      - { say: got none, measure: fail }
  - id: waiting
    title: time to get a page
    unit: ms
    bars:
      - { say: quickest, measure: latency min }
      - { say: median, measure: latency median }
workloads:
  usual: { clients: [customers], ratePerS: 25, mix: { read: 1 }, keys: [page], startMs: 100, count: 100 }
  television: { clients: [viewers], ratePerS: 50, mix: { read: 1 }, keys: [page], startMs: 100, count: 200 }
knobs:
  crowd:
    values:
      quiet: { without: [viewers] }
      busy: {}
  machines:
    key: m
    label: nodes
    values:
      one: { label: "1", without: [n2, n3] }
      three: { label: "3", set: { front.backends: [n1..n3] } }
  needs:
    key: f
    label: nodes per page
    restarts: true
    values:
      one: { label: one }
      all: { label: all, set: { front.fanOut: all } }
  again:
    key: j
    label: retry
    restarts: true
    values:
      "off": {}
      "on": { set: { front.retries: 2, front.timeoutMs: 200 } }
  size:
    key: b
    restarts: true
    values:
      normal: {}
      double: { set: { machine.processingMs: 8, machine.processingMaxMs: 12 } }
  checks:
    key: c
    label: health checks
    restarts: true
    values:
      "off": {}
      "on": { set: { front.checkMs: 300 } }
  place:
    values:
      near: {}
      far: { links: { customers|front: { latencyMs: { uniform: { min: 95, max: 105 } } } } }
  copy:
    key: i
    label: nearby replica
    values:
      "no": { without: [nearby] }
      "yes": { set: { customers.servers: [nearby] } }
  flaky:
    values:
      sound: {}
      fifth: { links: { front>n1..n3: { loss: 0.2 } } }
keys:
  k: { do: crash(n1), label: kill n1, tells: n1 dies }

predictions:
  - id: dead-one
    ask: front gives each request to the next of three nodes in turn. Then n1 dies. What do the customers notice?
    run: { knobs: { machines: three }, do: k@1000, untilMs: 5500 }
    options:
      - id: nothing-the-others-go-on
        say: No request fails
        why: n2 and n3 could serve everybody, but front does not know that n1 is dead.
        truth: measure fail <= 3
      - id: at-first-a-few-get-no-page
        say: A few fail, then it recovers
        why: front never checks whether n1 is alive, so it goes on sending requests there.
        misconceptions: [crashes-are-noticed]
        truth: measure fail >= 4 and measure fail <= 15
      - id: every-third-gets-no-page
        say: Every third one fails
        why: front goes on giving n1 its turn.
        truth: measure fail >= 16 and measure fail <= 45
      - id: nobody-gets-a-page
        say: Every request fails
        why: Each request waits for one node only, and two nodes still work.
        truth: measure fail >= 46
  - id: all-needed
    ask: A page needs all three nodes, and each misses one request in five. 100 customers want a page. How many get it?
    run: { knobs: { machines: three, needs: all, flaky: fifth }, untilMs: 5500 }
    options:
      - say: Nearly all of them
        why: That would be so if one node were enough. Here all three have to answer.
        truth: measure ok >= 96
      - say: About 80
        why: That is what one node alone would serve. Here all three have to answer.
        truth: measure ok >= 70 and measure ok <= 90
      - say: About 50
        why: 0.8 × 0.8 × 0.8 is 0.51.
        truth: measure ok >= 40 and measure ok <= 62
      - say: About 20
        why: Even if no two nodes missed the same request, 40 would get a page.
        truth: measure ok <= 30
  - id: all-busy
    ask: One overloaded node served about 220 of 300 customers. Now there are three nodes, and each does the full work for every page. How many get one?
    run: { knobs: { machines: three, crowd: busy, needs: all }, untilMs: 6000 }
    options:
      - id: nearly-all-300
        say: Nearly all 300
        why: Three nodes do three times the work, but here there is three times the work to do.
        truth: measure ok >= 280
      - id: no-more-than-with-one-machine
        say: About 220 again
        why: Each node has to work on every page, so each is as busy as one alone.
        truth: measure ok >= 150 and measure ok <= 250
      - id: a-third-of-what-one-machine-served
        say: About 75
        why: The three work at the same time, so a page takes no longer than before.
        truth: measure ok <= 120
  - id: parallel
    ask: A page has three parts that take 20 ms each. front asks three nodes for one part each, all at once. How long does the quickest page take?
    run: { knobs: { machines: three, needs: all }, untilMs: 2000 }
    options:
      - say: About 10 ms
        why: No part is split any further, so the page cannot be quicker than one part.
        truth: measure latency min <= 19
      - say: About 30 ms
        why: The three parts overlap, and the network adds about 10 ms.
        truth: measure latency min >= 25 and measure latency min <= 38
      - say: About 70 ms
        why: The times would add up only if front asked one node after another.
        truth: measure latency min >= 55

goals:
  - id: keeps-up
    say: The shop keeps up
    lost:
      - { when: measure fail >= 21, because: "n1 makes 50 pages a second, and 75 are wanted." }
    knobs: { crowd: busy }
    steps:
      - { say: 280 of 300 get a page, when: measure ok >= 280, now: "{ok} got one" }
    tips:
      - The shop needs 75 pages a second.
      - Three nodes can make 150 pages a second.
      - Press m, then space, and wait until everybody has asked.
    solution: { knobs: { crowd: busy, machines: three } }
    wrong:
      - { knobs: { crowd: busy }, because: "One node makes 50 pages a second, and 75 are wanted." }
  - id: survives
    say: n1 dies, and everybody gets a page
    lost:
      - { when: measure fail >= 1, because: "A request went to the dead n1, and no other node took it over." }
    steps:
      - { say: n1 dies while people shop, when: n1 is down and measure lost of front >= 1 }
      - { say: all 100 get a page, when: measure ok >= 100, now: "{ok} got one, {fail} got none" }
    tips:
      - What happens to the requests that reach n1 before a health check notices?
      - There must be another node, and front must retry there.
      - Press m, j and space. After a second press k.
    solution: { knobs: { machines: three, again: "on" }, do: k@1000 }
    wrong:
      - { knobs: { machines: three }, do: k@1000, because: "Every third request goes to a dead node." }
      - { knobs: { machines: three, again: "on" }, because: "n1 is alive." }
      - knobs: { machines: three, checks: "on" }
        do: k@1000
        because: Health checks take a while to notice, and the requests until then fail.
  - id: nearby
    say: A fast shop far away
    knobs: { place: far }
    steps:
      - say: a median of 60 ms or less
        when: measure ok >= 50 and measure latency median <= 60
    tips:
      - Where does a request spend its time?
      - More nodes in the same place do not shorten the round trip.
      - Press i, so that the shop has a node near the customers. Then press space.
    solution: { knobs: { place: far, copy: "yes" } }
    wrong:
      - { knobs: { place: far, machines: three }, because: "Three nodes are just as far away as one." }
      - { knobs: { place: far, size: double }, because: "A faster node cannot shorten the 200 ms round trip." }
  - id: spares
    say: Nearly everybody is served
    lost:
      - { when: measure fail >= 6, because: "Six requests have failed, so 95 is out of reach." }
    knobs: { flaky: fifth }
    steps:
      - { say: 95 of 100 get a page, when: measure ok >= 95, now: "{ok} got one, {fail} got none" }
    tips:
      - What turns the other two nodes into spares?
      - Let one node make the whole page, and retry on another.
      - Press f and j, then space.
    solution: { knobs: { flaky: fifth, machines: three, again: "on" } }
    wrong:
      - {
          knobs: { flaky: fifth, machines: three, needs: all, again: "on" },
          because: "As long as all three are needed, there is no spare node.",
        }
      - { knobs: { flaky: fifth, machines: three }, because: "Nobody asks a second node, so one in five gets nothing." }

claims:
  - id: one-busy
    say: One node serves about 220 of 300.
    run: { knobs: { crowd: busy } }
    seeds: 3
    measure: ok
    atLeast: 212
    atMost: 228
  - id: dead-one
    say: One of three that dies takes every third request with it.
    run: { knobs: { machines: three }, do: k@1000 }
    seeds: 3
    measure: fail
    atLeast: 20
    atMost: 32
  - id: killed-any-time
    say: Where another node is asked, everybody is served, whenever n1 dies.
    run: { knobs: { machines: three, again: "on" }, over: { at: ["300", "1170", "1250", "2900"] }, do: "k@$at" }
    seeds: 2
    expect: measure ok = 100
  - id: far
    say: Far away, three nodes are no faster than one.
    run: { knobs: { place: far }, over: { machines: [one, three] } }
    seeds: 2
    measure: latency median
    atLeast: 200
  - id: one-flaky
    say: One node that misses one request in five serves about 80 of 100.
    run: { knobs: { flaky: fifth } }
    seeds: 10
    measure: ok
    atLeast: 75
    atMost: 85
  - id: chain
    say: Three that are all needed serve about half.
    run: { knobs: { flaky: fifth, needs: all, machines: three } }
    seeds: 10
    measure: ok
    atLeast: 46
    atMost: 56
  - id: all-busy
    say: Where each page needs all three, three nodes serve no more than one does.
    run: { knobs: { crowd: busy, needs: all, machines: three } }
    seeds: 2
    measure: ok
    atMost: 250
  - id: scaled-up
    say: One node of twice the size keeps up, too.
    run: { knobs: { crowd: busy, size: double } }
    expect: measure ok >= 280
