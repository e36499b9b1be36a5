# Alice and Bob share a shopping cart. Each of two machines keeps a replica of it and says OK at once. The same conflict, four rules.
nodes:
  alice: { role: buyer, at: oslo }
  oslo: { role: store }
  rome: { role: store }
  bob: { role: buyer, at: rome }
roles:
  buyer: { protocol: client, kind: client, config: { stick: true, timeoutMs: 2000 } }
  store:
    protocol: quorum
    config: { n: 2, r: 1, w: 1, conflict: lww, readRepair: "off", antiEntropyMs: 300, requestTimeoutMs: 2000 }
network: { latencyMs: 40 }
# Both have seen the TV before the learner comes.
script: write(alice cart ["TV"])@0 read(bob cart)@200
openAtMs: 300
untilMs: 6000
deadlineMs: 2000
settlingMs: 400
invariants: [{ keys: [tickets], atLeast: 0 }]
map:
  - "    alice         bob    "
  - "                         "
  - "    oslo          rome   "
called: { oslo: Oslo, rome: Rome }
cards:
  store: ["{cart}", "{cart set}", "{tickets} left", "{cart changes|wrap}", "{tickets changes}"]
cardSets:
  vectors: { store: ["{cart}", "Oslo: {cart from oslo}", "Rome: {cart from rome}"] }
words:
  {
    nothing: empty,
    no cart: "",
    no cart set: "",
    no cart from oslo: "",
    no cart from rome: "",
    no tickets: "",
    no cart changes: "",
    no tickets changes: "",
    TV mug+TV pan: "siblings:\nTV mug\nTV pan",
    TV mug+nothing: "siblings:\nTV mug\nempty",
    TV pan+TV pan mug: "siblings:\nTV pan\nTV pan mug",
  }
story:
  asks write: "{client}'s cart: {value}"
  answered write: "{client} gets an OK"
  asks add: "{client} buys a ticket"
  asks read: "{client} looks into the cart"
  answered add: "{client} gets an OK"
  answered read: ""
  asks get: ""
  answered get: "{client} now sees {value}"
  diverged: The replicas differ
  converged: The replicas agree again
  acked-write-lost: "{by}'s confirmed change is gone"
  invariant-broken: The last ticket was sold twice
  lost-update: ""
  false-suspicion: ""
  stale-read: ""
keys:
  w: { do: 'write(alice cart ["TV","pan"])', label: Alice adds a pan }
  # Half a second later, so that his cart is the newer one, also when both keys are pressed at once.
  b: { do: 'write(bob cart ["TV","mug"])@500', label: Bob adds a mug, tells: Bob looks for a mug }
  d: { do: "write(alice cart [])", label: Alice takes the TV out }
  m: { do: 'read(bob cart) write(bob cart ["TV","pan","mug"])@100', label: Bob saves all three }
  i: { do: clock(oslo stepMs=5000), label: Oslo's clock is fast, tells: Oslo's clock is 5 s fast }
  I: { do: clock(oslo stepMs=-5000), label: set it right, tells: Oslo's clock is right again }
  p: { do: cut(oslo|rome), label: partition, tells: The network is partitioned }
  h: { do: heal, label: heal, tells: The partition heals }
knobs:
  rule:
    key: c
    label: rule
    restarts: true
    values:
      newest: { label: LWW }
      both: { label: siblings, set: { store.conflict: siblings } }
      changes:
        label: CRDT
        roles: { store: { protocol: crdt, config: { type: set, antiEntropyMs: 300 } } }
      together: { label: union, set: { store.conflict: union } }
  # What the pages on the last ticket are about; no key turns it.
  data:
    values:
      cart: {}
      tickets: { roles: { store: { protocol: crdt, config: { type: counter, antiEntropyMs: 300 } } } }

predictions:
  - id: fast-clock
    ask: The network is partitioned, and Oslo's clock is 5 s fast. Alice adds a pan in Oslo. Two seconds later Bob adds a mug in Rome. The partition heals, and the highest timestamp wins. What is in it?
    run: { do: 'p@290 i@300 w@1000 write(bob cart ["TV","mug"])@3000 h@4000 I@4500', untilMs: 5500 }
    options:
      - id: tv-and-mug-because-bob-was-last
        say: TV and mug
        why: Bob was last, but his cart has the smaller timestamp.
        truth: servers has cart=["TV","mug"]
      - id: tv-and-pan-because-alice-s-time-stamp-is-larger
        say: TV and pan
        why: Alice's cart says 6 s and Bob's says 3 s, so Alice's counts as the newest.
        truth: servers has cart=["TV","pan"]
      - say: TV, pan and mug
        why: This database keeps one of the two carts, and not parts of both.
        truth: servers has cart=["TV","pan","mug"]
  - id: taken-out
    ask: A shop merges conflicting carts by taking their union. A shared cart holds a TV. The network is partitioned. Alice takes the TV out, and Bob adds a mug. The partition heals. What is in the cart?
    run:
      {
        knobs: { rule: together },
        do: 'p@290 d@1000 write(bob cart ["TV","mug"])@1500 h@2500 get(alice cart)@3500',
        untilMs: 4000,
      }
    options:
      - say: Only the mug
        why: Bob's cart still had the TV in it, and the shop takes everything that is in either cart.
        truth: servers has cart=["mug"]
      - say: The TV and the mug
        why: Bob's cart had the TV and the mug, and the shop takes everything that is in either cart.
        truth: servers has cart=["TV","mug"]
      - id: nothing-because-alice-emptied-it
        say: Nothing at all
        why: Alice's cart is empty, but the shop takes everything that is in either cart.
        truth: servers has cart=[]
  - id: ten-tickets
    ask: A CRDT counter on two replicas says that 10 tickets are left. During a partition each sells one. Then they exchange their changes, again and again. How many are left?
    run:
      knobs: { data: tickets }
      do: "write(alice tickets 10)@100 p@290 add(alice tickets -1)@1000 add(bob tickets -1)@1500 h@2500"
      untilMs: 4000
    options:
      - say: 9, because both replicas already agree on that
        why: Both show 9, but for different sales. They merge the changes, not the totals.
        truth: servers has tickets=9
      - id: 8-because-the-two-changes-have-different-ids
        say: 8, because each sale is counted once
        why: Each replica adds the one change that it lacks, and ignores those that it has.
        truth: servers has tickets=8
      - say: 6, because both sales are counted twice
        why: A replica recognises a change by its ID, so merging it again does nothing.
        truth: servers has tickets=6
  - id: last-ticket
    ask: A CRDT counter on two replicas says that one ticket is left. During a partition Alice and Bob both buy it. How many are left after it heals?
    run:
      knobs: { data: tickets }
      do: "write(alice tickets 1)@100 p@290 add(alice tickets -1)@1000 add(bob tickets -1)@1500 h@2500"
      untilMs: 4000
    options:
      - id: none-because-bob-is-refused
        say: 0, and Bob is refused
        why: Rome does not know of Alice's ticket during the partition, so Bob gets his OK.
        truth: bob.add fail
        misconceptions: [merging-keeps-the-rules]
      - id: none-because-one-sale-is-cancelled
        say: 0, and one sale is undone
        why: The merge counts every sale. It cancels nothing.
        truth: bob.add ok and servers has tickets=0
        misconceptions: [merging-keeps-the-rules]
      - id: minus-one
        say: −1, and both sales stand
        why: The merge counts every sale, and 1 − 1 − 1 is −1.
        truth: servers has tickets=-1

goals:
  - id: one-is-gone
    say: A confirmed change is gone
    steps:
      - { say: both have an OK, when: alice.write ok min 2 and bob.write ok }
      - { say: the partition has healed, when: did heal }
      - say: only one change is left
        when: 'alice.write ok min 2 and bob.write ok and see acked-write-lost and (servers has cart=["TV","pan"] or servers has cart=["TV","mug"])'
    tips:
      - Each replica says OK without asking the other one.
      - Let both of them add something before you heal the partition.
      - Press w, then b, then space. Then press h and wait.
    solution: p@290 w@600 b@600 h@1500
    wrong:
      - { do: p@290 w@600 h@1500, because: "Only Alice changed the cart, so there was no conflict." }
  - id: make-it-one
    say: One cart, nothing lost
    steps:
      - { say: siblings are kept, when: knob rule=both }
      - {
          say: "both have TV, pan and mug",
          when: 'servers has cart=["TV","pan","mug"] and not servers has cart=["TV","pan"] and not servers has cart=["TV","mug"]',
        }
    tips:
      - Bob asks Rome. Which carts does Rome know?
      - His merge replaces only the siblings that he has read.
      - Press c and space. After Bob's OK, press h. When Rome has siblings, press m.
    solution: { knobs: { rule: both }, do: "p@290 w@800 b@800 h@1800 m@3500" }
    wrong:
      - {
          do: "p@290 w@800 b@800 h@1800 m@1400",
          knobs: { rule: both },
          because: "Bob had not seen Alice's cart yet, so the database still keeps two.",
        }
  - id: only-the-mug
    say: Both replicas hold only the mug
    when: 'servers has cart=["mug"]'
    tips:
      - Bob's cart is newer and has the TV. What would outweigh that?
      - The replicas have to remember the removal itself.
      - Press c until it says "CRDT", then space.
    solution: { knobs: { rule: changes }, do: "p@290 d@1000 b@1000 h@2500" }
    wrong:
      - { do: "p@290 d@1000 b@1000 h@2500", because: "Bob's cart is the newest, and the TV is in it." }
      - {
          knobs: { rule: both },
          do: "p@290 d@1000 b@1000 h@2500",
          because: "The database has an empty cart and one with the TV and the mug.",
        }
      - { knobs: { rule: together }, do: "p@290 d@1000 b@1000 h@2500", because: "The TV was still in Bob's cart." }

claims:
  - id: newest-loses-one
    say: Last write wins drops one of two confirmed changes, without a word.
    run: { do: "p@290 w@600 b@600 h@1500" }
    seeds: 20
    expect: alice.write ok min 2 and bob.write ok and see acked-write-lost and servers has cart=["TV","mug"]
  - id: fast-clock-wins
    say: With a clock that is 5 s fast the older write wins over one that came 2 s later.
    run: { do: "p@290 i@300 w@1000 b@2500 h@4000 I@4500" }
    seeds: 20
    expect: see acked-write-lost by bob and servers has cart=["TV","pan"]
  - id: both-are-kept
    say: With version vectors nothing is lost, and both carts are there.
    run: { knobs: { rule: both }, do: "p@290 w@600 b@600 h@1500" }
    seeds: 20
    expect: not see acked-write-lost and servers has cart=["TV","pan"] and servers has cart=["TV","mug"]
  - id: merged
    say: Merged changes keep the pan and the mug.
    run: { knobs: { rule: changes }, do: "p@290 w@600 b@600 h@1500" }
    seeds: 20
    expect: not see acked-write-lost and servers has cart=["TV","pan","mug"]
  - id: oversold
    say: A merged counter counts both sales of the last ticket.
    run:
      knobs: { data: tickets }
      do: "write(alice tickets 1)@300 p@600 add(alice tickets -1)@1000 add(bob tickets -1)@1500 h@2500"
    seeds: 20
    expect: alice.add ok and bob.add ok and servers has tickets=-1
