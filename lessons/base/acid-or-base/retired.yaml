# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: serializable
    position: 1
    ask: Alice and Bob share an account with $100. The database is serializable, and both ask for $60 at the same moment. Who gets it?
    run: { knobs: { isolation: serializable }, do: "w@300 b@300", untilMs: 660 }
    options:
      - id: both-and-the-account-is-at-20
        say: Both, one after the other
        why: Run one at a time, the second transaction would find only $40 and refuse.
        truth: alice.txn ok and bob.txn ok
      - id: only-one-of-them
        say: The first to commit
        why: The second transaction is aborted, and its retry finds only $40.
        truth: alice.txn ok and bob.txn fail
      - id: neither-they-block-each-other
        say: Neither, as they clash
        why: The first to commit succeeds. Only the other has to retry.
        truth: not alice.txn ok and not bob.txn ok

goals:
  - id: apologised
    position: 2
    say: Oversell, then compensate
    needs: [oversold]
    why: Both sites kept selling through the partition. The price of that was one apology.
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
      - The shop has sold two books and has only one. Somebody has to be told.
      - The shop needs a rule for that, and can only apply it once the sites can talk again.
      - Press c, then p, then a, then space. When both orders are confirmed, press h.
    solution: { knobs: { scene: shop, decides: each, oversold: voucher }, do: p@500 a@1000 h@2000 }
    wrong:
      - {
          knobs: { scene: shop, decides: each },
          do: p@500 a@1000 h@2000,
          because: "The shop has oversold, and does nothing about it.",
        }
  - id: quota
    position: 4
    say: Sell out without an apology
    tradeoff: true
    needs: [quota]
    steps:
      - { say: all ten books are sold, when: measure ok >= 10 }
      - { say: none is sold twice, when: alice.add#9 returned and bob.add#3 returned and measure ok <= 10 }
    why: The bet paid off, with two more sales than the safe quota of 5. Had a fourth order reached the airport, it would have cost a voucher.
    lost:
      - { when: measure ok >= 11, because: "Each site kept to its quota, but together they sold more than ten." }
      - when: alice.add#9 returned and bob.add#3 returned and measure ok <= 9
        because: The city turned customers away while books were left.
    tips:
      - How many books will the airport sell, however large its quota is?
      - The airport sells three, and the city may sell the rest.
      - Press n until the quota is 7, then space.
    solution: { knobs: { scene: stall, decides: each, quota: seven }, do: p@100 o@400, untilMs: 1000 }
    wrong:
      - knobs: { scene: stall, decides: each, quota: five }
        do: p@100 o@400
        because: Five each can never oversell, but the airport leaves two unsold.
      - knobs: { scene: stall, decides: each, quota: nine }
        do: p@100 o@400
        because: Nobody is turned away, and two customers need an apology.
