nodes:
  alice: { role: customer }
  office: { role: office }
  bob: { role: customer }
roles:
  customer: { protocol: client, kind: client, config: { timeoutMs: 1000, retries: 0 } }
  office: { protocol: server, config: { workers: 1, processingMs: 100, queueLimit: 1, loadShedding: true } }
network: { latencyMs: 20 }
untilMs: 2000
map: ["alice    office    bob"]
colours: { office: cyan }

keys:
  a: { do: write(alice parcel), label: Alice posts a parcel }
  b: { do: write(bob letter), label: Bob posts a letter }
knobs:
  clerks:
    key: c
    label: clerks
    restarts: on-screen
    values:
      one: {}
      two: { set: { office.workers: 2 } }

panels:
  plan:
    kind: still
    title: the post office
    lines: ['Alice --> office <-- Bob']
    alt: Alice and Bob both go to the office.
  visits: { kind: requests, labels: { write: posts } }
  waits:
    kind: gauges
    title: the longest visit
    gauges:
      - { label: Alice, amount: latency of alice max, max: 300 }
      - { label: Bob, amount: latency of bob max, max: 300 }
  mood:
    kind: tree
    title: does Bob have to wait?
    nodes:
      - { id: root, label: Is the clerk busy? }
      - { id: slow, from: [root], edge: "yes", label: he waits, when: measure latency of bob max >= 201 }
      - { id: fast, from: [root], edge: "no", label: he is served, when: bob ok and measure latency of bob max <= 200 }

goals:
  - id: bob-waits
    say: Bob waits for Alice
    when: alice ok and bob ok and measure latency of bob max >= 235
    why: The clerk serves one customer at a time.
    tips:
      - Bob waits only while the clerk is busy.
      - Send both before any time passes.
      - Press a and b, then space.
    solution: a@0 b@0
    wrong:
      - { do: a@0 b@10, because: "Alice had a head start, so Bob waited less." }
      - { do: a@0 b@500, because: "Alice had left when Bob came." }
  - id: nobody-waits
    say: Serve both without a wait
    when: alice ok and bob ok and measure latency of bob max <= 200 and measure latency of alice max <= 200
    knobs: { clerks: two }
    tips:
      - One clerk is not enough.
      - Add a clerk.
      - Press c, a and b, then space.
    solution: a@0 b@0
    wrong:
      - { knobs: { clerks: one }, do: a@0 b@0, because: "One clerk serves them in turn." }

predictions:
  - id: third
    ask: Alice brings two parcels just before Bob comes. One request can wait. Is Bob served?
    run: { do: a@0 a@0 b@10, untilMs: 600 }
    options:
      - { say: "Yes, after Alice", why: The queue is already full., truth: bob ok }
      - { say: "No, he is sent away", why: One parcel is being served and the other fills the queue., truth: bob fail }

claims:
  - id: visit
    say: A visit without a queue takes 140 ms.
    run: { do: b@0 }
    measure: latency of bob max
