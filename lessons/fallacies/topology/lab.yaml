# A shop sends pizza orders to kitchens that come and go, and finds them in a file, in DNS or in a registry.
# The kiosk and the address n4 stay for scripts and run codes.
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
initial: 0
untilMs: 360000
deadlineMs: 5000
paceMsPerS: 30000
openAtMs: 1000 # the machines have registered, and the shop has asked DNS
map:
  - "dns        n1"
  - "shop       n2         registry"
  - "kiosk      n3         test"
cards:
  caller: ["{knows}"]
  directory: ["{kitchen}"]
  list: ["{kitchen}"]
  kitchen: ["took {orders}"]
  test: ["took {orders}"]
cardSets:
  roles: { kitchen: [kitchen], test: [kitchen] }
words: { nothing: "0", nothing yet: none yet }
called: { n1: North, n2: South, n3: West, shop: the shop, kiosk: the kiosk, dns: DNS, test: the test kitchen }
story:
  asks: ""
  answered: ""
  refused: "An order fails // {times} orders fail, one by one"
  unanswered: "An order fails // {times} orders fail, one by one"
  lost request: "{from} calls {to}. Nobody answers."
  hears: "{node} now uses {addresses}"
  turned away from: "{node} sees the wrong certificate"
  tries another: "{node} tries again"
  first call: "{node} takes its first order"
  expired: "{node} takes {address} off its list"
  refused-at-live-node: ""
  diverged: ""
  converged: ""
panels:
  kitchens:
    kind: path
    title: the shop and its kitchens
    oneStory: true
    headings: { n1: North, n2: South, n3: West }
    boxes:
      - { name: shop, lines: [{ text: "→ North", tint: cyan }, { text: "→ South", tint: cyan }] }
      - { name: n1, lines: [kitchen, up] }
      - name: n2
        lines:
          - [{ text: test, when: knob finds=reused, tint: magenta }, kitchen]
          - [{ text: kitchen, when: knob finds=reused, tint: magenta }, { text: dead, when: n2 is down, tint: bad }, up]
      - { name: n3, lines: [kitchen, idle] }
    arrows:
      - [{ from: shop, to: n1, label: { text: "{applied of n1} OK", when: measure applied of n1 >= 1, tint: ok } }]
      - - from: shop
          to: n2
          label:
            - { text: "{applied of test} OK", when: measure applied of test >= 1, tint: bad }
            - { text: "{applied of n2} OK earlier", when: measure applied of n2 >= 1 and n2 is down, tint: old }
            - { text: "{applied of n2} OK", when: measure applied of n2 >= 1, tint: ok }
      - - from: shop
          to: n2
          label:
            - { text: wrong certificate, when: knob names=yes and measure operations >= 2 }
            - { text: "{fail} failed", when: measure fail >= 1, tint: bad }
            - { text: no answer, when: measure lost >= 1, tint: bad }
          stopped: shop invoked
  list:
    kind: timeline
    title: the true list, and the shop's copy
    aside: { text: "TTL {knob keeps}", when: knob finds=dns }
    fromMs: 0
    axisMs: 150000
    windowMs: 360000
    dense: true
    rows:
      - label: [{ text: registry, when: knob finds=registry }, DNS says]
        bar:
          - { text: dead, when: knob finds=dns and dns is down and ever (dns is up), tint: bad }
          - { text: all three, when: registry shows kitchen="n1 n2 n3", tint: cyan }
          - { text: old, when: knob finds=dns and knob record=before, tint: cyan }
          - { text: new, when: knob finds=dns, tint: magenta }
          - { text: new, when: registry shows kitchen="n1 n3", tint: magenta }
          - { text: "{registry.kitchen}", tint: magenta }
      - label: shop uses
        bar:
          - text: expired
            when: >-
              knob finds=dns and (dns is down or not shop reaches dns) and
              measure ok >= 1 and shop shows knows="nothing yet"
            tint: bad
          - { text: stale, when: shop shows knows="n1 n2 n3" and measure lost >= 1 and n2 is down, tint: bad }
          - { text: all three, when: shop shows knows="n1 n2 n3", tint: cyan }
          - { text: old, when: knob finds=dns and knob record=before, tint: cyan }
          - { text: nothing, when: shop shows knows=none, tint: bad }
          - text: new
            when: shop shows knows="n1 n3" or (knob finds=dns and measure applied of n3 >= 1)
            tint: magenta
          - { text: stale, when: knob finds=dns, tint: bad }
          - "{shop.knows}"
      - label: [{ text: South beats, when: knob finds=registry }, lookups]
        marks:
          - { when: delivered request to dns or delivered control to dns, text: "" }
          - { when: delivered heartbeat from n2 to registry, text: "" }
          - note: expired
            text: { text: missed three, when: registry shows kitchen="n1 n3" }
            sign: note
      - for: n1..n3
        label: [{ text: "*, dead", when: "* is down and measure lost >= 1", tint: bad }, "*"]
        marks:
          - { when: delivered reply from *, text: "", sign: ok }
          - when: lost control from shop to * or lost request from shop to * or lost reply from * to shop
            text: { text: "", when: not knob again=yes }
            sign: bad
          - when: lost control from shop to * or lost request from shop to * or lost reply from * to shop
            text: { text: "", when: knob again=yes }
            sign: unknown
    notes:
      - - { text: "Failed orders: {unserved}. A ? is one lost attempt.", when: knob again=yes, anyRun: true }
        - { text: "Failed orders: {unserved}.", anyRun: true }
      - - text: '"new" is the list of North and West.'
          when: knob finds=registry and ever (registry shows kitchen="n1 n3")
          anyRun: true
        - text: "Old list: North, South. New: North, West."
          when: knob finds=dns and knob record=after
          anyRun: true
        - { text: "The old list: North and South.", when: knob finds=dns, anyRun: true }
  pool:
    kind: still
    title: connections that stay open for ever
    lines:
      - "the shop's pool         DNS lists at 10:00"
      - ""
      - "opened at 9:00 -------> North  overloaded"
      - "opened at 9:00 ---/"
      - "opened at 9:00 -------> South  overloaded"
      - "opened at 9:00 ---/"
      - "                        West   new, idle"
      - "                        East   new, idle"
      - ""
      - "with a maximum age of 5 minutes"
      - ""
      - "opened at 9:56 -------> North  busy"
      - "opened at 9:57 -------> South  busy"
      - "opened at 9:58 -------> West   busy"
      - "opened at 9:59 -------> East   busy"
    alt: Connections opened an hour ago overload North and South, while the new West and East are idle. With a maximum age, connections are reopened and reach all four.
workloads:
  orders: { clients: [shop], ratePerS: 0.5, every: even, mix: { add: 1 }, keys: [orders] }
knobs:
  finds:
    label: where the kitchen is
    values:
      kiosk: { label: written in a file, without: [shop, dns, registry, test] }
      dns:
        label: in DNS
        without: [kiosk, registry, test]
        set: { caller.discovery: lookup, caller.directory: dns }
      registry:
        label: in a registry
        without: [kiosk, dns, test]
        set: { caller.discovery: subscription, caller.directory: registry, kitchen.registers: registry }
      tenant:
        label: written in a file
        without: [kiosk, dns, registry, n2, n3]
        set: { caller.addresses: [n4, n1] }
      file: { label: written in a file, without: [kiosk, dns, registry, test] }
      reused: { label: written in a file, without: [kiosk, dns, registry] }
  record:
    label: the record
    values:
      before: { label: North and South }
      after: { label: North and West, set: { directory.records: [kitchen=n1, kitchen=n3] } }
  keeps:
    key: f
    label: TTL
    restarts: true
    values:
      long: { label: 5 min }
      mid: { label: 1 min, set: { directory.ttlMs: 60000 } }
      half: { label: 30 s, set: { directory.ttlMs: 30000 } }
      short: { label: 5 s, set: { directory.ttlMs: 5000 } }
  again:
    key: o
    label: if it fails
    restarts: true
    values:
      "no": { label: give up }
      "yes": { label: try next, set: { caller.retries: 2, caller.avoidMs: 600000 } }
  names:
    key: i
    label: certificate
    restarts: true
    values:
      "no": { label: ignored }
      "yes": { label: checked, set: { caller.verify: true } }
keys:
  w: { do: add(kiosk orders 1), label: order }
  k: { do: crash(n2), label: kill South, tells: South dies }
  e: { do: set(record=after), label: change the record, tells: You replace South with West in DNS }

predictions:
  - id: saved
    ask: A shop sends 30 orders a minute. It asks DNS where the kitchen is and caches the answer for 5 minutes. A minute later South dies, and after 10 s you change the record to North and West. How many orders fail?
    run: { knobs: { finds: dns }, do: k@60000 e@70000 }
    options:
      - say: About 3
        why: That would be true if the shop asked DNS before each order. It still has its old answer.
        truth: measure fail <= 8
        misconceptions: [dns-changes-at-once]
      - id: about-20-until-the-change-has-spread
        say: About 20
        why: Nobody tells the shop. It keeps its old answer until the five minutes are over.
        truth: measure fail >= 9 and measure fail <= 35
      - id: about-60-half-of-all-for-four-minutes
        say: About 60
        why: The shop asks DNS again only when its old answer is five minutes old.
        truth: measure fail >= 36 and measure fail <= 90
  - id: told
    ask: A shop sends 30 orders a minute to three machines. A registry drops a machine after 15 s without a heartbeat, and tells the shop at once. South dies. How many orders fail?
    run: { knobs: { finds: registry }, do: k@60000, untilMs: 150000 }
    options:
      - say: None
        why: The registry sees only heartbeats, so it takes time to notice a dead machine.
        truth: measure fail = 0 and measure unknown = 0
        misconceptions: [registries-know-who-is-alive]
      - id: a-few
        say: Two or three in all
        why: For about 15 s South is still on the list, and every third order goes there.
        truth: measure fail >= 1 and measure fail <= 12
      - id: every-third-to-the-end
        say: Every third, from now on
        why: A machine that no longer reports is taken off the list. Nobody has to do it by hand.
        truth: measure fail >= 13

goals:
  - id: two-deaths
    say: Keep up with the moves
    why: The retry gets past South, and the shop learns of West before North dies. A shorter TTL would only cost more lookups.
    needs: [keeps, again]
    tradeoff: true
    steps:
      - say: no order fails
        when: measure operations >= 180 and measure unserved <= 0
        denies: true
        now: "{unserved}"
        column: failed
        because:
          - when: knob again=no
            text: Without a retry, every order that goes to a dead machine fails.
      - say: at most 15 lookups
        when: measure operations >= 180 and measure calls of dns <= 15
        now: "{calls of dns}"
        column: lookups
    tips:
      - What can the shop do until DNS is corrected? And by when must it know West?
      - It has to retry, and to ask DNS again between 70 s and 110 s.
      - Set "TTL" to 30 s and "if it fails" to "try next".
    solution: { knobs: { finds: dns, keeps: half, again: "yes" }, do: k@60000 e@70000 crash(n1)@110000 }
    wrong:
      - knobs: { finds: dns, again: "yes" }
        do: k@60000 e@70000 crash(n1)@110000
        because: Once North is dead too, the cached list has no live address left.
      - knobs: { finds: dns, keeps: short }
        do: k@60000 e@70000 crash(n1)@110000
        because: However often the shop asks, DNS still lists a dead machine.
      - knobs: { finds: dns, keeps: mid }
        do: k@60000 e@70000 crash(n1)@110000
        because: Without a retry, every order that goes to a dead machine fails.
      - knobs: { finds: dns, keeps: half }
        do: k@60000 e@70000 crash(n1)@110000
        because: Without a retry, every order that goes to a dead machine fails.
      - knobs: { finds: dns, keeps: mid, again: "yes" }
        do: k@60000 e@70000 crash(n1)@110000
        because: North dies at 110 s, but the shop hears of West only at 120 s.
      - knobs: { finds: dns, keeps: short, again: "yes" }
        do: k@60000 e@70000 crash(n1)@110000
        because: Each time the TTL runs out, the shop has to ask DNS again.
  - id: right-kitchen
    say: Get every pizza baked
    why: The certificate check turned a wrong OK into a failed connection, and the retry took the order to North.
    needs: [names, again]
    steps:
      - say: none goes astray
        when: measure operations >= 180 and measure applied of test <= 0
        denies: true
        now: "{applied of test}"
        column: astray
        because: The shop never checks who answers at South's address, and the test kitchen says OK.
      - {
          say: no order fails,
          when: measure operations >= 180 and measure unserved <= 0,
          denies: true,
          now: "{unserved}",
          column: failed,
        }
    tips:
      - How could the shop notice that it has reached the wrong kitchen?
      - The certificate check turns a wrong OK into a failure, which the shop can handle.
      - Set "if it fails" to "try next" and "certificate" to "checked".
    solution: { knobs: { finds: reused, names: "yes", again: "yes" }, do: address(n2 test)@0 }
    wrong:
      - knobs: { finds: reused, names: "yes" }
        do: address(n2 test)@0
        because: The shop sees that it is the wrong kitchen and gives up.
      - knobs: { finds: reused, again: "yes" }
        do: address(n2 test)@0
        because: The test kitchen says OK, so the shop sees no reason to retry.

results:
  - say: Orders gone astray
    is: "{applied of test}"
    outlivesCrash: true
    atMs: 360000
    on: [the-next-tenant, look-who-answers, machines-come-and-go]
  - { say: Orders confirmed, served: shop }
  - { say: DNS lookups, count: sent request to dns, on: [a-shorter-memory] }

whatIf:
  two-addresses-in-a-file:
    - ask: What if West gets South's address after 20 s?
      change: address(n2 n3)@21000
      why: The shop calls the same two addresses as ever, and the second now leads to West. If you cannot change the callers, you can sometimes move the address.
      truth: shop shows knows="n1 n2" and measure applied of n3 >= 80 and measure unserved <= 6
  ask-for-the-name:
    - ask: What if you correct DNS the moment South dies?
      change: without(set(record=after)@70000) set(record=after)@60000
      why: Being quick saves no order here. The shop's cached answer is valid for four more minutes, and until then it does not ask DNS at all.
      truth: not measure calls of dns >= 2 before 300000 and measure unserved >= 59
    - ask: What if you restart the shop after fixing DNS?
      change: crash(shop)@75000 restart(shop)@75500
      why: The restart empties the shop's cache, so it asks DNS again and learns of West. That works only for caches that you control, and not for those of your customers.
      truth: shop shows knows="n1 n3" before 80000 and measure unserved <= 6
  a-shorter-memory:
    - ask: What if DNS goes down after two minutes?
      change: crash(dns)@120000
      why: The shop's cached answer expires within 30 s, and it cannot get a new one. Every later order fails, although West is healthy. A shorter TTL makes you depend more on DNS.
      truth: n3 is up and shop ok after crash and not measure unserved >= 1 before 125000 and measure unserved >= 105
  a-list-that-keeps-itself:
    - ask: What if no heartbeats reach the registry?
      change: cut(registry|n1,n2,n3)@90000
      why: The registry cannot tell a broken link from a dead machine. It drops the healthy North and West too, and the shop believes the empty list, although it could still reach both.
      truth: n1,n3 is up and shop reaches n1 and shop shows knows=none and measure unserved >= 20
    - ask: What if the registry dies before South does?
      change: crash(registry)@30000
      why: The shop keeps its last list, so at first nothing fails. But nobody is left to take South off that list, and once South is dead, every third order fails.
      truth: not measure unserved >= 1 before 60000 and shop shows knows="n1 n2 n3" and measure unserved >= 14 and measure unserved <= 16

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

handsOn:
  messages:
    to dns: lookup
    request from shop to n1..n3,test: order
    control from shop to n1..n3,test: handshake
    control from n1..n3,test to shop: handshake
    from registry to shop: list
