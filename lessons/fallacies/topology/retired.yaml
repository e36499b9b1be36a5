# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: another
    position: 3
    ask: A registry lists a dead machine for 15 s. A shop sends an order every 2 s, and tries the next address whenever it cannot connect. One of three machines dies between orders. What happens?
    run: { knobs: { finds: registry, again: "yes" }, do: k@21000, untilMs: 61000 }
    options:
      - say: Every order is taken once
        why: The shop could not connect to n2, so it had sent nothing. Another machine takes the order.
        truth: measure unserved = 0 and measure ok = 31 and measure applied = 31
      - say: A few orders still fail
        why: A connection fails, but the order does not. The list also has two live machines.
        truth: measure unserved >= 1
      - say: Some are taken twice
        why: n2 never accepted the connection, so it never saw the order.
        truth: measure applied >= 32
  - id: inherited
    position: 4
    ask: n4 was switched off, and its address went to a new machine, called test. Somebody tries out new recipes there. The shop still has the address in its file. What happens to the orders?
    run: { knobs: { finds: tenant }, untilMs: 240000 }
    options:
      - id: the-test-kitchen-refuses-them
        say: They are refused
        why: It gets orders at its own address and takes them. It does not know whom the shop wanted.
        truth: measure applied of test = 0 and measure fail >= 20
      - id: the-test-kitchen-takes-them-and-says-ok
        say: They get an OK
        why: Somebody answered at the address, and the shop did not ask who it was.
        truth: measure applied of test >= 20
      - id: they-get-no-answer
        say: They time out
        why: n4 is gone, but its address leads to a machine that works.
        truth: measure applied of test = 0 and measure unknown >= 20

goals:
  - id: half
    position: 1
    say: Make an order fail
    why: The file still lists n2, so the kiosk goes on calling it while n3 stands idle.
    steps:
      - { say: n2 is dead, when: n2 is down }
      - { say: an order failed after that, when: n1 is up and n3 is up and measure fail >= 1 }
    tips:
      - The kiosk calls the two addresses in its file in turn.
      - Without n2 every second order fails.
      - Press k, then w twice, then space.
    solution: { do: k@1000 w@1500 w@3000, untilMs: 12000 }
    wrong:
      - {
          do: crash(n3)@1000 w@1500 w@3000 w@4500 w@6000 w@7500 w@9000,
          untilMs: 12000,
          because: The kiosk does not use n3.,
        }
  - id: dial
    position: 2
    say: Move over to n3
    why: The old answer expired at 30 s, after 20 s of failures. At worst, a client is stale for a whole TTL after DNS changes.
    needs: [keeps]
    tradeoff: true
    steps:
      - { say: n3 takes 10 orders, when: measure applied of n3 >= 10 }
      - { say: at most 6 orders fail, when: n2 is down and measure fail <= 6, now: "so far: {fail}" }
      - { say: at most 5 DNS lookups, when: n2 is down and measure calls of dns <= 5, now: "so far: {calls of dns}" }
    lost:
      - { when: measure fail >= 7, because: The shop keeps calling n2 until its cached answer expires. }
      - { when: measure calls of dns >= 6, because: "Each time the TTL runs out, the shop has to ask DNS again." }
    tips:
      - From 10 s on, one order fails every 4 s. By when must the cached answer expire?
      - The shop needs a new answer by about 35 s, and five lookups have to last for over a minute.
      - Press f until it says 30 s. Then space.
    solution: { knobs: { finds: dns, keeps: half }, do: k@10000 e@20000, untilMs: 120000 }
    wrong:
      - { knobs: { finds: dns }, do: k@10000 e@20000, because: The old answer is good for five minutes. }
      - { knobs: { finds: dns, keeps: mid }, do: k@10000 e@20000, because: The shop keeps calling n2 for 50 seconds. }
      - {
          knobs: { finds: dns, keeps: short },
          do: k@10000 e@20000,
          because: "Few orders fail, but the shop asks DNS every few seconds.",
        }
  - id: stranger
    position: 3
    say: Get every pizza baked
    why: The certificate check turned a wrong OK into a failed connection, and the retry took the order to n1.
    needs: [names, again]
    steps:
      - { say: n1 takes 30 orders, when: measure applied of n1 >= 30, now: "so far: {applied of n1}" }
      - { say: test takes none, when: measure ok >= 2 and measure applied of test <= 0 }
      - { say: no order fails, when: measure ok >= 2 and measure unserved <= 0 }
    lost:
      - {
          when: measure applied of test >= 1,
          because: "The test kitchen says OK, so the shop sees no reason to retry.",
        }
      - { when: measure unserved >= 1, because: The shop sees that it is the wrong kitchen and gives up. }
    tips:
      - How could the shop notice that it has reached the wrong kitchen?
      - The certificate check turns a wrong OK into a failure, which the shop can handle.
      - Press i and o, then space.
    solution: { knobs: { finds: tenant, names: "yes", again: "yes" }, untilMs: 200000 }
    wrong:
      - {
          knobs: { finds: tenant, names: "yes" },
          untilMs: 200000,
          because: The shop sees that it is the wrong kitchen and gives up.,
        }
      - {
          knobs: { finds: tenant, again: "yes" },
          untilMs: 200000,
          because: "The test kitchen says OK, so the shop sees no reason to retry.",
        }
