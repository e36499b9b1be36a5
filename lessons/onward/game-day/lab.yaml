# The carts of the shop in which the incidents happen, with nothing hidden. The incidents themselves are in src/course/incidents.
nodes:
  ann: { role: client, at: web }
  web: { role: web }
  db1..db3: { role: db }
roles:
  client: { protocol: client, config: { stick: true, timeoutMs: 3000 } }
  web: { protocol: balancer, config: { backends: [db1, db2, db3], timeoutMs: 600 } }
  db: { protocol: quorum, config: { r: 1, w: 1, readRepair: "off", antiEntropyMs: 0 } }
network: { latencyMs: 10 }
untilMs: 4000
deadlineMs: 3000
map:
  - "                        db1"
  - "ann        web          db2"
  - "                        db3"
panels:
  alarm:
    kind: table
    title: who notices?
    columns: [the error alarm, Ann]
    cellWidth: 16
    rows:
      - label: ""
        cells:
          - [{ text: "[rings]", when: measure unserved of ann >= 1, tint: lit }, silent]
          - - { text: "[a stale cart]", when: see stale-read, tint: bad }
            - { text: "[a failure]", when: measure unserved of ann >= 1, tint: bad }
            - { text: all is well, when: ann ok, tint: ok }
            - { text: nothing yet, tint: old }
  drill:
    kind: table
    title: who notices?
    aside:
      - { text: opened 3 of 3, when: ann.read ok after write min 3 }
      - { text: opened 2 of 3, when: ann.read ok after write min 2 }
      - { text: opened 1 of 3, when: ann.read ok after write }
      - opened 0 of 3
    columns: [the alarm, Ann, longest wait]
    cellWidth: 12
    rows:
      - label: ""
        cells:
          - [{ text: "[rings]", when: measure unserved of ann >= 1, tint: lit }, silent]
          - - { text: "[a stale cart]", when: see stale-read, tint: bad }
            - { text: "[a failure]", when: measure unserved of ann >= 1, tint: bad }
            - { text: all is well, when: ann ok, tint: ok }
            - { text: nothing yet, tint: old }
          - - { text: "{latency of ann max|ms}, retry", when: knob silence=next and measure latency of ann max >= 600 }
            - "{latency of ann max|ms}"
            - ""
  evidence:
    kind: still
    title: three kinds of evidence, with examples
    lines:
      - "metrics: is something wrong, and since when?"
      - "  errors   ▁▁▁▁▁▁▁▁▁▅█████"
      - ""
      - "a trace: where did this request wait?"
      - "     0 ms  web  asks db2"
      - "    10 ms  db2  gets the request"
      - "   600 ms  web  gives up     ← the long gap"
      - ""
      - "logs: what did each machine warn about?"
      - "  web      gave up waiting for db2"
      - "  db2      (no warnings)"
    alt: Metrics show that errors have risen. A trace shows that a request waited for db2. The log of web says that it gave up, and db2 has logged no warnings.
  ends:
    kind: table
    title: one symptom, two causes
    columns: [the reply is lost, db1 was down]
    cellWidth: 13
    rows:
      - label: web → db1
        cells: [[{ text: arrives, when: db1 has cart=1 }, ""], { text: ✗ lost, tint: bad }]
      - label: the dbs
        cells:
          - [{ text: "[cart saved]", when: db1..db3 has cart=1, tint: cyan }, { text: nothing saved, tint: old }]
          - { text: nothing saved, tint: old }
      - label: web ← db1
        cells: [[{ text: ✗ lost, when: measure lost >= 1, tint: bad }, ""], { text: nothing sent, tint: old }]
      - label: web sees
        cells:
          - [{ text: "[no answer]", when: ann.write unknown, tint: plain }, waiting]
          - { text: "[no answer]", tint: plain }
    notes:
      - { text: "Only the dbs can tell the two apart.", when: ann.write unknown, tint: lit }
  method:
    kind: tree
    title: "an example: let the evidence decide"
    nodes:
      - { id: symptom, label: calls to a db time out }
      - { id: evidence, from: [symptom], label: Does that db still report metrics? }
      - { id: crash, from: [evidence], edge: "no", label: suspect a crash }
      - { id: link, from: [evidence], edge: "yes", label: check the link }
  stamps:
    kind: table
    title: the later timestamp wins
    aside: "db2 is 3 s behind"
    columns: [keeps, timestamp]
    cellWidth: 12
    rows:
      - label: "*"
        for: db1..db3
        cells:
          - [{ text: "[version {*.cart}]", tint: cyan }, { text: no cart yet, tint: old }]
          - ["{*.cart set}", ""]
      - label: dropped
        when: ann.write#2 ok and db1..db3 has cart=1
        cells: [{ text: "[version 2]", tint: magenta }, { text: 2.5 s earlier, tint: bad }]
    notes:
      - - { text: "Ann saved version 2 last, and got an OK.", when: ann.write#2 ok, tint: lit }
        - Ann saves 1 through db1, then 2 through db2.
  detour:
    kind: timeline
    title: Ann opens her cart, with db2 cut off
    fromMs: 480
    axisMs: 750
    windowMs: 780
    rows:
      - label: Ann
        thin: true
        bar: { text: waits, when: ann.read open, tint: plain }
        marks: [{ when: ann.read ok, text: "version {ann.answer}", sign: ok }]
      - label: db2
        marks: [{ when: delivered request from web to db2, text: "asked, but alone: 1 of 3" }]
      - label: db3
        marks: [{ when: delivered request from web to db3, text: "asked, with db1: 2 of 3" }]
    rules: [{ when: sent request from web to db3, text: web's timeout }]
    notes: [{ text: "The right cart, after {latency of ann max|ms}.", when: ann.read ok }]
cards:
  db: ["cart {cart}", "{cart set}"]
  web: ["{answered} ok"]
words: { nothing: nothing, no cart: "-", unanswered: gave up }
called: { web: web }
story:
  asks write: "{client} saves version {value}"
  asks read: "{client} opens her cart"
  answered read: "{client} reads {value} // {client} reads {value}, {times} times in a row"
  asks another: "No answer, so web asks {to}"
  refused: "{client} gets an error"
  stale-read: Ann's cart is stale
  refused-at-live-node: ""
  false-suspicion: ""
  diverged: ""
keys:
  w: { do: write(ann cart), label: save }
  r: { do: read(ann cart), label: open }
  k: { do: crash(db1), label: kill db1, tells: db1 crashes }
  p: { do: "cut(db2|db1,db3)", label: cut off db2, tells: db2 is cut off from db1 and db3 }
  o: { do: cut(db1>web), label: cut the way back, tells: The way from db1 to web is cut }
  c: { do: clock(db2 stepMs=-3000), label: set db2's clock back, tells: db2's clock falls 3 s behind }
knobs:
  silence:
    key: a
    label: on timeout
    restarts: true
    values:
      quit: { label: give up }
      next: { label: ask next, set: { web.retries: 1 } }
  copies:
    key: m
    label: wait for
    restarts: true
    values:
      one: { label: 1 db }
      two: { label: 2 dbs, set: { db.r: 2, db.w: 2 } }
      three: { label: 3 dbs, set: { db.r: 3, db.w: 3 } }

predictions:
  - id: timed-out
    ask: db1 hears web, but web does not hear db1. Ann saves her cart through db1 and gets no answer. Which dbs have her new cart?
    run: { do: o@0 write(ann cart 1)@100, untilMs: 3200 }
    options:
      - say: None of them
        why: The request reached db1. Only the answer was lost.
        truth: measure applied = 0
        misconceptions: [no-answer-means-not-done]
      - say: Only db1
        why: db1 still reaches the other dbs, so it passes the write on.
        truth: measure applied = 1
      - say: All three
        why: db1 saved the cart and passed it on. Only its answer to web was lost.
        truth: db1..db3 has cart=1 and ann.write unknown
  - id: all-copies
    ask: Every request waits for all three dbs. The latest timestamp wins, and db2's clock is 3 s behind. Ann saves version 1 through db1, then version 2 through db2. What does she see next?
    run: { knobs: { copies: three }, do: c@0 write(ann cart 1)@100 write(ann cart 2)@600 r@1100, untilMs: 1400 }
    options:
      - say: Version 1
        why: Version 2 has the earlier timestamp, so every db keeps version 1.
        truth: ann.read ok =1 and ann.write#2 ok
      - say: Version 2
        why: All three dbs got version 2, but its timestamp made it look older.
        truth: ann.read ok =2
        misconceptions: [newest-is-last]
      - say: An error
        why: Every db answers, and none of them knows that a clock is wrong.
        truth: not ann.read ok

goals:
  - id: silent
    say: Fail without an error
    why: A db that had missed the write answered as if all were well. An alarm that counts errors cannot see a wrong answer.
    steps:
      - { say: Ann sees a stale cart, when: see stale-read }
      - { say: no request fails, when: ann ok and measure unserved of ann = 0 }
    lost:
      - { when: measure unserved of ann >= 1, because: "A request failed, so the alarm rang." }
    tips:
      - A dead db makes requests fail. You need one that answers, but has missed a write.
      - web asks db1 first and db2 next. Keep the write away from db2.
      - Press p, w and space. When Ann has her OK, press r and space.
    solution: p@0 w@0 r@600
    wrong:
      - { do: k@0 w@100 r@600, because: "A dead db does not answer, so a request fails." }
  - id: sleep
    say: Survive the partition
    needs: [copies, silence]
    tradeoff: true
    why: db2 could not answer alone, the other two did not need it, and web tried another db when db2 stayed silent.
    steps:
      - { say: db2 is cut off, when: did cut }
      - { say: then Ann saves her cart, when: ann.write ok after cut }
      - { say: then she opens it 3 times, when: ann.read ok after write min 3 }
      - say: no error or stale cart
        when: ann ok and measure unserved of ann = 0 and not see stale-read and not ann.read ok =null after write
    lost:
      - when: ann.read ok =null after write
        because: Ann got an empty cart from a db that had not heard of her save.
    tips:
      - db2 must not answer alone, and the other two must not need db2.
      - If requests need a majority, db2 stays silent. What should web do then?
      - Set m to "2 dbs" and a to "ask next". Press p, w and space. Then press r three times, and space.
    solution: { knobs: { copies: two, silence: next }, do: p@0 w@0 r@500 r@500 r@500 }
    wrong:
      - knobs: { silence: next }
        do: p@0 w@100 r@500 r@1500 r@2500
        because: db2 answers from its stale data, so web has no reason to ask another db.
      - knobs: { copies: two }
        do: p@0 w@100 r@500 r@1500 r@2500
        because: db2 finds no majority, and web gives up without asking another db.
      - knobs: { copies: three, silence: next }
        do: p@0 w@100 r@500 r@1500 r@2500
        because: Now every request needs db2, so the partition stops all three dbs.

claims:
  - id: good-day
    say: Without a fault Ann sees what she has saved.
    run: { do: w@100 r@600 }
    expect: ann.read ok =1
  - id: crash-saves-nothing
    say: A crash before the request looks the same to Ann as a lost answer, but nothing is saved.
    run: { do: k@0 w@100 }
    expect: ann.write unknown and measure applied = 0
  - id: no-quorum-helps
    say: The wrong clock loses the write however many dbs it waits for.
    run: { do: c@0 w@100 w@600 r@1100, over: { copies: [one, two, three] } }
    expect: ann.read ok =1 and measure unserved of ann = 0
