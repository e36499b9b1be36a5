# One link between two buildings, which a backup shares with three machines that keep orders. And a phone on a slow link.
nodes:
  customers: { role: buyers, at: n1 }
  # n1 is the least patient when the cluster starts, so that it leads when the night begins.
  n1: { role: store, config: { electionTimeoutMs: [150, 160] } }
  n2..n3: { role: store }
  backup: { role: backup }
  vault: { role: vault }
  phone: { role: phone }
  shop: { role: shop }
roles:
  buyers: { protocol: client, kind: client, config: { servers: [n1, n2, n3], timeoutMs: 600, retries: 0 } }
  store: { protocol: raft, config: { electionTimeoutMs: [170, 300], heartbeatMs: 50 } }
  backup: { protocol: bulk, kind: client, config: { to: vault, totalBytes: 16000000, windowBytes: 4000000 } }
  vault: { protocol: bulk, kind: server }
  phone: { protocol: api-client, kind: client, config: { servers: [shop], items: 200, itemsPerCall: 0 } }
  shop: { protocol: api, config: { fields: [name text 40, price json 10, about text 950, photo sealed 24000] } }
groups:
  here: [n1, customers, backup]
  there: [n2, n3, vault]
network:
  latencyMs: 1
  minMs: 0
  fifo: true
  links:
    here>there: { bandwidth: 12500000, line: cable } # 100 Mb/s
    there>here: { bandwidth: 12500000, line: back }
    phone|shop: { latencyMs: 20, bandwidth: 625000 } # 5 Mb/s
untilMs: 12000
deadlineMs: 11000
openAtMs: 400
paceMsPerS: 100
titles: [one end, one shared link, other end]
map:
  - "n1 phone                                                              shop n2   "
  - "customers                                                                  n3   "
  - "backup                                                                     vault"
cards:
  store: ["{role}"]
  backup: ["{on the way} in flight"]
  vault: [backups]
  phone: ["{items}"]
  shop: [products]
words: { nothing: "", no on the way: 0 kB, leader: leads, follower: follows, candidate: votes }
story:
  agrees: ""
  completes the majority: ""
  asks write: ""
  answered write: ""
  unanswered: "An order gets no answer // {times} orders get no answer"
  refused-at-live-node: ""
  asks put: The backup starts
  answered put: The backup is done
  asks read: The phone asks for the page
  answered read: The page has loaded
panels:
  # Fixed times are the results of other runs, and each has a claim below.
  queue:
    kind: table
    title: the queue for the link
    aside: 12.5 MB a second
    cellWidth: 6
    columns: [back, "", "", "", front →]
    rows:
      - label: ""
        cells:
          - - { text: "[beat]", when: measure fact "on the way" of backup >= 3500, tint: cyan }
            - ""
          - - { text: "[backup]", when: measure fact "on the way" of backup >= 3500, tint: blue }
            - { text: "[beat]", when: measure fact "on the way" of backup >= 2500, tint: cyan }
            - ""
          - - { text: "[backup]", when: measure fact "on the way" of backup >= 2500, tint: blue }
            - { text: "[beat]", when: measure fact "on the way" of backup >= 1500, tint: cyan }
            - ""
          - - { text: "[backup]", when: measure fact "on the way" of backup >= 1500, tint: blue }
            - { text: "[beat]", when: measure fact "on the way" of backup >= 500, tint: cyan }
            - ""
          - - { text: "[backup]", when: measure fact "on the way" of backup >= 500, tint: blue }
            - { text: "[beat]", tint: cyan }
    notes:
      - - {
            text: "A heartbeat waits 0.3 s, behind 4 MB.",
            when: measure fact "on the way" of backup >= 3500,
            tint: bad,
          }
        - { text: "A heartbeat waits behind {backup.on the way}.", when: measure fact "on the way" of backup >= 500 }
        - A heartbeat goes straight through.
  beats:
    kind: timeline
    title: heartbeats on the same link
    fromMs: 250
    axisMs: 500
    dense: true
    rows:
      - label: backup
        bar:
          - { text: floods, when: measure fact "on the way" of backup >= 500, tint: blue }
          - { text: flows, when: backup.put open, tint: blue }
      - label: n1 sends
        marks: [{ when: sent heartbeat from n1 to n2, text: "" }]
      - label: n2 hears
        marks:
          - { when: delivered heartbeat from n1 to n2, text: "" }
          - { when: n2 is candidate or n3 is candidate, text: "silence", sign: bad }
      - label: leader
        bar: { text: n1, when: n1 is leader and not (n2 is leader or n3 is leader), tint: cyan }
        marks:
          - { when: n2 is leader, text: now n2, sign: note }
          - { when: n3 is leader, text: now n3, sign: note }
  gaps:
    kind: table
    title: what an order finds on the link
    cellWidth: 5
    columns: [back, "", "", front →]
    rows:
      - label: "no\nlimit"
        cells:
          - { text: "[order]", tint: cyan }
          - { text: "[backup]", tint: blue }
          - { text: "[backup]", tint: blue }
          - { text: "[backup]", tint: blue }
      - label: "90 %\nlimit"
        cells:
          [
            { text: "[backup]", tint: blue },
            { text: gap, tint: old },
            { text: "[order]", tint: cyan },
            { text: "[backup]", tint: blue },
          ]
  slowest:
    kind: gauges
    title: the slowest order
    gauges:
      - { label: no limit, amount: 573, unit: ms, max: 600, tint: bad }
      - { label: 90 % limit, amount: latency of customers max, unit: ms, max: 600, tint: ok }
  limited:
    kind: gauges
    title: a rate limit on the backup
    gauges:
      - label: the link's bandwidth
        value: 12.5 MB a second
        unit: share
        parts:
          - { name: the backup, amount: 0.9, tint: blue }
          - { name: left for others, amount: 0.1, tint: plain }
      - { label: "slowest order, no limit", amount: 573, unit: ms, max: 600, tint: bad }
      - label: slowest order, 90 % limit
        amount: latency of customers max
        unit: ms
        max: 600
        tint: ok
        note: "orders so far: {ok of customers}"
  night:
    kind: gauges
    title: one link, 12.5 MB a second
    aside: [{ text: 4 MB to send, when: knob pack=on }, 16 MB to send]
    gauges:
      - label: a heartbeat's wait in the queue
        amount: [{ of: fact "on the way" of backup, per: 12.5 }, 0] # 12.5 kB leave in a millisecond
        unit: ms
        max: 330
        limit: 170
        limitLabel: too late at
        note: [{ text: "{backup.on the way} of backup are ahead of it", tint: blue }, No backup data is ahead of it.]
      - label: backup time
        amount: [latency of backup max, { of: waiting of backup, per: 0.001 }, 0]
        unit: ms
        max: 2000
        limit: 1000
        limitLabel: goal
  zipped:
    kind: gauges
    title: the bytes of 200 products
    gauges:
      - label: without gzip
        unit: bytes
        max: 5100000
        value: 5 MB in 8 s
        parts:
          - { name: JPEG photos, amount: 4800000, tint: magenta }
          - { name: text, amount: 200000, tint: cyan }
      - label: { text: with gzip, when: phone.read ok }
        unit: bytes
        max: 5100000
        value: "{bytes of shop|bytes} in {latency of phone|ms}"
        parts:
          - { name: JPEG photos, amount: 4800000, tint: magenta }
          - { name: text, amount: { of: bytes of shop, minus: 4800000 }, tint: cyan }
  page:
    kind: gauges
    title: the phone's link, 625 kB a second
    gauges:
      - label: one product
        unit: bytes
        max: 25000
        parts:
          - { name: photo, amount: [{ of: 0, when: knob fields=two }, 24000], tint: magenta }
          - { name: text, amount: [{ of: 50, when: knob fields=two }, 1000], tint: cyan }
      - { label: "before: 200 products, all fields", amount: 8044, unit: ms, max: 8200, limit: 1000, limitLabel: goal }
      - label: "this page: {knob items} products"
        amount: [latency of phone min, { of: waiting of phone, per: 0.001, when: phone.read open }]
        unit: ms
        max: 8200
        limit: 1000
        limitLabel: goal
workloads:
  orders: { clients: [customers], thinkMs: 100, mix: { write: 1 }, keys: [x], startMs: 500 }
knobs:
  scene:
    label: who takes part
    values:
      night: { label: a cluster and a backup, without: [phone, shop] }
      bus: { label: a phone, without: [customers, n1..n3, backup, vault] }
  pack:
    key: i
    label: compress
    restarts: true
    values:
      "off": { label: "no" }
      "on": { label: 4 to 1, set: { backup.ratio: 4 } }
  speed:
    key: g
    label: rate limit
    restarts: true
    values:
      full: { label: none }
      low: { label: 20 %, set: { backup.rateBytesPerS: 2500000 } }
      limited: { label: 40 %, set: { backup.rateBytesPerS: 5000000 } }
      high: { label: 90 %, set: { backup.rateBytesPerS: 11250000 } }
  items:
    key: a
    label: page size
    restarts: true
    values:
      all: { label: "200" }
      hundred: { label: "100", set: { phone.items: 100 } }
      thirty: { label: "30", set: { phone.items: 30 } }
      some: { label: "20", set: { phone.items: 20 } }
      ten: { label: "10", set: { phone.items: 10 } }
  fields:
    key: c
    label: fields
    restarts: true
    values:
      all: { label: all }
      two: { label: "name, price", set: { phone.fields: [name, price] } }
  gzip:
    key: z
    label: gzip
    restarts: true
    values:
      "off": { label: "no" }
      "on": { label: "yes", set: { phone.gzip: true } }
keys:
  n: { do: put(backup night all), label: start the backup }
  r: { do: read(phone page), label: load }

predictions:
  - id: packed
    ask: A backup with 4 MB in flight delays the heartbeats of the leader n1, which is voted out. Now it is compressed from 16 MB to 4 MB. What happens to n1?
    run: { knobs: { pack: "on" }, do: n@1000, untilMs: 2600 }
    options:
      - id: it-still-leads-the-cable-has-room-now
        say: It stays the leader
        why: While the backup runs, it puts as much onto the link as before. It only ends sooner.
        truth: n1 is leader and measure term <= 1
        misconceptions: [compression-always-helps]
      - id: it-is-voted-out-again
        say: It is voted out
        why: The queue is as long as before, and the heartbeats wait in it.
        truth: n2 is leader or n3 is leader
      - id: it-breaks-down-under-the-work
        say: It crashes
        why: n1 does nothing for the backup. Only the link is full.
        truth: n1 is down
        misconceptions: [full-lines-are-only-slow]
  - id: zipped-photos
    ask: A phone on the bus opens a list of 200 products with photos. It takes 8 s. The shop turns on gzip. How long does it take now?
    run: { knobs: { scene: bus, gzip: "on" }, do: r@500, untilMs: 9500 }
    options:
      - id: 1-s
        say: About 1 s
        why: Text shrinks that much, but nearly all of this page is photos.
        truth: measure latency of phone <= 2000
        misconceptions: [compression-always-helps]
      - id: 4-s
        say: About 4 s
        why: Photos are compressed already, so gzip finds nothing to save in them.
        truth: measure latency of phone >= 2001 and measure latency of phone <= 6000
        misconceptions: [compression-always-helps]
      - id: 8-s-as-before
        say: About 8 s
        why: Photos are compressed already. gzip shrinks only the small text part.
        truth: measure latency of phone >= 7000
  - id: nearly-full
    ask: A backup shares a link with orders and with the leader's heartbeats. It is sent evenly, at 90 % of the link's bandwidth. What happens?
    run: { knobs: { speed: high }, do: n@500, untilMs: 2000 }
    options:
      - say: Orders take under 20 ms
        why: The link drains faster than the backup fills it.
        truth: measure term <= 1 and measure latency of customers max <= 20
      - say: Orders slow to 300 ms
        why: Long waits need a long queue, and none builds up.
        truth: measure term <= 1 and measure latency of customers max >= 21
      - say: The leader is voted out
        why: A heartbeat waits behind one small piece at most.
        truth: measure term >= 2

goals:
  - id: voted-out
    say: Unseat a healthy leader
    why: n1 kept sending heartbeats, but none arrived in time.
    knobs: { scene: night }
    steps:
      - { say: the backup is running, when: backup.put open }
      - { say: another machine leads, when: n2 is leader or n3 is leader }
    tips:
      - What else has to cross the link that the heartbeats use?
      - n2 and n3 elect a new leader if they hear nothing for 170 to 300 ms.
      - Press n, then space.
    solution: { do: n@1000, untilMs: 2000 }
    wrong:
      - { because: "Without the backup, every heartbeat arrives on time.", do: "", untilMs: 3000 }
  - id: calm-night
    say: A quick, harmless backup
    why: Compression left only 4 MB to send, and the rate limit kept them from piling up. Neither is enough alone.
    needs: [pack, speed]
    tradeoff: true
    knobs: { scene: night }
    steps:
      - { say: it takes at most 1 s, when: measure latency of backup max <= 1000 }
      - { say: n1 stays the leader, when: backup.put ok and n1 is leader and measure term <= 1 }
      - { say: half the link stays free, when: backup.put ok and (knob speed=low or knob speed=limited) }
    lost:
      - when: backup.put ok and knob speed=high and knob pack=on
        because: That was quick, but 90 % leaves little room for a burst of orders. A lower limit is fast enough.
      - when: measure term >= 2
        because: Without a rate limit, 4 MB enter the queue at once, compressed or not. The heartbeats wait behind them.
    tips:
      - How long do 16 MB take, even with the whole link?
      - Compression shortens the transfer, and a rate limit keeps the queue short.
      - Press i, choose 40 % with g, then press n and space.
    solution: { knobs: { speed: limited, pack: "on" }, do: n@1000, untilMs: 2500 }
    wrong:
      - because: It ends sooner, but fills the queue while it runs.
        knobs: { pack: "on" }
        do: n@1000
        untilMs: 2500
      - because: That was quick, but 90 % leaves little room for a burst of orders.
        knobs: { speed: high, pack: "on" }
        do: n@1000
        untilMs: 2500
      - { because: "Even at 90 %, 16 MB take 1.4 s.", knobs: { speed: high }, do: n@1000, untilMs: 3000 }
      - because: 20 % of the link is 2.5 MB a second, so even 4 MB take 1.6 s.
        knobs: { speed: low, pack: "on" }
        do: n@1000
        untilMs: 3000
  - id: in-a-second
    say: Fill the screen in 1 s
    why: At 25 kB each, the link carries 25 products a second, so 20 arrive in time.
    needs: [items]
    tradeoff: true
    knobs: { scene: bus }
    steps:
      - { say: 12 photos or more, when: phone.read ok and knob fields=all and not knob items=ten }
      - { say: loaded within 1 s, when: measure latency of phone min <= 1000 }
    lost:
      - { when: phone.read ok and knob fields=two, because: "That was fast, but the projection left out the photos." }
      - { when: phone.read ok and knob items=ten, because: Ten products leave part of the screen empty. }
    tips:
      - How many products fit through the link in one second?
      - 625 kB is 25 products. Choose a page size between 12 and 25.
      - Keep all fields, choose 20 with a, then press r and space.
    solution: { knobs: { scene: bus, items: some }, do: r@500, untilMs: 3000 }
    wrong:
      - because: That was fast, but the projection left out the photos.
        knobs: { scene: bus, fields: two }
        do: r@500
        untilMs: 3000
      - because: 30 products are 750 kB, and the link carries 625 kB in a second.
        knobs: { scene: bus, items: thirty }
        do: r@500
        untilMs: 3000
      - because: Nearly all of the page is photos, and gzip does not shrink them.
        knobs: { scene: bus, gzip: "on" }
        do: r@500
        untilMs: 12000

claims:
  - id: voted-out
    say: With the backup n1 is voted out in every run, and all machines are up.
    run: { do: n@1000, untilMs: 2000 }
    seeds: 20
    expect: (n2 is leader or n3 is leader) and servers is up
  - id: before
    say: Without a backup an order takes a few milliseconds.
    run: { untilMs: 3000 }
    seeds: 5
    measure: latency of customers max
    atMost: 10
  - id: waiting
    say: Without a rate limit the slowest order takes 573 ms.
    run: { do: n@1000, untilMs: 3000 }
    seeds: 5
    measure: latency of customers max
    atLeast: 572.5
    atMost: 573.5
  - id: limited
    say: With a limit the orders are as fast as before.
    run: { knobs: { speed: limited }, do: n@1000 }
    seeds: 3
    expect: n1 is leader and backup.put ok
    measure: latency of customers max
    atMost: 20
  - id: text-shrinks
    say: gzip makes a list of names and prices much smaller, and hardly touches the page with photos.
    run: { knobs: { scene: bus, fields: two }, over: { gzip: ["off", "on"] }, do: r@500 }
    measure: bytes of shop
  - id: whole-page
    say: The whole page takes 8 s.
    run: { knobs: { scene: bus }, do: r@500 }
    measure: latency of phone
    atLeast: 8040
    atMost: 8048
