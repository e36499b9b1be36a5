# Tills send their sales to the office, and a monitor watches the office. A machine that is up leaves out part of its work.
about: Tills, an office and a monitor. A machine that is up leaves out part of its work, and every way to notice it is a switch.
nodes:
  till: { role: sender, at: office }
  tills: { role: sender, at: office }
  office: { role: archive }
  monitor: { role: monitor }
roles:
  sender: { protocol: log-shipping, kind: client, config: { to: office } }
  archive: { protocol: log-shipping, config: { reportTo: monitor } }
  monitor: { protocol: log-shipping }
network:
  latencyMs: { normal: { mean: 30, sd: 3 } }
  minMs: 15
  links: { "till,tills|office": { latencyMs: { normal: { mean: 30, sd: 3 } } } }
model: counter
initial: 0
untilMs: 7000
deadlineMs: 5000
settlingMs: 600
paceMsPerS: 700
openAtMs: 200 # the first heartbeats have come
workloads:
  sales: { clients: [tills], ratePerS: 12, every: even, mix: { add: 1 }, keys: [log], startMs: 300, count: 40 }
charts:
  - title: sales
    bars:
      - { say: sent, measure: operations of tills }
      - { say: in the office, measure: fact kept of office }
map:
  - "till tills        office "
  - "                  monitor"
cards:
  sender: ["sent {sent}"]
  archive: ["has {kept}", "{missing} missing"]
  monitor: ["office {office}"]
cardSets:
  log:
    sender: ["{unconfirmed} queued"]
    archive: ["log: {ends}"]
words: { nothing: "?", silent: "??", no missing: "" }
called: { till: the till, tills: the tills, office: the office }
story:
  asks: "A sale leaves {client}"
  answered: ""
  applied: The office books a sale
  resends: "No ack, so {node} {retries|retry}"
  lost request: "The message to {to} is lost"
  misses: The office notices that a sale is missing
  checksum does not fit: The office drops a damaged sale
  suspect: The monitor reports the office as down
  acked-write-lost: One sale is missing
  duplicate-applied: One sale is there twice
  out-of-order: ""
knobs:
  stage:
    values:
      hand: { label: one till, without: [tills] }
      stream: { label: all tills, without: [till] }
  numbers:
    values:
      "off": { label: nobody looks at the numbers }
      watch: { label: the office looks for gaps, set: { archive.sequence: watch } }
  checksums:
    values:
      "off": { label: none }
      "on": { label: the office checks each sale, set: { archive.checksums: true } }
  counts:
    key: i
    label: till reports its count
    values:
      "off": { label: "no" }
      "on": { label: "yes", set: { sender.reportTo: monitor } }
  acks:
    key: g
    label: acks
    restarts: true
    values:
      "off": { label: "no" }
      "on": { label: "yes", set: { archive.acknowledge: true, sender.confirm: acknowledged } }
  again:
    key: m
    label: retries
    restarts: true
    values:
      "off": { label: "no" }
      "on": { label: "yes", set: { sender.retransmitMs: 200 } }
  memory:
    key: e
    label: duplicates
    restarts: true
    values:
      "off": { label: kept }
      "on": { label: dropped, set: { archive.deduplicate: true } }
keys:
  w: { do: add(till log 1), label: send a sale }
  d:
    {
      do: drop(replicate from till)@when(sent replicate from till),
      label: lose the next sale,
      tells: The next sale will be lost,
    }
  a:
    do: drop(acknowledge to till)@when(sent acknowledge to till)
    label: lose the next ack
    tells: The next ack will be lost
  z:
    do: omit(office receive) omit(office receive 0)@700
    label: deaf for 0.7 s
    tells: The office drops everything for 0.7 s
  x: { do: omit(office receive 0.3), label: lose 30 %, tells: The office loses 30 % of what arrives }
  o:
    {
      do: omit(office receive 0.3) omit(office send 0.3),
      label: lose 30 %,
      tells: The office loses 30 % of its messages,
    }
predictions:
  - id: dashboard
    ask: The office is busy and loses 30 % of what it receives. The tills send 40 sales. What do you see in the end?
    run: { knobs: { stage: stream }, do: x@250, untilMs: 4200 }
    options:
      - id: the-monitor-says-down
        say: '"Down", and sales missing'
        why: The office still sends its heartbeats, and that is all the monitor looks at.
        truth: monitor shows office=silent
        misconceptions: [running-machines-lose-nothing]
      - id: the-monitor-says-up-and-all-sales-are-there
        say: '"Up", and all 40 sales'
        why: Somebody would have to send the lost sales again, and nobody knows that they are lost.
        truth: monitor shows office=up and measure fact kept of office >= 40
        misconceptions: [checksums-find-what-is-missing]
      - id: the-monitor-says-up-and-sales-are-missing
        say: '"Up", and sales missing'
        why: The office runs and sends its heartbeats. Nobody counts the sales.
        truth: monitor shows office=up and measure fact kept of office <= 36
  - id: last-record
    ask: Now each sale has a sequence number, and the office looks for gaps. A till sends five sales, and the fifth is lost. Then the shop closes. What happens at the office?
    run: { knobs: { numbers: watch }, do: w@300 w@400 w@500 w@600 d@690 w@700, untilMs: 2000 }
    options:
      - id: sale-5
        say: It reports sale 5 missing
        why: The office has sales 1 to 4. It has never heard of a fifth.
        truth: office shows missing=1
      - id: nothing
        say: It notices nothing
        why: It has sales 1 to 4, and there is no gap between them.
        truth: office shows missing=0 and office shows kept=4
      - id: nothing-the-till-sends-it-again
        say: It gets sale 5 late
        why: To the till, sale 5 is done. It does not send it again.
        truth: office shows missing=0 and office shows kept=5
        misconceptions: [checksums-find-what-is-missing]
  - id: flip-or-drop
    ask: Sales have a checksum now, but no sequence number. Of five sales the second is lost, and the fourth arrives damaged. What does the office notice?
    run:
      {
        knobs: { checksums: "on" },
        do: w@300 d@390 w@400 w@500 garble(replicate from till)@when(sent replicate till#4) w@600 w@700,
        untilMs: 1300,
      }
    options:
      - say: Both
        why: The second sale never came, so there was nothing to check.
        truth: office shows damaged=2
        misconceptions: [checksums-find-what-is-missing]
      - say: Only the damaged one
        why: A checksum can only be checked on something that arrives.
        truth: office shows damaged=1 and office shows kept=3
      - say: Only the lost one
        why: It is the other way round. The damaged sale came, and its checksum was wrong.
        truth: office shows damaged=0 and office shows kept=4
  - id: deaf
    ask: A till resends a sale every 0.2 s until it gets an ack. The office drops all it receives for 0.7 s, and does not check for duplicates. How often is the sale booked?
    run: { knobs: { acks: "on", again: "on" }, do: z@250 w@300, untilMs: 1600 }
    options:
      - say: Never
        why: The till keeps the sale until it has an ack, so it outlasts the failure.
        truth: office shows kept=0
      - say: Exactly once
        why: Only the last attempt got through, and its ack ended the retries.
        truth: office shows kept=1
      - say: Five times
        why: The till sent it five times, but the office dropped the first four.
        truth: office shows kept=5

goals:
  - id: tail
    say: Detect a lost last sale
    steps:
      - { say: a sale was lost, when: did drop }
      - { say: the till reports its count, when: knob counts=on }
      - { say: the office notices, when: measure fact missing of office >= 1 }
    tips:
      - The office must hear how many sales there should be.
      - Let the till report how many sales it has sent.
      - Press i, d, w and space.
    solution: { knobs: { numbers: watch, counts: "on" }, do: d@300 w@400 }
    wrong:
      - { knobs: { numbers: watch }, do: d@300 w@400, because: "No later number comes, so there is no gap." }
      - { knobs: { numbers: watch, counts: "on" }, do: w@400, because: "Nothing was lost." }
  - id: exactly
    say: 40 sales, each of them once
    knobs: { stage: stream }
    steps:
      - { say: the office has 40, when: measure fact kept of office = 40, now: "so far: {fact kept of office}" }
      - { say: none is there twice, when: not see duplicate-applied }
      - { say: no retry is pending, when: measure fact unconfirmed of tills = 0 }
    lost:
      - when: knob acks=off and knob again=on and measure fact kept of office >= 40
        because: Without acks the tills never learn what has arrived, so they retry for ever.
      - when: knob again=off and measure operations of tills >= 40
        because: Nobody sends the lost sales again.
    tips:
      - Compare the two bars. Are sales missing, or does the office have too many?
      - A sale without an ack has to be sent again. If only the ack was lost, the sale comes twice.
      - Press g, m, e and space. Then wait for the last sale.
    solution: { knobs: { stage: stream, acks: "on", again: "on", memory: "on" }, do: o@250 }
    wrong:
      - {
          knobs: { stage: stream, acks: "on", memory: "on" },
          do: o@250,
          because: "The tills know what is in doubt, but they do not send it again.",
        }
      - {
          knobs: { stage: stream, acks: "on", again: "on" },
          do: o@250,
          because: "After a lost ack the sale is there twice.",
        }
      - { knobs: { stage: stream }, do: o@250, because: "Nobody notices anything." }
  - id: twice
    say: Book one sale twice
    steps:
      - { say: the log has a duplicate, when: see duplicate-applied }
    tips:
      - When does the till retry a sale that the office already has?
      - To the till, a lost ack looks just like a lost sale.
      - Press a, w and space.
    solution: { knobs: { acks: "on", again: "on" }, do: a@300 w@400 }
    wrong:
      - {
          knobs: { acks: "on", again: "on" },
          do: d@300 w@400,
          because: "The first attempt never arrived, so the retry is no duplicate.",
        }

claims:
  - id: silent-loss
    say: The office loses 30 % of what it receives, is shown as up all the time, and every sale is called done.
    run: { knobs: { stage: stream }, do: x@250, untilMs: 4500 }
    seeds: 20
    expect: monitor shows office=up and not see false-suspicion and measure ok of tills = 40
    measure: fact kept of office
    atLeast: 25
    atMost: 31
  - id: send-side
    say: The harm is the same when the tills are the ones that leave sales out.
    run: { knobs: { stage: stream }, do: omit(tills send 0.3)@250, untilMs: 4500 }
    seeds: 10
    expect: monitor shows office=up and measure ok of tills = 40
    measure: fact kept of office
    atLeast: 25
    atMost: 31
  - id: flip
    say: A checksum notices the damaged sale and not the lost one.
    run:
      {
        knobs: { checksums: "on" },
        do: w@300 d@390 w@400 w@500 garble(replicate from till)@when(sent replicate till#4) w@600 w@700,
        untilMs: 1300,
      }
    seeds: 20
    expect: office shows damaged=1 and office shows kept=3
  - id: gap
    say: Numbers find what is missing before the last sale that came.
    run: { knobs: { numbers: watch }, do: w@300 d@390 w@400 w@500, untilMs: 1000 }
    seeds: 20
    expect: office shows missing=1
  - id: tail
    say: What is missing at the end is not found ...
    run: { knobs: { numbers: watch }, do: w@300 w@400 d@490 w@500, untilMs: 2000 }
    seeds: 20
    expect: office shows missing=0 and office shows kept=2
  - id: tail-counted
    say: ... until the till says how many it has sent.
    run: { knobs: { numbers: watch, counts: "on" }, do: w@300 w@400 d@490 w@500, untilMs: 2000 }
    seeds: 20
    expect: office shows missing=1
  - id: copies
    say: Sending again without a memory puts more sales into the office than there were.
    run: { knobs: { stage: stream, acks: "on", again: "on" }, do: o@250 }
    seeds: 10
    measure: fact kept of office
    atLeast: 45
  - id: exactly
    say: Confirmed, sent again and kept once, 40 sales are 40 sales.
    run: { knobs: { stage: stream, acks: "on", again: "on", memory: "on" }, do: o@250 }
    seeds: 10
    expect: measure fact kept of office = 40 and measure ok of tills = 40
