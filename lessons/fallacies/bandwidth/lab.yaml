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
  # 2 MB in the queue leave a gap of at most 240 ms between heartbeats, and 3 MB one of at least 300 ms.
  store: { protocol: raft, config: { electionTimeoutMs: [245, 290], heartbeatMs: 40 } }
  backup:
    protocol: bulk
    kind: client
    config: { to: vault, totalBytes: 16000000, windowBytes: 4000000, pieceBytes: 1000000 }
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
    here>there: { bandwidth: 10000000, line: cable }
    there>here: { bandwidth: 10000000, line: back }
    backup|vault: { latencyMs: 50 }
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
called: { n1: West, n2: North, n3: South, backup: the backup, phone: the phone }
story:
  agrees: ""
  completes the majority: ""
  asks write: ""
  answered write: ""
  customers unanswered: "An order gets no answer // {times} orders get no answer"
  refused-at-live-node: ""
  asks put: The backup starts
  answered put: The backup is done
  asks add: "The backup sends a file // The backup sends {times} files"
  answered add: ""
  asks read: The phone asks for the page
  answered read: The page has loaded
panels:
  queue:
    kind: table
    title: the queue at its longest
    anyRun: true
    aside: link of 10 MB/s
    cellWidth: 6
    columns: [West →, "", "", "", → link]
    rows:
      - label: ""
        when: knob scene=by-hand
        cells:
          - [{ text: "[beat]", when: ever (measure backlog of n1 >= 175), tint: cyan }, ""]
          - - { text: "[0.5 MB]", when: ever (measure backlog of n1 >= 175), tint: blue }
            - { text: "[beat]", when: ever (measure backlog of n1 >= 125), tint: cyan }
            - ""
          - - { text: "[0.5 MB]", when: ever (measure backlog of n1 >= 125), tint: blue }
            - { text: "[beat]", when: ever (measure backlog of n1 >= 75), tint: cyan }
            - ""
          - - { text: "[0.5 MB]", when: ever (measure backlog of n1 >= 75), tint: blue }
            - { text: "[beat]", when: ever (measure backlog of n1 >= 25), tint: cyan }
            - ""
          - - { text: "[0.5 MB]", when: ever (measure backlog of n1 >= 25), tint: blue }
            - { text: "[beat]", tint: cyan }
      - label: ""
        when: not knob scene=by-hand
        cells:
          - [{ text: "[beat]", when: ever (measure backlog of n1 >= 350), tint: cyan }, ""]
          - - { text: "[1 MB]", when: ever (measure backlog of n1 >= 350), tint: blue }
            - { text: "[beat]", when: ever (measure backlog of n1 >= 250), tint: cyan }
            - ""
          - - { text: "[1 MB]", when: ever (measure backlog of n1 >= 250), tint: blue }
            - { text: "[beat]", when: ever (measure backlog of n1 >= 150), tint: cyan }
            - ""
          - - { text: "[1 MB]", when: ever (measure backlog of n1 >= 150), tint: blue }
            - { text: "[beat]", when: ever (measure backlog of n1 >= 1), tint: cyan }
            - ""
          - - { text: "[1 MB]", when: ever (measure backlog of n1 >= 50), tint: blue }
            - { text: "[64 kB]", when: ever (measure backlog of n1 >= 1), tint: blue }
            - { text: "[beat]", tint: cyan }
    notes:
      - - text: A heartbeat can wait 0.25 s or more.
          when: knob scene=by-hand and ever (measure backlog of n1 >= 225)
          tint: bad
        - text: A heartbeat waits up to 0.2 s behind 2 MB.
          when: knob scene=by-hand and ever (measure backlog of n1 >= 175)
          tint: bad
        - text: A heartbeat waits up to 0.15 s behind 1.5 MB.
          when: knob scene=by-hand and ever (measure backlog of n1 >= 125)
          tint: bad
        - text: A heartbeat waits up to 0.1 s behind 1 MB.
          when: knob scene=by-hand and ever (measure backlog of n1 >= 75)
        - text: A heartbeat waits up to 0.05 s behind 0.5 MB.
          when: knob scene=by-hand and ever (measure backlog of n1 >= 25)
        - { text: A heartbeat waits 0.5 s or more., when: ever (measure backlog of n1 >= 450), tint: bad }
        - { text: A heartbeat waits up to 0.4 s behind 4 MB., when: ever (measure backlog of n1 >= 350), tint: bad }
        - { text: A heartbeat waits up to 0.3 s behind 3 MB., when: ever (measure backlog of n1 >= 250), tint: bad }
        - { text: A heartbeat waits up to 0.2 s behind 2 MB., when: ever (measure backlog of n1 >= 150) }
        - { text: A heartbeat waits up to 0.1 s behind 1 MB., when: ever (measure backlog of n1 >= 50) }
        - { text: A heartbeat waits for one small piece at most., when: ever (measure backlog of n1 >= 1) }
        - The backup has sent nothing yet.
  # What the backup sees of `queue`: its own pieces, but not West's heartbeats.
  pieces:
    kind: table
    title: the queue at its longest
    aside: link of 10 MB/s
    cellWidth: 6
    columns: [West →, "", "", "", → link]
    rows:
      - label: ""
        cells:
          - "{fog}"
          - - { text: "[more]", when: measure fact unacked of backup >= 5, tint: blue }
            - { text: "[0.5 MB]", when: measure fact unacked of backup >= 4, tint: blue }
            - ""
          - [{ text: "[0.5 MB]", when: measure fact unacked of backup >= 3, tint: blue }, ""]
          - [{ text: "[0.5 MB]", when: measure fact unacked of backup >= 2, tint: blue }, ""]
          - [{ text: "[0.5 MB]", when: measure fact unacked of backup >= 1, tint: blue }, ""]
  pace:
    kind: gauges
    title: 16 MB to back up
    aside: link of 50 MB/s
    gauges:
      - label: the backup takes
        amount: [{ of: latency of backup max, when: backup.put ok }, { of: waiting of backup, per: 0.001 }]
        unit: ms
        max: 1400
        limit: 500
        limitLabel: goal
      - label: a heartbeat can wait
        amount:
          - { of: 320, when: ever (measure backlog of n1 >= 319) }
          - { of: 160, when: ever (measure backlog of n1 >= 159) }
          - { of: 80, when: ever (measure backlog of n1 >= 79) }
          - { of: 40, when: ever (measure backlog of n1 >= 39) }
          - { of: 20, when: ever (measure backlog of n1 >= 19) }
          - 0
        unit: ms
        max: 350
        limit: 100
        limitLabel: goal
  beats:
    kind: timeline
    title: one shared link
    aside: [{ text: 4 MB to back up, when: knob pack=on }, { text: 16 MB to back up, when: backup.put invoked }]
    fromMs: 250
    axisMs: 600
    dense: true
    rows:
      - label: backup
        bar:
          - { text: gets no replies, when: backup open and vault is down, tint: bad }
          - { text: stalled, when: backup open and vault is up and not backup reaches vault, tint: bad }
          - { text: only waits, when: backup shows step=wait and measure bytes of backup = 0, tint: bad }
          - { text: "limited to {knob speed}", when: backup open and not knob speed=full, tint: blue }
          - { text: under way, when: backup open, tint: blue }
      - label: West sends
        marks: [{ when: sent heartbeat from n1 to n2, text: "" }]
      - label: North hears
        marks:
          - { when: delivered heartbeat from n1 to n2, text: "" }
          - { when: n2 is up and (n2 is candidate or (n3 is candidate and calm)), text: silence, sign: bad }
      - label: South hears
        optional: true
        marks:
          - { when: delivered heartbeat from n1 to n3, text: "" }
          - { when: n3 is up and (n3 is candidate or (n2 is candidate and calm)), text: silence, sign: bad }
      - label: leader
        # A leader that is cut off does not learn that it has been replaced.
        bar:
          - text: West too
            when: n1 is leader and (n2 is leader or n3 is leader) and ever (n1 is follower and measure term >= 2)
            tint: bad
          - { text: North too, when: n1 is leader and n2 is leader, tint: bad }
          - { text: South too, when: n1 is leader and n3 is leader, tint: bad }
          - { text: two lead, when: n2 is leader and n3 is leader, tint: bad }
          - { text: West, when: n1 is leader, tint: cyan }
          - { text: North, when: n2 is leader, tint: magenta }
          - { text: South, when: n3 is leader, tint: lit }
    notes:
      - - text: All backups share the sender's rate limit.
          when: measure operations of backup >= 2 and not knob speed=full
          anyRun: true
        - { text: "The slowest order took {latency of customers max|ms}.", when: not knob speed=full }
        - { text: "The heartbeats in the gap are late, not lost.", when: backup invoked and measure term >= 2 }
  page:
    kind: gauges
    title: the phone's link
    aside: 625 kB per second
    gauges:
      - label: "a response with {knob items} products"
        unit: bytes
        max: 5100000
        parts:
          # A photo has 24 kB.
          - name: photos
            tint: magenta
            amount:
              - { of: 0, when: knob fields=two or measure bytes of shop = 0 }
              - { of: 4800000, when: knob items=all }
              - { of: 720000, when: knob items=thirty }
              - { of: 480000, when: knob items=some }
              - 240000
          - name: text
            tint: cyan
            amount:
              - { of: bytes of shop, per: messages of shop, when: knob fields=two }
              - { of: bytes of shop, per: messages of shop, minus: 4800000, when: knob items=all }
              - { of: bytes of shop, per: messages of shop, minus: 720000, when: knob items=thirty }
              - { of: bytes of shop, per: messages of shop, minus: 480000, when: knob items=some }
              - { of: bytes of shop, per: messages of shop, minus: 240000 }
      # One of these two is shown, so that an earlier load's bar never stands beside "no answer".
      - label: { text: the phone waits, latest: not phone.read ok }
        amount: { of: waiting of phone, per: 0.001, when: phone.read open }
        value:
          - { text: no answer, latest: phone.read unknown and not phone.read open, tint: bad }
          - { text: nothing yet, when: not phone invoked, tint: strong }
        unit: ms
        max: 8200
        limit: 1000
        limitLabel: goal
      - label: { text: the phone waits, latest: phone.read ok }
        amount: latency of phone min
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
      quiet: { label: "a cluster and a backup, no orders", without: [customers, phone, shop] }
      files: { label: a backup of single files, without: [customers, phone, shop], set: { backup.totalBytes: 1000000 } }
      by-hand:
        label: a backup in smaller pieces
        without: [customers, phone, shop]
        set: { backup.pieceBytes: 500000 }
        links: { backup|vault: { latencyMs: 25 } }
      upgraded:
        label: a faster link to a vault further away
        without: [customers, phone, shop]
        set: { backup.pieceBytes: 500000 }
        links: { here>there: { bandwidth: 50000000, line: cable }, backup|vault: { latencyMs: 35 } }
  pack:
    key: i
    label: backup
    restarts: true
    values:
      "off": { label: raw }
      "on": { label: compressed, set: { backup.ratio: 4 } }
  speed:
    key: g
    label: rate limit
    restarts: true
    values:
      full: { label: no limit }
      low: { label: 20 %, set: { backup.rateBytesPerS: 2000000, backup.pieceBytes: 64000 } }
      limited: { label: 40 %, set: { backup.rateBytesPerS: 4000000, backup.pieceBytes: 64000 } }
      high: { label: 90 %, set: { backup.rateBytesPerS: 9000000, backup.pieceBytes: 64000 } }
  window:
    key: w
    label: window
    restarts: true
    initial: huge
    values:
      fitting: { label: 1 MB, set: { backup.windowBytes: 1000000 } }
      double: { label: 2 MB, set: { backup.windowBytes: 2000000 } }
      huge: { label: 4 MB }
      eight: { label: 8 MB, set: { backup.windowBytes: 8000000 } }
      whole: { label: 16 MB, set: { backup.windowBytes: 16000000 } }
  items:
    key: a
    label: page size
    restarts: true
    values:
      all: { label: "200" }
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
    label: send as
    restarts: true
    values:
      "off": { label: raw }
      "on": { label: gzip, set: { phone.gzip: true } }
keys:
  n: { do: add(backup files 1), label: send a file of 1 MB }
  r: { do: read(phone page), label: load }

predictions:
  - id: nearly-full
    ask: A backup shares a link with orders and with the leader's heartbeats. It is sent evenly, in small pieces, at 90 % of the link's bandwidth. What happens?
    run: { knobs: { speed: high }, do: put(backup night all)@500, untilMs: 2500 }
    options:
      - say: Orders take under 20 ms
        why: The link can send faster than the backup does.
        truth: measure term <= 1 and measure latency of customers max <= 20
      - say: Orders slow to 300 ms
        why: Long waits need a long queue, and none builds up.
        truth: measure term <= 1 and measure latency of customers max >= 21
      - say: The leader is voted out
        why: A heartbeat waits behind one small piece at most.
        truth: measure term >= 2

goals:
  - id: vote-out
    say: Get West voted out
    why: West was healthy, and no message was lost. But its heartbeats were stuck behind your files, so the others thought it was dead.
    knobs: { scene: files }
    when: n2 is leader or n3 is leader
    remarks:
      - when: ever (measure backlog of n1 >= 150) and not backup open
        text: That was close. The more files wait at once, the later a heartbeat is.
      - { when: backup ok and not backup open, text: "One file takes only 0.1 s, so no heartbeat was very late." }
    tips:
      - In a quarter of a second, the link sends only 2.5 MB.
      - A heartbeat has to wait for everything that was sent before it. So send several files at once.
      - Press n three times, and then space.
    solution: { knobs: { scene: files }, do: n@400 n@400 n@400, untilMs: 1500 }
    wrong:
      - knobs: { scene: files }
        do: n@400 n@700 n@1000 n@1300
        untilMs: 2000
        because: Each file had left before the next one came, so no queue built up.
  - id: right-window
    say: Back up quickly and safely
    why:
      text: Two pieces keep the link busy, because the link sends one piece while you wait for the reply to the other.
      truth: always
    you: backup
    knobs: { scene: by-hand }
    start: put(backup night all)@400
    picture: pieces
    knows: { pieces without a reply: "{unacked}" }
    choices: { send: send 0.5 MB, wait: wait for a reply }
    cases:
      - { say: the nightly backup, untilMs: 3700 }
    passed:
      - { text: Done in 1.7 s, truth: measure latency of backup >= 1650 and measure latency of backup <= 1749 }
    steps:
      - say: heartbeats wait at most 0.1 s
        when: not ever (measure backlog of n1 >= 125)
        harm:
          - { text: West is voted out, when: ever (n2 is leader or n3 is leader) }
          - { text: Heartbeats wait too long, truth: ever (measure backlog of n1 >= 149) }
        because:
          - when: ever (n2 is leader or n3 is leader)
            text: The heartbeats were stuck behind your pieces for so long that the others elected a new leader.
          - text: Your extra pieces only queued in front of the heartbeats. With a little other traffic, West could be voted out.
            truth: ever (measure backlog of n1 >= 149)
      - say: you finish within 2 s
        when: backup.put ok and measure latency of backup max <= 2000
        harm:
          - { text: Nothing is backed up, when: measure bytes of backup = 0 }
          - { text: It takes 3.2 s, truth: measure latency of backup >= 3150 and measure latency of backup <= 3249 }
        because:
          - { when: measure bytes of backup = 0, text: "You had sent nothing, so no reply could come." }
          - text: You sent nothing while you waited for each reply, so the link stood idle half the time.
            truth: not ever (measure backlog of n1 >= 75)
    tips:
      - If you send only one piece, the link has nothing to do while you wait for the reply.
      - Send a second piece, so that the link is never idle. But each further piece adds 0.05 s to the queue.
      - Send twice, and then wait.
    solution: choose(send) choose(send) choose(wait)
    wrong:
      - do: choose(send) choose(wait)
        because: The link stood idle while you waited for each reply, so the backup took 3.2 s.
        truth: measure latency of backup >= 3200 and measure latency of backup <= 3250
      - do: choose(send) choose(send) choose(send) choose(wait)
        because: A third piece only makes the queue longer, and the heartbeats later.
        truth: ever (measure backlog of n1 >= 149)
      - do: choose(send) choose(send) choose(send) choose(send) choose(wait)
        because: With 2 MB in the queue, West only just stays the leader.
        truth: ever (measure backlog of n1 >= 199)
  - id: faster-link
    say: Choose a window for this link
    why: At 50 MB a second, the link carries 4 MB in a round trip of 0.08 s. A smaller window wastes the link, and a larger one only lengthens the queue.
    needs: [window]
    tradeoff: true
    knobs: { scene: upgraded }
    steps:
      - say: you finish within 0.5 s
        when: backup.put ok and measure latency of backup max <= 500
        column: quick
      - say: heartbeats wait at most 0.1 s
        when: backup.put ok and not ever (measure backlog of n1 >= 105)
        column: safe
    lost:
      - when: backup.put ok and measure term >= 2
        because: Even this link needs 0.32 s for 16 MB, so West was voted out.
      - when: backup.put ok and ever (measure backlog of n1 >= 105)
        because: The link was already busy, so the extra data only waits in the queue.
      - when: backup.put ok and measure latency of backup max >= 501
        because: You have sent your whole window before the first reply comes, so the link stands idle.
    tips:
      - Work out how much the link can carry before the first reply comes.
      - The link carries 50 MB a second, and the reply takes 0.08 s.
      - Set "window" to 4 MB.
    solution: { knobs: { scene: upgraded, window: huge }, do: put(backup night all)@400, untilMs: 2000 }
    wrong:
      - knobs: { scene: upgraded, window: double }
        do: put(backup night all)@400
        untilMs: 2000
        because: You send 2 MB in 0.04 s, and then the link is idle until the first reply comes.
      - knobs: { scene: upgraded, window: eight }
        do: put(backup night all)@400
        untilMs: 2000
        because: The link was already busy, so the extra data only waits in the queue.
  - id: calm-night
    say: Set up a quick, safe backup
    why: Compression made the backup quick, and the rate limit kept the queue short. You needed both, because compressed data can still fill a link.
    needs: [pack, speed]
    tradeoff: true
    steps:
      - say: it takes at most 1.5 s
        when: measure latency of backup max <= 1500
        now: "{latency of backup max|ms}"
        column: takes
      - { say: West stays the leader, when: backup.put ok and n1 is leader and measure term <= 1 }
      - say: half the link stays free
        when: backup.put ok and (knob speed=low or knob speed=limited)
        now:
          - { text: 80 %, when: knob speed=low }
          - { text: 60 %, when: knob speed=limited }
          - { text: 10 %, when: knob speed=high }
          - { text: 0 % }
        column: link free
    lost:
      - when: backup.put ok and knob speed=high and knob pack=on
        because: That was quick, but using 90 % of the link leaves little room for other traffic.
      - when: measure term >= 2
        because: With no limit, the backup queues 4 MB ahead of the heartbeats.
      - { when: backup.put ok and knob pack=off, because: "16 MB take 1.6 s, even with the whole link." }
      - when: backup.put ok and knob speed=low
        because: 20 % of the link is 2 MB a second, so even 4 MB take 2 s.
    tips:
      - Even with the whole link, 16 MB take too long.
      - Compression shortens the transfer, and a rate limit keeps the queue short.
      - Set "rate limit" to 40 % and "backup" to "compressed".
    solution: { knobs: { scene: quiet, speed: limited, pack: "on" }, do: put(backup night all)@500, untilMs: 2500 }
    wrong:
      - knobs: { scene: quiet, pack: "on" }
        do: put(backup night all)@500
        untilMs: 2500
        because: The compressed backup ends sooner, but it still fills the queue.
  - id: in-a-second
    say: Fill the phone's screen in 1 s
    why: Compression removes repetition, but JPEG photos have hardly any. So you have to send fewer photos.
    needs: [items]
    tradeoff: true
    knobs: { scene: bus }
    steps:
      - say: 12 photos or more
        when: phone.read ok and knob fields=all and not knob items=ten
        now:
          - { text: "0", when: knob fields=two }
          - { text: "200", when: knob items=all }
          - { text: "30", when: knob items=thirty }
          - { text: "20", when: knob items=some }
          - { text: "10" }
        column: photos
      - say: it loads within 1 s
        when: measure latency of phone min <= 1000
        now: "{latency of phone min} ms"
        column: wait
    lost:
      - { when: phone.read ok and knob fields=two, because: "That was fast, but the projection left out the photos." }
      - { when: phone.read ok and knob items=ten, because: Ten products do not fill the screen. }
      - when: phone.read ok and knob gzip=on and knob items=all
        because: gzip shrinks the text, but not the photos.
      - when: phone.read ok and (knob items=all or knob items=thirty)
        because: The link carries only 25 products a second.
    tips:
      - Work out how many products fit through the link in one second.
      - The link carries 625 kB a second, which is 25 products. Choose a page size between 12 and 25.
      - Keep all fields, and set "page size" to 20.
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
      - because: gzip shrinks the text, but photos are compressed already.
        knobs: { scene: bus, gzip: "on" }
        do: r@500
        untilMs: 12000
results:
  - say: West stays leader
    is:
      - text: "yes"
        when: n1 is up and n1 is leader and measure term of n1 = 1 and not ever (n2 is leader or n3 is leader)
      - "no"
    outlivesCrash: true
    on: [two-in-the-morning, small-messages-wait-too, choose-a-window, how-large-a-window, a-rate-limit, a-calm-night]
  - say: Backup takes
    wait: backup
    on: [two-in-the-morning, small-messages-wait-too, choose-a-window, how-large-a-window, a-calm-night]
  - { say: Slowest order, wait: customers, on: [a-rate-limit] }
  - { say: The phone waits, wait: phone, on: [send-what-is-shown, photos-do-not-shrink] }
  - say: The shop sends
    is: "{bytes of shop|bytes}"
    outlivesCrash: true
    on: [send-what-is-shown, photos-do-not-shrink]

whatIf:
  small-messages-wait-too:
    - ask: What if the link is four times as fast?
      change: link(here>there bandwidth=40000000)@400
      why: The backup queues as much as before, but 4 MB now drain in 0.1 s. The heartbeats behind them arrive before anybody calls an election.
      truth: ever (measure backlog of n1 >= 99) and measure term = 1 and backup.put ok
  choose-a-window:
    - ask: What if the backup goes to another continent?
      change: backup|vault.latencyMs=150
      why: A reply now takes 0.35 s, and you send only 1 MB in that time. That is under 3 MB a second, on a link that could carry 10.
      truth: measure latency of backup >= 5600 and measure latency of backup <= 5700
  a-rate-limit:
    - ask: What if the limit is 110 % of the bandwidth?
      change: backup.rateBytesPerS=11000000
      why: The extra 10 % piles up, so orders wait longer and longer. West stays the leader because the queue grows gradually. Its heartbeats are late, but there is no long gap between them.
      truth: measure latency of customers max >= 90 and measure term = 1
  send-what-is-shown:
    - ask: What if you send all 200 from a nearby server?
      change: items=all phone|shop.latencyMs=1
      why: The shorter trip saves only 38 ms. All 5 MB still have to pass through the phone's own link, at 625 kB a second.
      truth: measure bytes of shop >= 5000000 and measure latency of phone >= 8000 and measure latency of phone <= 8010

claims:
  - id: voted-out
    say: With 3 MB at once West is voted out in every run, and all machines are up.
    run: { knobs: { scene: files }, do: n@400 n@400 n@400, untilMs: 1500 }
    seeds: 10
    expect: (n2 is leader or n3 is leader) and servers is up and measure lost = 0
  - id: fitting
    say: A window of 1 MB keeps the link busy, and delays a heartbeat by less than half of the election timeout.
    run: { knobs: { scene: by-hand, window: fitting }, do: put(backup night all)@400, untilMs: 2200 }
    seeds: 5
    expect: >-
      measure term = 1 and not ever (measure backlog of n1 >= 105)
      and measure latency of backup >= 1650 and measure latency of backup <= 1670
  - id: upgraded-fits
    say: On the faster link, a window of 4 MB keeps the link busy, and larger ones are no faster.
    run:
      {
        knobs: { scene: upgraded },
        over: { window: [huge, eight, whole] },
        do: put(backup night all)@400,
        untilMs: 2000,
      }
    expect: measure latency of backup >= 390 and measure latency of backup <= 395
  - id: upgraded-whole
    say: Even on the faster link, all 16 MB at once get West voted out.
    run: { knobs: { scene: upgraded, window: whole }, do: put(backup night all)@400, untilMs: 2000 }
    seeds: 5
    expect: measure term >= 2 and ever (measure backlog of n1 >= 319)
  - id: before
    say: Without a backup an order takes a few milliseconds.
    run: { untilMs: 2000 }
    measure: latency of customers max
    atMost: 10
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

handsOn:
  messages: { from backup: data, from phone: request }
  people:
    - on: [send-what-is-shown, photos-do-not-shrink]
      keys: [{ key: r, do: read(phone page), label: the phone loads the page }]
    - { on: [choose-a-window], keys: [] }
    - on: [small-messages-wait-too, how-large-a-window, a-rate-limit, busy-but-no-queue, a-calm-night]
      keys: [{ key: n, do: put(backup night all), label: start the backup }]
