# Five nodes keep the bookings of a hotel with one free room. The same partition, two ways to deal with it.
nodes:
  n1: { role: store, config: { electionTimeoutMs: [150, 150] } } # the least patient, so the first to lead
  n2..n5: { role: store }
  alice: { role: guest, at: n1 }
  bob: { role: guest, at: n4 }
roles:
  # Each guest stands at one desk and asks nobody else.
  guest: { protocol: client, kind: client, config: { stick: true, timeoutMs: 2000, idempotencyKeys: true } }
  store: { protocol: raft, config: { electionTimeoutMs: [200, 400], heartbeatMs: 60, forward: true } }
network:
  latencyMs: { uniform: { min: 15, max: 30 } }
  fifo: true
untilMs: 7000
deadlineMs: 2000
settlingMs: 300
openAtMs: 400 # n1 leads
map:
  - "alice n1     n3          "
  - "      n2           n4 bob"
  - "                   n5    "
titles: [Alice's desk, Bob's desk]
cards:
  store: ["{room}", "{role}"]
words:
  {
    nothing: free,
    leader: leads,
    follower: follows,
    candidate: wants to lead,
    replica: "",
    answered: booked ✓,
    unanswered: no answer,
    Alice+Bob: both,
    Bob+Alice: both,
  }
colours: { Alice: cyan, Bob: magenta }
panels:
  hotel:
    kind: cluster
    title: who has the room?
    aside: "{knob policy}"
    nodes: n1..n5
    lines:
      - - { text: dead, when: "* is down", tint: bad }
        - "{*.room?}?"
        - "{*.room}"
        - { text: "vote?", when: "* is candidate", tint: lit }
        - { text: free, tint: old }
    overwritten: room
    quorum:
      - { text: connected, when: calm }
      # Any earlier, it would give the first prediction away.
      - { text: a majority, when: alice invoked or did crash or see two-leaders }
    above:
      n1:
        - Alice
        - - { text: "OK, lost", latest: see acked-write-lost by alice, tint: bad }
          - { text: replaced, when: measure term >= 1 and alice.write ok and servers has room=Bob, tint: lit }
          - { text: ✓ booked, when: alice.write ok, tint: ok }
          - { text: waits, when: alice.write open }
          - { text: gave up, when: alice.write unknown, tint: bad }
      n4:
        - Bob
        - - { text: "OK, lost", latest: see acked-write-lost by bob, tint: bad }
          - { text: replaced, when: measure term >= 1 and bob.write ok and servers has room=Alice, tint: lit }
          - { text: ✓ booked, when: bob.write ok, tint: ok }
          - { text: waits, when: bob.write open }
          - { text: gave up, when: bob.write unknown, tint: bad }
    notes:
      - - { text: Both bookings are kept., when: servers has room=Alice and servers has room=Bob }
        - text: "Bookings are plain writes: the last wins."
          when: knob policy=CP and alice.write ok and bob.write ok
        - text: Alice's confirmed booking is gone.
          when: alice.write ok and servers has room=Bob and not n1 has room=Alice
          tint: bad
        - { text: "One room, two confirmations.", when: alice.write ok and bob.write ok, tint: bad }
        - { text: Bob's committed booking has replaced Alice's., when: alice.write invoked and n1 has room=Bob }
        - {
            text: 'A node shows "?" until it hears of a commit.',
            when: 'n1 shows "room?"=Alice or n2 shows "room?"=Alice',
          }
        - { text: The majority has elected a new leader., when: see two-leaders and not did crash, tint: lit }
  conditional:
    kind: cluster
    title: book it, if it is still free
    aside: "{knob policy}"
    nodes: n1..n5
    lines:
      - ["{*.room}", { text: free, tint: old }]
    quorum: a majority
    above:
      n1:
        - Alice
        - - text: ✓ booked
            when: alice.cas ok and (n1 has room=Alice or n2 has room=Alice or n3 has room=Alice or n4 has room=Alice)
            tint: ok
          - text: refused
            when: alice.cas ok and (n1 has room=Bob or n2 has room=Bob or n3 has room=Bob or n4 has room=Bob)
            tint: lit
          - { text: waits, when: alice.cas open }
          - { text: gave up, latest: alice.cas unknown, tint: bad }
      n4:
        - Bob
        - - text: ✓ booked
            when: bob.cas ok and (n1 has room=Bob or n2 has room=Bob or n3 has room=Bob or n4 has room=Bob)
            tint: ok
          - text: refused
            when: bob.cas ok and (n1 has room=Alice or n2 has room=Alice or n3 has room=Alice or n4 has room=Alice)
            tint: lit
          - { text: waits, when: bob.cas open }
          - { text: gave up, latest: bob.cas unknown, tint: bad }
    notes:
      - { text: "Bob came second, and found the room taken.", when: bob.cas ok and n1 has room=Alice }
  costs:
    kind: table
    title: which costs less?
    columns: ["refuse (CP)", "accept (AP)"]
    cellWidth: 14
    rows:
      - label: a room
        cells: ["a guest\ngoes elsewhere", { text: "[an apology\nand a voucher]", tint: ok }]
      - label: a cart
        cells: ["the sale\nis lost", { text: "[two carts\nto merge]", tint: ok }]
      - label: a payout
        cells: [{ text: "[the money\ncomes later]", tint: ok }, "it is paid\nout twice"]
    notes: [{ text: The marked cost is usually the smaller one., tint: old }]
story:
  asks write: "{client} asks {at} for the room"
  answered write: "{client} gets a confirmation"
  asks cas: "{client} asks for the room, if it is free"
  answered cas: "{client} has the room"
  converged: The replicas agree again
  diverged: ""
  false-suspicion: ""
  two-leaders: "{node} does not know that {others} leads"
  acked-write-lost: "{by}'s confirmed booking is gone"
keys:
  w: { do: write(alice room Alice), label: Alice books }
  b: { do: write(bob room Bob), label: Bob books }
  p: { do: "cut(n1,n2|n3,n4,n5)", label: partition, tells: The network is partitioned }
  h: { do: heal, label: heal, tells: The partition heals }
  k: { do: crash(n1), label: kill n1, tells: n1 dies }
  j: { do: crash(n3), label: kill n3, tells: n3 dies }
  a:
    do: write(alice room Alice)@1000 write(bob room Bob)@1020
    label: both book
    tells: Both guests will book in a second
  d:
    do: >-
      cut(n1|n2..n5)@when(knob split=one)
      cut(n1,n2|n3..n5)@when(knob split=two)
      cut(n1..n3|n4,n5)@when(knob split=three)
      cut(n1..n4|n5)@when(knob split=four)
      cut(n1,n2|n3|n4,n5)@when(knob split=twice)
    label: divide the nodes
    tells: The network is partitioned
knobs:
  split:
    key: s
    label: split
    restarts: true
    values:
      one: { label: 1+4 }
      two: { label: 2+3 }
      three: { label: 3+2 }
      four: { label: 4+1 }
      twice: { label: 2+1+2 }
  policy:
    key: m
    label: mode
    values:
      CP: { label: CP }
      AP:
        label: AP
        roles:
          store:
            protocol: quorum
            config: { n: 5, r: 1, w: 1, conflict: lww, antiEntropyMs: 500, requestTimeoutMs: 2000 }
  conflict:
    key: c
    label: conflict
    restarts: true
    values:
      newest: { label: last write, set: { store.conflict: lww } }
      siblings: { label: siblings, set: { store.conflict: siblings } }

predictions:
  - id: who-gets-it
    exact: true
    ask: A booking needs three of five nodes. A partition separates n1 and n2 from the rest. Alice and Bob both ask for the room. Who gets a confirmation?
    run: { do: "p@500 w@1000 b@1020", untilMs: 3200 }
    options:
      - id: both-each-side-serves-its-own-guest
        say: Both of them
        why: A booking counts only when three of the five nodes have it, and Alice's side has two.
        truth: alice.write ok and bob.write ok
      - id: neither-a-store-that-must-agree-has-to-stop
        say: Neither of them
        why: Three of the five nodes can still agree. They are on Bob's side.
        truth: not alice.write ok and not bob.write ok
      - id: only-alice-the-leader-is-on-her-side
        say: Only Alice
        why: Two nodes cannot confirm a booking, because the database needs three of five. Having the leader does not help.
        truth: alice.write ok and not bob.write ok
      - id: only-bob-three-machines-are-on-his-side
        say: Only Bob
        why: Three nodes are enough to elect a leader and to confirm a booking.
        truth: bob.write ok and alice.write unknown
  - id: who-has-it
    exact: true
    ask: Every node confirms at once. A booking simply sets the room's guest, and replicas compare later. In a partition Alice books, then Bob. Who has the room after it heals?
    run:
      knobs: { policy: AP }
      do: "p@500 w@1000 b@1020 h@2000"
      untilMs: 4000
    options:
      - id: alice-on-two-machines-bob-on-three
        say: Each side keeps its own
        why: That is how it was during the partition. Afterwards the nodes compare their bookings until all have the same.
        truth: n1,n2 has room=Alice and n3,n4,n5 has room=Bob
      - id: alice-she-was-first
        say: Alice, on all five
        why: This database keeps the newer booking, and Bob's is 20 ms newer.
        truth: servers has room=Alice and not n3 has room=Bob
      - id: bob-his-booking-is-newer
        say: Bob, on all five
        why: The nodes found two bookings for one room and kept the newer one.
        truth: servers has room=Bob and not n1 has room=Alice and see acked-write-lost by alice
      - id: both-marked-as-a-conflict
        say: Both, as a conflict
        why: Some databases do that. This one keeps the newer booking and drops the other.
        truth: servers has room=Alice and servers has room=Bob
  - id: two-dead
    ask: Five nodes decide by majority. The leader n1 and its follower n2 both die. Soon afterwards Bob books at n4. What happens?
    run: { do: "crash(n1,n2)@500 b@1800", untilMs: 3900 }
    options:
      - say: He gets a confirmation
        why: The other three are a majority. They elect a leader and carry on.
        truth: bob.write ok
      - say: He gets an error
        why: Three nodes are enough to confirm, so there is no reason to refuse.
        truth: bob.write fail
      - say: He gets no answer
        why: Nobody waits for the dead leader. The others elect a new one.
        truth: bob.write unknown

goals:
  - id: keep-both
    say: Two confirmations, no lost booking
    needs: [policy, conflict]
    why: AP served both guests, and siblings kept both bookings. There is still only one room, so a person has to sort that out.
    lost:
      - {
          when: knob policy=CP and did heal,
          because: "In CP, Alice's side has two of five nodes, so it confirms nothing during the partition.",
        }
    steps:
      - { say: both have a confirmation, when: alice.write ok and bob.write ok, column: both served }
      - { say: the partition has healed, when: did cut and calm }
      - {
          say: all nodes have both,
          when: servers has room=Alice and servers has room=Bob and see converged,
          column: both kept,
        }
    tips:
      - Can the side of two confirm anything? And what happens when the two bookings meet?
      - Both sides must confirm on their own, and the merge must keep both values.
      - Choose AP and siblings.
    solution: { knobs: { policy: AP, conflict: siblings }, do: p@500 w@1000 b@1020 h@2000 }
    wrong:
      - {
          knobs: { policy: AP },
          do: p@500 w@1000 b@1020 h@2500,
          because: "The newer booking won, and the other one is gone.",
        }
      - {
          knobs: { policy: CP, conflict: siblings },
          do: p@500 w@1000 b@1020 h@2500,
          because: "As long as three of five must agree, Alice gets no confirmation.",
        }
  - id: standstill
    say: Stop the whole hotel
    tradeoff: true
    why: No three running nodes reach each other, and a dead node still counts towards the five.
    steps:
      - say: neither guest is served
        when: alice.write unknown and bob.write unknown and not alice,bob.write ok
      - { say: at most one node is dead, when: "not ever (did crash and n1,n3 is down)" }
    lost:
      - when: alice.write ok or bob.write ok
        because: When the guests booked, a majority of the nodes could still reach each other.
      - when: did crash and n1,n3 is down
        because: That is two crashes, and you may use only one.
      - when: did crash and n1 is down
        because: That was your one crash, and n3, n4 and n5 are a majority even in the partition.
    tips:
      - What does the database need in order to confirm anything?
      - Make sure that no three running nodes can reach each other.
      - Press p, j and a.
    solution: p@500 j@500 a@500
    wrong:
      - { do: p@500 k@500 a@500, because: "n1 was already on the minority side. The other three carry on." }
  - id: hers-alone
    say: Give only Alice the room
    tradeoff: true
    needs: [policy, split]
    why: CP serves whoever is with the majority, and now that is Alice. The price is that Bob gets no answer.
    steps:
      - say: Alice gets a confirmation
        when: alice.write ok
        column: Alice booked
      - say: nobody is owed an apology
        when: alice.write unknown or bob.write unknown
        column: no apology
    tips:
      - Which mode ever leaves a guest without a confirmation, and which guest is it?
      - In CP, Alice needs a majority on her side, and Bob must be on the other.
      - Choose CP and 3+2.
    solution: { knobs: { policy: CP, split: three }, do: d@500 w@1000 b@1020, untilMs: 3300 }
    wrong:
      - knobs: { policy: AP, split: one }
        do: d@500 w@1000 b@1020
        because: In AP, even a single node confirms a booking.
      - knobs: { policy: AP, split: two }
        do: d@500 w@1000 b@1020
        because: Each side confirms without asking the other.
      - knobs: { policy: AP, split: three }
        do: d@500 w@1000 b@1020
        because: AP counts no votes, so the smaller side confirms too.
      - knobs: { policy: AP, split: four }
        do: d@500 w@1000 b@1020
        because: Each desk confirms at once, and the last write wins.
      - knobs: { policy: AP, split: twice }
        do: d@500 w@1000 b@1020
        because: AP needs no majority, so both desks stay open.
      - knobs: { policy: CP, split: one }
        do: d@500 w@1000 b@1020
        because: The majority is on Bob's side.
      - knobs: { policy: CP, split: two }
        do: d@500 w@1000 b@1020
        because: The majority is on Bob's side.
      - knobs: { policy: CP, split: four }
        do: d@500 w@1000 b@1020
        because: Both reach the majority, which only puts bookings in order. Nobody checks that the room is still free.
      - knobs: { policy: CP, split: twice }
        do: d@500 w@1000 b@1020
        because: No side has a majority, so both desks are closed.

results:
  - say: Confirmed to
    on: [one-room-left, who-gets-the-room, how-much-can-it-take, the-other-way, move-the-partition, lose-nothing]
    who: "*.write ok"
    of: alice,bob
    is:
      - { text: "both; Bob's overwrites Alice's", when: alice ok and bob ok and leader has room=Bob }
      - { text: "both; Alice's overwrites Bob's", when: alice ok and bob ok and leader has room=Alice }
      - { text: both, when: alice ok and bob ok }
  - { say: Alice gets, answer: alice, on: [only-if-it-is-still-free] }
  - { say: Bob gets, answer: bob, on: [only-if-it-is-still-free] }
  - { say: Nodes say, stored: room, of: servers, on: [the-other-way, only-if-it-is-still-free, lose-nothing] }

whatIf:
  who-gets-the-room:
    - ask: What if there is no partition?
      change: without(p@500)
      why: Both bookings reach a majority, one after the other. CP makes the nodes agree on their order, but nothing here checks whether the room is still free.
      truth: alice ok and bob ok and servers has room=Bob and linearizable holds
    - ask: What if it heals while Alice is still waiting?
      change: heal@1500
      why: n1 hears of the newer leader, steps down and copies that leader's log. That log lacks Alice's unconfirmed booking, so it is dropped, and she would have to ask again.
      truth: ever (n1 shows "room?"=Alice) and n1 is follower and servers has room=Bob and not ever (n1 has room=Alice) and not alice ok
    - ask: What if Bob's side waits 5 s before an election?
      change: n3,n4,n5.electionTimeoutMs=5000
      why: n4 still takes n1 for the leader, so it sends Bob's booking there, and the partition stops it. Even the majority side can confirm nothing until it has elected its own leader.
      truth: ever (lost request from n4 to n1) and ever (bob unknown and n3,n4,n5 is follower and measure term = 1) and not alice ok
  the-other-way:
    - ask: What if n1's clock is a second ahead?
      change: clock(n1 stepMs=1000)@450
      why: '"Last" means the highest timestamp, and each node uses its own clock. Alice books first, but n1 gives her booking the later time, so it replaces Bob''s.'
      truth: alice ok and bob ok and servers has room=Alice and see acked-write-lost by bob

claims:
  - id: only-if-free
    say: When both guests reach the majority, a compare-and-set keeps the first booking.
    run:
      knobs: { split: four }
      do: 'd@500 cas(alice room {"from":null,"to":"Alice"})@520 cas(bob room {"from":null,"to":"Bob"})@540'
      untilMs: 1000
    seeds: 10
    expect: alice.cas ok and bob.cas ok and n1..n4 has room=Alice
  - id: majority-goes-on
    say: The side of three serves Bob while Alice is left with a ?, in every seed.
    run: { do: "p@500 w@1000 b@1020", untilMs: 3300 }
    seeds: 100
    expect: bob.write ok and alice.write unknown and see refused-at-live-node by alice
  - id: small-side-never
    say: While the network is partitioned the side of two never gives an OK.
    run: { do: "p@500 w@1000 w@1500 w@2000", untilMs: 4500 }
    seeds: 100
    expect: alice.write ok
    in: never
  - id: old-leader-cannot-read
    say: The old leader answers no read during the partition.
    run: { do: "p@500 b@1020 read(alice room)@1300", untilMs: 3500 }
    seeds: 10
    expect: alice.read unknown
  - id: before-the-election
    say: A request right after the partition goes to a leader that cannot be reached, and ends in a ?.
    run: { do: "p@500 b@520", untilMs: 3000 }
    seeds: 50
    expect: bob.write unknown
  - id: no-majority
    say: Cut in three, nobody has a majority and neither side serves.
    run: { do: "cut(n1,n2|n3|n4,n5)@500 w@1000 b@1020", untilMs: 3300 }
    seeds: 100
    expect: alice.write unknown and bob.write unknown
  - id: majority-keeps-its-word
    say: The majority database never loses an acknowledged write, and Alice's entry is thrown away.
    run: { do: "p@500 w@1000 b@1020 h@4000" }
    seeds: 100
    expect: not see acked-write-lost and linearizable holds and servers has room=Bob
  - id: question-mark-survives
    say: After a partition in three, the entry that ended in a ? is kept in some runs and thrown away in others.
    run: { do: "cut(n1,n2|n3|n4,n5)@500 w@1000 h@4000" }
    seeds: 100
    expect: alice.write unknown and servers has room=Alice
    in: [0.25, 0.6]
  - id: accepting-loses-one
    say: The accepting database loses one acknowledged write each time the halves meet.
    run: { knobs: { policy: AP }, do: "p@500 w@1000 b@1020 h@4000" }
    seeds: 100
    expect: alice.write ok and bob.write ok and see acked-write-lost and servers has room=Bob
  - id: siblings-lose-nothing
    say: With siblings nothing acknowledged is lost.
    run: { knobs: { policy: AP, conflict: siblings }, do: "p@500 w@1000 b@1020 h@4000" }
    seeds: 100
    expect: not see acked-write-lost and servers has room=Alice and servers has room=Bob
  - id: accepting-serves-stale
    say: During the partition Bob reads what Alice has long overwritten.
    run: { knobs: { policy: AP }, do: "b@200 p@500 w@1000 read(bob room)@2000", untilMs: 3000 }
    seeds: 100
    expect: see stale-read by bob
