# A kiosk and a shop sell pizza and send the orders to a kitchen program, whose machines come and go. What they go by is a file, DNS or a registry. The kiosk has no customers but
# the learner, so its orders can be seen to travel. For the shop six minutes pass in twelve seconds.
nodes:
  kiosk: { role: caller }
  shop: { role: caller }
  dns: { role: directory }
  registry: { role: list }
  n1..n3: { role: kitchen }
  test: { role: test }
roles:
  caller:
    protocol: locator
    kind: client
    config: { name: kitchen, addresses: [n1, n2], trust: [kitchen=n1, kitchen=n2, kitchen=n3], timeoutMs: 1000 }
  directory: { protocol: name-registry, config: { records: [kitchen=n1, kitchen=n2] } }
  list: { protocol: name-registry, config: { keptBy: heartbeats } }
  kitchen: { protocol: instance, config: { name: kitchen } }
  test: { protocol: instance, config: { name: test } }
# n4 is gone, and its address belongs to another machine.
addresses: { n4: test }
network: { latencyMs: 5 }
model: counter
initial: 0
untilMs: 360000
deadlineMs: 5000
paceMsPerS: 30000
openAtMs: 1000 # the machines have registered, and the shop has asked DNS
map:
  - "         dns           n1"
  - "                         "
  - "shop                   n2"
  - "kiosk                    "
  - "         registry test n3"
cards:
  caller: ["{knows}"]
  directory: ["{kitchen}"]
  list: ["{kitchen}"]
  kitchen: ["took {orders}"]
  test: ["took {orders}"]
words: { nothing: "0", nothing yet: "" }
called: { shop: the shop, kiosk: the kiosk, dns: DNS, test: the test kitchen }
story:
  asks: ""
  answered: ""
  refused: An order fails
  unanswered: An order fails
  lost request: "{from} calls {to}. Nobody answers."
  hears: "{node} hears of {addresses}"
  turned away from: "{node} sees the wrong certificate"
  first call: "{node} takes its first order"
  expired: "{node} takes {address} off its list"
  refused-at-live-node: ""
  diverged: ""
  converged: ""
workloads:
  orders: { clients: [shop], ratePerS: 0.5, every: even, mix: { add: 1 }, keys: [orders] }
knobs:
  finds:
    label: where the kitchen is
    values:
      kiosk: { label: written in a file, without: [shop, dns, registry, test] }
      dns:
        label: DNS knows
        without: [kiosk, registry, test]
        set: { caller.discovery: lookup, caller.directory: dns }
      registry:
        label: a registry knows
        without: [kiosk, dns, test]
        set: { caller.discovery: subscription, caller.directory: registry, kitchen.registers: registry }
      tenant:
        label: written in a file
        without: [kiosk, dns, registry, n2, n3]
        set: { caller.addresses: [n4, n1] }
  record:
    label: the record
    values:
      before: { label: n1 and n2 }
      after: { label: n1 and n3, set: { directory.records: [kitchen=n1, kitchen=n3] } }
  keeps:
    key: f
    label: the shop keeps an answer for
    restarts: true
    values:
      long: { label: 5 min }
      mid: { label: 1 min, set: { directory.ttlMs: 60000 } }
      short: { label: 5 s, set: { directory.ttlMs: 5000 } }
  again:
    key: o
    label: after a failure
    restarts: true
    values:
      "no": { label: give up }
      "yes": { label: use another, set: { caller.retries: 2, caller.avoidMs: 600000 } }
  names:
    key: i
    label: the name
    restarts: true
    values:
      "no": { label: not checked }
      "yes": { label: checked, set: { caller.verify: true } }
keys:
  w: { do: add(kiosk orders 1), label: order }
  k: { do: crash(n2), label: kill n2, tells: n2 dies }
  e: { do: set(record=after), label: change the record, tells: You change the record to n1 and n3 }

predictions:
  - id: saved
    ask: A shop sends 30 orders a minute. It asks DNS where the kitchen is and keeps the answer for 5 minutes. A minute later n2 dies, and after 10 s you change the record to n1 and n3. How many orders fail?
    run: { knobs: { finds: dns }, do: k@60000 e@70000 }
    options:
      - say: About 3
        why: That would be so if the shop asked DNS before each order. It still has its old answer.
        truth: measure fail <= 8
        misconceptions: [dns-changes-at-once]
      - say: About 20, until the change has spread
        why: Nobody tells the shop. It keeps its old answer until the five minutes are over.
        truth: measure fail >= 9 and measure fail <= 35
        misconceptions: [dns-changes-at-once]
      - say: About 60, half of all for four minutes
        why: The shop asks DNS again only when its old answer is five minutes old.
        truth: measure fail >= 36 and measure fail <= 90
  - id: told
    ask: The machines report to a registry every 5 s, and it tells the shop at once when its list changes. n2 dies. How many orders fail?
    run: { knobs: { finds: registry }, do: k@60000, untilMs: 150000 }
    options:
      - say: None
        why: The registry knows who reported, not who is alive. It needs some time to notice.
        truth: measure fail = 0 and measure unknown = 0
        misconceptions: [registries-know-who-is-alive]
      - say: A few
        why: For some 15 s n2 is still on the list, and every third order goes there.
        truth: measure fail >= 1 and measure fail <= 12
      - say: Every third, to the end
        why: A machine that no longer reports is taken off the list. Nobody has to do it by hand.
        truth: measure fail >= 13
  - id: inherited
    ask: n4 was switched off, and its address went to a new machine, called test. Somebody tries out new recipes there. The shop still has the address in its file. What happens to the orders?
    run: { knobs: { finds: tenant }, untilMs: 240000 }
    options:
      - say: The test kitchen refuses them.
        why: It gets orders at its own address and takes them. It does not know whom the shop wanted.
        truth: measure applied of test = 0 and measure fail >= 20
        misconceptions: [addresses-belong-to-one-service]
      - say: The test kitchen takes them and says OK.
        why: Somebody answered at the address, and the shop did not ask who it was.
        truth: measure applied of test >= 20
      - say: They get no answer.
        why: n4 is gone, but its address leads to a machine that works.
        truth: measure applied of test = 0 and measure unknown >= 20
        misconceptions: [addresses-belong-to-one-service]

goals:
  - id: half
    say: An order fails, and two machines work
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
    say: At most 6 orders fail
    steps:
      - { say: n3 took 20 orders, when: measure applied of n3 >= 20, now: "so far: {applied of n3}" }
      - { say: at most 6 orders failed, when: did crash and measure fail <= 6, now: "so far: {fail}" }
    tips:
      - The shop calls n2 until it asks DNS again.
      - It asks again when its answer is too old. Make that happen sooner.
      - Press f until it says 5 s. Then space.
    solution: { knobs: { finds: dns, keeps: short }, do: k@10000 e@20000, untilMs: 120000 }
    wrong:
      - { knobs: { finds: dns }, do: k@10000 e@20000, because: The old answer is good for five minutes. }
      - { knobs: { finds: dns, keeps: mid }, do: k@10000 e@20000, because: In 50 seconds 12 orders fail. }
      - {
          knobs: { finds: dns, keeps: short },
          do: k@10000,
          because: "Nobody changed the record, so n3 gets no orders.",
        }
  - id: stranger
    say: The test kitchen gets no order, and none fails
    steps:
      - { say: the test kitchen has no order, when: measure fact opened of test >= 1 and measure applied of test = 0 }
      - {
          say: "30 orders arrived, none failed",
          when: measure ok >= 30 and measure fail = 0 and measure unknown = 0,
          now: "{ok} arrived, {fail} failed",
        }
    tips:
      - The shop must see who answers before it orders.
      - Then it must go on to somebody else.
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
          because: "The test kitchen says OK, so the shop sees no reason to try another.",
        }

claims:
  - id: believed
    say: With addresses in a file half of the orders fail until somebody changes the file.
    run: { do: k@1000 w@1500 w@3000 w@4500 w@6000 w@7500 w@9000, untilMs: 12000 }
    seeds: 2
    expect: measure fail = 3
  - id: ttl
    say: The longer the shop keeps an answer, the more orders fail.
    run: { knobs: { finds: dns, keeps: short }, do: k@60000 e@70000 }
    seeds: 2
    expect: measure fail <= 6
  - id: asked
    say: With 5 s it asks DNS about 60 times in six minutes, with 5 min twice.
    run: { knobs: { finds: dns, keeps: short } }
    seeds: 8
    expect: measure calls of dns >= 58 and measure calls of dns <= 62
  - id: asked-seldom
    say: With 5 min it asks DNS twice.
    run: { knobs: { finds: dns } }
    expect: measure calls of dns = 2
  - id: told
    say: A registry misses a dead machine after about 15 s, and some orders fail until then.
    run: { knobs: { finds: registry }, do: k@60000, untilMs: 150000 }
    seeds: 6
    expect: measure fail >= 1 and measure fail <= 6
  - id: retried
    say: A shop that tries another machine loses nothing.
    run: { knobs: { finds: registry, again: "yes" }, do: k@60000, untilMs: 150000 }
    seeds: 6
    expect: measure fail = 0 and measure unknown = 0
  - id: inherited
    say: Whoever gets the address gets the orders, and confirms them.
    run: { knobs: { finds: tenant }, untilMs: 240000 }
    seeds: 2
    expect: measure applied of test >= 20 and measure fail = 0
