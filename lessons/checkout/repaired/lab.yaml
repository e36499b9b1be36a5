# The repaired checkout in Sydney. Lines 6 and 9 call Berlin, line 10 saves the ticket, and the rest is left out.
nodes:
  fans: { role: customer }
  alice: { role: customer }
  buyers: { role: customer }
  checkout: { role: checkout }
  n3: { role: stock }
  n4: { role: stock }
  payments: { role: keyed }
  tickets: { role: keyed }
roles:
  customer:
    protocol: client
    kind: client
    config: { servers: [checkout], timeoutMs: 8000, idempotencyKeys: true }
  checkout:
    protocol: app
    config:
      answerErrors: true
      downstream: [stock=n3, stock=n4, payments=payments, tickets=tickets]
      retries: 2
      backoff: exponential
      steps:
        - { request: map, id: seats, do: read, name: seats, at: stock, readFrom: any }
        - { request: order, id: pay, do: call, name: charge, at: payments, key: true }
        - { request: order, id: save, do: call, name: ticket, at: tickets, key: true }
  stock: { protocol: server, config: { processingMs: 200 } }
  keyed: { protocol: server, config: { deduplicate: true, keyTtlMs: 86400000 } }
groups: { berlin: [n3, n4, payments] }
network:
  latencyMs: 5
  links:
    checkout|berlin: { latencyMs: 150 }
verdicts: []
untilMs: 9000
deadlineMs: 8000
map: ["fans   alice      buyers", "tickets  checkout  payments", "n3       n4"]
called: { checkout: the checkout, payments: payments, tickets: the tickets service }
crowds:
  fans: [a fan, fans]
  buyers: [a buyer, buyers]
workloads:
  maps: { clients: [fans], ratePerS: 4, every: even, mix: { read: 1 }, keys: [map], count: 24 }
  orders: { clients: [buyers], ratePerS: 2, every: even, mix: { write: 1 }, keys: [order], count: 11 }
panels:
  sale:
    kind: app
    title: your checkout and its 16 workers
    node: checkout
    beside: [tickets, payments]
    replicas: n3,n4
    names: { tickets: tickets }
    provider: payments
    holds:
      n3,n4: { text: stock, tint: old, anyRun: true }
      tickets: { text: "{applied of tickets} saved", anyRun: true }
      payments:
        - { text: 1 charge, when: measure applied of payments = 1, anyRun: true }
        - { text: "{applied of payments} charges", anyRun: true }
    rows:
      - { of: fans, label: maps, slowMs: 2000 }
      - { of: "alice,buyers", label: orders, slowMs: 4000 }
    legend: { ok: served, orphaned: "paid, no ticket" }
story:
  asks: ""
  answered: ""
  applied: ""
  alice asks write: Alice clicks Buy
  alice answered: Alice gets her ticket
  refused: "{client} {is|are} not served"
  lost request: ""
  gave up: ""
keys:
  w: { do: write(alice order), label: Alice buys a ticket }
  n: { do: crash(n3), label: kill n3, tells: n3 dies }
  l:
    do: drop(reply alice from payments)@when(sent reply alice from payments)
    label: lose an answer
    tells: The next answer about Alice will be lost
  z: { do: pause(payments 3000), label: freeze payments for 3 s, tells: Payments freezes for 3 s }
knobs:
  seats:
    key: s
    label: map timeout
    initial: longest
    restarts: true
    values:
      tenth: { label: 0.1 s, set: { "checkout.steps[seats].timeoutMs": 100 } }
      short: { label: 0.7 s, set: { "checkout.steps[seats].timeoutMs": 700 } }
      long: { label: 2 s, set: { "checkout.steps[seats].timeoutMs": 2000 } }
      longest: { label: 5 s, set: { "checkout.steps[seats].timeoutMs": 5000 } }
  pay:
    key: o
    label: pay timeout
    initial: short
    restarts: true
    values:
      tenth: { label: 0.1 s, set: { "checkout.steps[pay].timeoutMs": 100 } }
      short: { label: 0.7 s, set: { "checkout.steps[pay].timeoutMs": 700 } }
      long: { label: 2 s, set: { "checkout.steps[pay].timeoutMs": 2000 } }
      longest: { label: 5 s, set: { "checkout.steps[pay].timeoutMs": 5000 } }
  keys:
    label: idempotency keys
    values:
      "on": {}
      "off": { set: { payments.deduplicate: false } }

goals:
  - id: big-sale
    say: Get through the sale
    why: Seat maps soon tried n4 instead. Orders outlasted the freeze, and their keys made every retry safe.
    needs: [seats, pay]
    tradeoff: true
    steps:
      - say: every map within 2 s
        when: ended and measure ok of fans = 24 and measure latency of fans max <= 2000
        column: maps
        because:
          - when: knob seats=tenth and measure orphaned of payments >= 1
            text: Maps gave up before n4 answered. Orders gave up too soon as well, so some buyers paid for nothing.
          - when: knob seats=tenth and knob pay=longest
            text: Maps ran out of attempts before n4 answered. And Alice's lost answer cost her 5 s.
          - when: measure orphaned of payments >= 1
            text: Maps waited too long for dead n3. Orders gave up too soon, so some buyers paid for nothing.
          - when: knob pay=longest
            text: Maps sat out the whole timeout at dead n3. And Alice's lost answer cost her 5 s.
          - {
              when: knob seats=tenth,
              text: "A seat map takes 0.5 s. Those that tried n3 first ran out of attempts before n4 had answered.",
            }
          - text: A map that went to dead n3 had to sit out the whole timeout before it tried n4.
      - say: every ticket within 4 s
        when: ended and measure ok of alice,buyers = 12 and measure latency of alice,buyers max <= 4000
        column: tickets
        because:
          - when: measure orphaned of payments >= 1
            text: Orders used up their three attempts before payments answered. Those buyers paid for nothing.
          - text: Alice's answer was lost, and the checkout waited 5 s before it asked again.
    tips:
      - What does a lost answer cost? And how long do three attempts last?
      - One timeout and one answer must fit the limit. Three attempts to pay must outlast the freeze.
      - Choose 0.7 s for a map, and 2 s to pay. Then press space.
    solution: { knobs: { seats: short, pay: long }, do: n@600 l@1400 w@1400 z@4000 }
    wrong:
      - knobs: { seats: short, pay: short }
        do: n@600 l@1400 w@1400 z@4000
        because: Orders used up their three attempts before payments answered. Those buyers paid for nothing.
      - knobs: { seats: longest, pay: short }
        do: n@600 l@1400 w@1400 z@4000
        because: Maps waited too long for dead n3. Orders gave up too soon, so some buyers paid for nothing.

results:
  - { say: Maps served, served: fans }
  - { say: Tickets, served: "alice,buyers" }
  - { say: "Paid, no ticket", is: "{orphaned of payments}", outlivesCrash: true }

whatIf:
  the-big-sale:
    - ask: What if you had left out the idempotency key?
      change: keys=off
      why: Everybody still gets a ticket in time, so nothing looks wrong. But each retry that reaches payments is now another charge.
      truth: measure ok of alice,buyers = 12 and measure applied of payments >= 14

claims:
  - id: clean-win
    say: The winning settings sell twelve tickets for twelve charges, through all three faults.
    run: { knobs: { seats: short, pay: long }, do: n@600 l@1400 w@1400 z@4000 }
    expect: measure applied of payments = 12 and measure unserved = 0 and n3 is down and ever (lost reply alice from payments)
  - id: quiet-times
    say: Without faults, a seat map takes 0.5 s and a payment 0.3 s.
    run: { knobs: { seats: short } }
    expect: measure latency of fans max <= 520 and measure latency of fans min >= 500 and measure latency of buyers max <= 330
