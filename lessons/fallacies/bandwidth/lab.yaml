# One cable between two buildings, which a backup shares with three machines that keep orders. And a phone on a slow line.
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
titles: [one end, one line, the other]
map:
  - "customers  n1     n2"
  - "phone        shop n3"
  - "backup            vault"
cards:
  store: ["{role}"]
  backup: ["{sent}"]
  vault: [backups]
  phone: ["{items}"]
  shop: [products]
words: { nothing: "", leader: leads, follower: follows, candidate: votes }
story:
  agrees: ""
  completes the majority: ""
  asks write: ""
  answered write: ""
  unanswered: "A request gets no answer // {times} requests get no answer"
  refused-at-live-node: ""
  asks put: The backup starts
  answered put: The backup is done
  asks read: The phone asks for the page
  answered read: The page is there
charts:
  - title: how long the page took
    unit: ms
    bars:
      - { say: with everything, claim: whole-page }
      - { say: this time, measure: latency of phone min }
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
    label: compress it
    restarts: true
    values:
      "off": { label: "no" }
      "on": { label: 4 to 1, set: { backup.ratio: 4 } }
  speed:
    key: g
    label: speed
    restarts: true
    values:
      full: { label: no limit }
      limited: { label: 40 % of the cable, set: { backup.rateBytesPerS: 5000000 } }
  items:
    key: a
    label: products at once
    restarts: true
    values:
      all: { label: "200" }
      some: { label: "20", set: { phone.items: 20 } }
  fields:
    key: c
    label: ask for
    restarts: true
    values:
      all: { label: everything }
      two: { label: name and price, set: { phone.fields: [name, price] } }
  gzip:
    key: z
    label: gzip
    restarts: true
    values:
      "off": { label: "no" }
      "on": { label: "yes", set: { phone.gzip: true } }
keys:
  n: { do: put(backup night all), label: start the backup }
  r: { do: read(phone page), label: open the page }

predictions:
  - id: packed
    ask: Somebody compresses the backup to a quarter. It still uses the same cable. What happens to n1?
    run: { knobs: { pack: "on" }, do: n@1000, untilMs: 2600 }
    options:
      - say: It still leads. The cable has room now.
        why: While the backup runs, it puts as much onto the cable as before. It only ends sooner.
        truth: n1 is leader and measure term <= 1
        misconceptions: [compression-always-helps]
      - say: It is voted out again.
        why: The queue is as long as before, and the heartbeats stand in it.
        truth: n2 is leader or n3 is leader
      - say: It breaks down under the work.
        why: n1 does nothing for the backup. Only the cable is full.
        truth: n1 is down
        misconceptions: [full-lines-are-only-slow]
  - id: zipped-photos
    ask: A phone on the bus opens a list of 200 products with photos. It takes 8 s. The shop turns on gzip. How long does it take now?
    run: { knobs: { scene: bus, gzip: "on" }, do: r@500, untilMs: 9500 }
    options:
      - say: 1 s
        why: Text shrinks that much, but nearly all of this page is photos.
        truth: measure latency of phone <= 2000
        misconceptions: [compression-always-helps]
      - say: 4 s
        why: Photos are compressed already, so gzip finds nothing to save in them.
        truth: measure latency of phone >= 2001 and measure latency of phone <= 6000
        misconceptions: [compression-always-helps]
      - say: 8 s, as before
        why: Photos are compressed already. gzip saves the text, and there is little text.
        truth: measure latency of phone >= 7000

goals:
  - id: voted-out
    say: n1 is voted out, and nothing is broken
    knobs: { scene: night }
    steps:
      - { say: the backup is running, when: backup.put open }
      - { say: another machine leads, when: n2 is leader or n3 is leader }
    tips:
      - The backup goes over the same cable as the messages of n1.
      - Start the backup and let time run.
      - Press n, and let time run.
    solution: { do: n@1000, untilMs: 2000 }
    wrong:
      - { because: "Without the backup the night is calm.", do: "", untilMs: 3000 }
  - id: calm-night
    say: A backup, and a calm night
    knobs: { scene: night }
    steps:
      - { say: the backup is done, when: backup.put ok, now: "so far: {fact sent of backup} %" }
      - { say: n1 led all the time, when: n1 is leader and measure term <= 1 }
    tips:
      - The backup fills the cable as fast as it can. Nobody needs it that fast.
      - Limit its speed with g before you start it.
      - Press g, then n, and let time run.
    solution: { knobs: { speed: limited }, do: n@1000 }
    wrong:
      - {
          because: "The backup ends sooner, but it fills the cable while it runs.",
          knobs: { pack: "on" },
          do: n@1000,
          untilMs: 9000,
        }
      - { because: "There was no backup.", do: "", untilMs: 9000 }
  - id: in-a-second
    say: Photos in 1 s
    knobs: { scene: bus }
    steps:
      - { say: the page has photos, when: knob fields=all }
      - { say: the phone has it in 1 s, when: measure latency of phone min <= 1000 }
    tips:
      - The page is 5 MB, and nearly all of that is photos. How many of them does anybody see at once?
      - The next products can come when somebody scrolls down to them.
      - Press a, then r, and let time run.
    solution: { knobs: { scene: bus, items: some }, do: r@500, untilMs: 3000 }
    wrong:
      - {
          because: "It is fast, but people want to see the photos.",
          knobs: { scene: bus, fields: two },
          do: r@500,
          untilMs: 3000,
        }
      - {
          because: "Nearly all of the page is photos, and gzip does not shrink them.",
          knobs: { scene: bus, gzip: "on" },
          do: r@500,
          untilMs: 12000,
        }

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
    say: With the backup an order waits for a third of a second.
    run: { do: n@1000, untilMs: 3000 }
    seeds: 5
    measure: latency of customers max
    atLeast: 300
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
    atLeast: 7900
    atMost: 8400
