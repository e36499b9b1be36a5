# A bank with a database in the city and a replica at the airport. Alice and Bob share an account.
nodes:
  city: { role: site }
  airport: { role: site }
  alice: { role: person, at: city }
  bob: { role: person, at: airport }
roles:
  # A cash machine reads the balance, counts the notes, and writes what is left.
  person: { protocol: database-client, kind: client, config: { beside: reads, workMs: 200, timeoutMs: 2000 } }
  site: { protocol: database, config: { start: [account=100], shipMs: 300 } }
network: { latencyMs: 20 }
initial: 100
invariants: [{ keys: [account], atLeast: 0 }]
untilMs: 4000
openAtMs: 300 # a cable that was cut before is cut
deadlineMs: 3000
settlingMs: 400
map: ["alice city           airport bob"]
cards:
  site: ["{account}", "stock {books}"]
  person: ["{took}"]
words:
  {
    no account: "",
    no books: "",
    no took: "",
    waits: waits,
    "100": $100,
    "40": $40,
    "-20": -$20,
    account=40: $40,
    account-60: -$60,
    books=0: "0",
    books-1: "-1",
    60 of account: has $60,
    1 of books: ordered,
    taken back: voucher,
  }
called: { city: the city, airport: the airport }
story:
  asks txn: "{client} asks for $60"
  reads: "{client} {sees|see} {found} left"
  writes: "{client} {writes|write}: {left} left"
  begins again: "Aborted: {client} retries"
  answered txn: "{client} gets $60"
  refused txn: "{client} is not paid"
  asks add: "{client} orders the book"
  answered add: "{client}'s order is confirmed"
  asks read: "{client} asks for the balance"
  answered read: "{client} sees ${value}"
  apologises: "{node} sends {client} a voucher"
  lost-update: One withdrawal is lost
  invariant-broken: The account is below zero
  stale-read: "{by} sees a stale balance"
  diverged: ""
  converged: ""
keys:
  w: { do: 'txn(alice [{"f":"add","key":"account","value":-60}])', label: Alice takes $60 }
  b: { do: 'txn(bob [{"f":"add","key":"account","value":-60}])', label: Bob takes $60 }
  r: { do: read(bob account), label: Bob looks }
  a: { do: add(alice books -1) add(bob books -1), label: both order it }
  p: { do: cut(city|airport), label: partition, tells: The network is partitioned }
  h: { do: heal, label: heal, tells: The partition heals }
knobs:
  scene:
    label: what is kept
    values:
      bank: { label: an account, without: [airport] }
      copied: { label: an account with a replica }
      shop: { label: the last book, set: { site.start: [books=1] } }
  isolation:
    key: i
    label: isolation
    restarts: true
    values:
      committed: { label: read committed }
      serializable: { label: serializable, set: { site.isolation: serializable } }
  decides:
    key: m
    label: commit in
    restarts: true
    values:
      city: { label: the city }
      each: { label: each site, set: { person.beside: everything } }
  oversold:
    key: c
    label: if oversold
    values:
      ignored: { label: ignore }
      voucher: { label: voucher, set: { site.apologise: true } }

predictions:
  - id: serializable
    ask: Alice and Bob share an account with $100. The database is serializable, and both ask for $60 at the same moment. Who gets it?
    run: { knobs: { isolation: serializable }, do: "w@500 b@500", untilMs: 2000 }
    options:
      - id: both-and-the-account-is-at-20
        say: Both of them
        why: Run one at a time, the second transaction would find only $40 and refuse.
        truth: alice.txn ok and bob.txn ok
        misconceptions: [committed-means-undisturbed]
      - say: Only one of them
        why: The second transaction is aborted, and its retry finds only $40.
        truth: alice.txn ok and bob.txn fail
      - id: neither-they-block-each-other
        say: Neither of them
        why: The first to commit succeeds. Only the other has to retry.
        truth: not alice.txn ok and not bob.txn ok
  - id: copy
    ask: Alice's withdrawal of $60 from $100 commits in the city. Right afterwards, Bob reads the balance from an asynchronous replica. What does he see?
    run: { knobs: { scene: copied, isolation: serializable }, do: "w@500 r@750", untilMs: 900 }
    options:
      - id: "40-because-it-is-committed"
        say: $40
        why: It is committed in the city. The replica at the airport has not heard of it yet.
        truth: bob.read ok =40
        misconceptions: [committed-means-everywhere]
      - say: $100
        why: The airport answers from its own replica, and that is 0.3 s behind.
        truth: bob.read ok =100
      - id: nothing-until-the-copies-agree
        say: Nothing yet
        why: The airport does not ask anybody before it answers. That is what makes it quick.
        truth: not bob.read ok
        misconceptions: [committed-means-everywhere]
  - id: merged
    ask: During a partition, two sites of a bank each pay $60 from an account with $100. Later they exchange and apply the withdrawals. What is the final balance?
    run:
      knobs: { scene: copied, isolation: serializable, decides: each }
      do: "p@100 w@1000 b@1020 h@2000"
      untilMs: 3000
    options:
      - id: "40-as-both-copies-said"
        say: $40
        why: Each replica knew of one withdrawal only. Now both know of two.
        truth: servers has account=40
      - id: "20"
        say: -$20
        why: "$100 minus $60 minus $60. Neither site checked whether there was enough for both."
        truth: servers has account=-20
      - id: "40-and-one-of-them-has-to-pay-back"
        say: "$40: one withdrawal is undone"
        why: The bank could ask for that, but nobody has told this database to reverse anything.
        truth: alice shows took="taken back" or bob shows took="taken back"
        misconceptions: [merging-keeps-the-rules]
  - id: stale-but-safe
    ask: Alice takes $60 of $100. Bob's replica still shows $100, so he asks for $60. Withdrawals run in the city, and are serializable. What is the result?
    run: { knobs: { scene: copied, isolation: serializable }, do: w@500 r@750 b@760, untilMs: 1500 }
    options:
      - say: Bob is refused, $40 left
        why: His transaction reads the balance again, in the city. The stale read decides nothing.
        truth: bob.read ok =100 and bob.txn fail and city has account=40
      - say: Bob is paid, $40 left
        why: That would be a lost update, but his transaction does not use the stale $100.
        truth: bob.txn ok and city has account=40
      - say: Bob is paid, -$20 left
        why: That takes two sites that commit on their own. Here the city checks both withdrawals.
        truth: city has account=-20

goals:
  - id: both-paid
    say: Get both paid
    steps:
      - { say: Alice has $60, when: alice.txn ok }
      - { say: Bob has $60, when: bob.txn ok }
    tips:
      - Bob's machine must see the balance before Alice's machine has written the new one.
      - Let both ask before time runs.
      - Press !, then w, then b, then space.
    solution: w@500 b@500
    wrong:
      - { do: w@500 b@1500, because: "Bob's machine sees the $40 that Alice has left, and that is not enough." }
      - { do: w@500 w@1500, because: Alice finds too little the second time. }
  - id: apologised
    say: Oversell, then compensate
    knobs: { scene: shop, decides: each }
    steps:
      - { say: both orders are confirmed, when: alice.add ok and bob.add ok }
      - { say: a partition has healed, when: did cut and calm }
      - {
          say: Alice or Bob gets a voucher,
          when: (alice shows took="taken back" or bob shows took="taken back") and servers has books=0,
        }
    lost:
      - when: city has books=-1 and knob oversold=ignored
        because: The sites have merged their orders, and the shop ignored the missing book.
    tips:
      - Two books are sold, and there is one. Somebody has to hear of it.
      - The shop needs a rule for that, and can only apply it once the sites can talk again.
      - Press c, then p, then a, then space. When both orders are confirmed, press h.
    solution: { knobs: { scene: shop, decides: each, oversold: voucher }, do: p@500 a@1000 h@2000 }
    wrong:
      - {
          knobs: { scene: shop, decides: each },
          do: p@500 a@1000 h@2000,
          because: "One book too many is sold, and nobody does anything about it.",
        }
  - id: turned-away
    say: Find the catch
    steps:
      - { say: overdrafts are ruled out, when: knob decides=city and knob isolation=serializable }
      - { say: the account holds $100, when: city has account=100 }
      - { say: a withdrawal is not paid, when: bob.txn fail or bob.txn unknown }
    lost:
      - {
          when: alice.txn ok or bob.txn ok,
          because: "That withdrawal reached the database that commits it, and was paid.",
        }
    tips:
      - One database has to check every withdrawal. Who might not reach it?
      - Commit in the city, and separate the airport from it.
      - Press m, p, b and space.
    solution: { knobs: { scene: copied, isolation: serializable }, do: p@500 b@500 }
    wrong:
      - knobs: { scene: copied, isolation: serializable }
        do: p@500 w@500
        because: Alice is on the city's side of the partition, so she is paid.

claims:
  - id: lost
    say: At read committed both get their money, and one withdrawal is lost.
    run: { do: "w@500 b@500", untilMs: 2000 }
    seeds: 20
    expect: alice.txn ok and bob.txn ok and see lost-update and city has account=40
  - id: one-after-the-other
    say: Serializable transactions lose nothing, however close they are.
    run:
      {
        knobs: { isolation: serializable },
        do: "w@500 b@$at",
        over: { at: ["400", "500", "600", "690", "700"] },
        untilMs: 2000,
      }
    expect: not see lost-update and city has account=40 and linearizable holds
  - id: late-copy
    say: The replica at the airport is behind after a commit in the city, and follows.
    run: { knobs: { scene: copied, isolation: serializable }, do: "w@500 r@750 r@1500", untilMs: 2000 }
    expect: see stale-read by bob and bob.read#2 ok =40
  - id: below-zero
    say: Two sites that decide alone lose no withdrawal, and the account goes below zero.
    run: { knobs: { scene: copied, isolation: serializable, decides: each }, do: "p@500 w@1000 b@1020 h@2000" }
    seeds: 20
    expect: see invariant-broken and not see lost-update and servers has account=-20
  - id: sorry
    say: With vouchers one of two orders is taken back.
    run: { knobs: { scene: shop, decides: each, oversold: voucher }, do: "p@500 a@1000 h@2000" }
    seeds: 20
    expect: alice.add ok and bob.add ok and servers has books=0
