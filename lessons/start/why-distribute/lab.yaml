# A shop: customers, one address, and one machine or three behind it.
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
words: { nothing: none }
called: { front: front }
story:
  asks read: ""
  answered read: ""
  refused read: "A request fails // {times} requests fail"
  unanswered read: "A request fails // {times} requests fail"
  lost request: "{from} goes on asking {to}"
  lost answer: ""
  refused-at-live-node: ""
charts:
  - title: customers
    bars:
      - { say: got a page, measure: ok }
      - { say: got none, measure: fail }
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
    label: machines
    values:
      one: { label: "1", without: [n2, n3] }
      three: { label: "3", set: { front.backends: [n1..n3] } }
  needs:
    key: f
    label: a page needs
    restarts: true
    values:
      one: { label: one machine }
      all: { label: all machines, set: { front.fanOut: all } }
  again:
    key: j
    label: no answer
    restarts: true
    values:
      "off": { label: give up }
      "on": { label: ask another, set: { front.retries: 2, front.timeoutMs: 200 } }
  place:
    values:
      near: {}
      far: { links: { customers|front: { latencyMs: { uniform: { min: 95, max: 105 } } } } }
  copy:
    key: i
    label: a machine near them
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
    ask: front gives each request to the next of three machines in turn. Then n1 dies. What do the customers notice?
    run: { knobs: { machines: three }, do: k@1000, untilMs: 5500 }
    options:
      - say: Nothing. The others go on.
        why: They do, but front does not know that n1 is dead.
        truth: measure fail <= 3
      - say: At first a few get no page.
        why: front never checks whether n1 is alive, so it goes on sending requests there.
        misconceptions: [crashes-are-noticed]
        truth: measure fail >= 4 and measure fail <= 15
      - say: Every third gets no page.
        why: front goes on giving n1 its turn.
        truth: measure fail >= 16 and measure fail <= 45
      - say: Nobody gets a page.
        why: Each request waits for one machine only, and two machines still work.
        truth: measure fail >= 46
  - id: all-needed
    ask: A page needs all three machines, and each misses one request in five. 100 customers want a page. How many get it?
    run: { knobs: { machines: three, needs: all, flaky: fifth }, untilMs: 5500 }
    options:
      - say: Nearly all of them
        why: That would be so if one machine were enough. Here all three have to answer.
        truth: measure ok >= 96
      - say: About 80
        why: That is what one machine alone would serve. Here all three have to answer.
        truth: measure ok >= 70 and measure ok <= 90
      - say: About 50
        why: 0.8 × 0.8 × 0.8 is 0.51.
        truth: measure ok >= 40 and measure ok <= 62
      - say: About 20
        why: Even if no two machines missed the same request, 40 would get a page.
        truth: measure ok <= 30
  - id: all-busy
    ask: 300 customers again. One machine served about 220 of them. Now each page needs three machines. How many get one?
    run: { knobs: { machines: three, crowd: busy, needs: all }, untilMs: 6000 }
    options:
      - say: Nearly all 300
        why: Three machines do three times the work, but here there is three times the work to do.
        truth: measure ok >= 280
      - say: No more than with one machine
        why: Each machine has to work on every page, so each is as busy as one alone.
        truth: measure ok >= 150 and measure ok <= 250
      - say: A third of what one machine served
        why: The three work at the same time, so a page takes no longer than before.
        truth: measure ok <= 120

goals:
  - id: keeps-up
    say: The shop keeps up
    knobs: { crowd: busy }
    steps:
      - { say: 280 of 300 get a page, when: measure ok >= 280, now: "{ok} got one" }
    tips:
      - One machine makes 50 pages a second, whatever you do.
      - Three machines can make 150 pages a second.
      - Press m, then space, and wait until everybody has asked.
    solution: { knobs: { crowd: busy, machines: three } }
    wrong:
      - { knobs: { crowd: busy }, because: "One machine makes 50 pages a second, and 75 are wanted." }
  - id: survives
    say: n1 dies, and everybody gets a page
    knobs: { machines: three }
    steps:
      - { say: n1 dies while people shop, when: n1 is down and measure lost of front >= 1 }
      - { say: all 100 get a page, when: measure ok >= 100, now: "{ok} got one, {fail} got none" }
    tips:
      - front has to send the request to another machine.
      - Let front ask another machine when one does not answer.
      - Press j, then space. After a second press k.
    solution: { knobs: { machines: three, again: "on" }, do: k@1000 }
    wrong:
      - { knobs: { machines: three }, do: k@1000, because: "Every third request goes to a dead machine." }
      - { knobs: { machines: three, again: "on" }, because: "n1 is alive." }
  - id: nearby
    say: A fast shop far away
    knobs: { place: far }
    steps:
      - say: half wait 60 ms at most
        when: measure ok >= 50 and measure latency median <= 60
        now: "so far, in ms: {latency median}"
    tips:
      - The way to the shop and back takes so long.
      - More machines in the same place do not make the way shorter.
      - Press i, so that the shop has a machine near the customers. Then press space.
    solution: { knobs: { place: far, copy: "yes" } }
    wrong:
      - { knobs: { place: far, machines: three }, because: "The way to three machines is as long as to one." }
  - id: spares
    say: Nearly everybody is served
    knobs: { flaky: fifth }
    steps:
      - { say: 95 of 100 get a page, when: measure ok >= 95, now: "{ok} got one, {fail} got none" }
    tips:
      - One machine must be enough for a page, and front has to ask another when it fails.
      - f says what a page needs, and j what happens when there is no answer.
      - Press f and j, then space.
    solution: { knobs: { flaky: fifth, machines: three, again: "on" } }
    wrong:
      - {
          knobs: { flaky: fifth, machines: three, needs: all, again: "on" },
          because: "As long as all three are needed, there is no spare machine.",
        }
      - {
          knobs: { flaky: fifth, machines: three },
          because: "Nobody asks a second machine, so one in five gets nothing.",
        }

claims:
  - id: one-busy
    say: One machine serves about 220 of 300.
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
    say: Where another machine is asked, everybody is served, whenever n1 dies.
    run: { knobs: { machines: three, again: "on" }, over: { at: ["300", "1170", "1250", "2900"] }, do: "k@$at" }
    seeds: 2
    expect: measure ok = 100
  - id: far
    say: Far away, three machines are no faster than one.
    run: { knobs: { place: far }, over: { machines: [one, three] } }
    seeds: 2
    measure: latency median
    atLeast: 200
  - id: one-flaky
    say: One machine that misses one request in five serves about 80 of 100.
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
    say: Where each page needs all three, three machines serve no more than one does.
    run: { knobs: { crowd: busy, needs: all, machines: three } }
    seeds: 2
    measure: ok
    atMost: 250
