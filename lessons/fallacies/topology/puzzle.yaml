# A lower TTL reaches a client only when its cached answer expires, so it has to be set well before a move.
nodes:
  shop: { role: caller }
  dns: { role: directory }
  n1..n2: { role: kitchen }
roles:
  caller: { protocol: locator, kind: client, config: { name: kitchen, discovery: lookup, directory: dns } }
  directory: { protocol: name-registry, config: { records: [kitchen=n1], ttlMs: 120000 } }
  kitchen: { protocol: instance, config: { name: kitchen } }
network: { latencyMs: 5 }
model: counter
initial: 0
script: crash(n2)@0
openAtMs: 3000
untilMs: 300000
deadlineMs: 5000
paceMsPerS: 15000
workloads:
  orders: { clients: [shop], ratePerS: 0.25, every: even, mix: { add: 1 }, keys: [orders] }
map:
  - "dns            n1"
  - "                 "
  - "shop           n2"
cards:
  caller: ["{knows} until {until}"]
  directory: ["{kitchen}"]
  kitchen: ["took {orders}"]
words: { nothing: "0", nothing yet: "?" }
called: { shop: the shop, dns: DNS }
story:
  asks: ""
  answered: ""
  refused: Ordering fails
  unanswered: Ordering fails
  lost request: "{from} calls {to}. Nobody answers."
  hears: "{node} now uses {addresses}"
  first call: "{node} takes its first order"
  after crash: "{node} shuts down"
  refused-at-live-node: ""
  diverged: ""
  converged: ""
keys:
  m: { do: restart(n2) crash(n1)@10000, label: start the move, tells: n2 comes up }
  e: { do: set(record=n2), label: point DNS to n2, tells: DNS now answers n2 }
  f: { do: set(ttl=short), label: lower the TTL to 5 s, tells: DNS now answers with a TTL of 5 s }
knobs:
  record:
    values:
      n1: {}
      n2: { set: { directory.records: [kitchen=n2] } }
  ttl:
    values:
      long: {}
      short: { set: { directory.ttlMs: 5000 } }

puzzle:
  say: Move without downtime
  steps:
    - { say: n2 takes 5 orders, when: measure applied of n2 >= 5 }
    - { say: no order fails, when: measure unserved <= 0 }
  lost:
    - { when: measure unserved >= 1 and n1 is down, because: "n1 is gone, but the shop still has it in its cache." }
    - { when: measure unserved >= 1 and n2 is down, because: DNS sent the shop to n2 before n2 was up. }
  tips:
    - When does the shop learn of a new TTL?
    - Lower the TTL first, and move only after the old answer has expired.
    - Press f and space. After 2 minutes, pause with space. Then press m, e and space.
  solution: f@3000 m@170000 e@170000
  wrong:
    - { do: m@3000 e@3000, because: "The shop keeps its cached answer for 2 minutes, and n1 lasts 10 s." }
    - { do: f@3000 m@3000 e@3000, because: A lower TTL does not shorten an answer that is already cached. }
