about: A shop in one site, and a customer in another.
nodes:
  shop: { role: shop }
  spare: { role: shop }
  alice: { role: client, at: shop }
  bob: { role: client }
roles:
  shop: { protocol: server }
  client: { protocol: client, config: { servers: [shop], timeoutMs: 500, baseMs: 100, capMs: 400 } }
network:
  places: { eu: [shop, spare], us: [bob] }
  between:
    eu|eu: { latencyMs: 5 }
    eu|us: { latencyMs: 40 }
untilMs: 2000
views: [numbers, cluster]
show: { shop: [queue] }
lamps:
  - { say: everybody is served, out: { see: refused-at-live-node } }
charts:
  - { title: answers, meter: ok, most: 5 }
  - { title: waiting, unit: ms, series: latency of bob }
knobs:
  answers:
    key: m
    values:
      fast: {}
      never: { roles: { shop: { config: { acknowledge: false } } } }
      slow: { nodes: { shop: { config: { processingMs: 100 } } } }
keys:
  w: write(alice x)
  b: { do: write(bob x), label: Bob writes }
  i: isolate(spare)@after(alice ok)
  n: set(answers=never)
predictions:
  - id: far
    ask: Does Bob get an answer?
    run: { do: b@0 }
    watch: numbers
    options:
      - { say: "Yes", why: The trip is shorter than his timeout., truth: { write: bob }, misconceptions: [M13] }
      - { say: "No", why: He waits long enough., truth: { not: { operation: bob, is: ok } }, misconceptions: [M49] }
goals:
  - { id: silence, say: Leave Bob without an answer, when: bob unknown, solution: m@0 b@10 }
  - id: slow
    say: Make Bob wait
    when: [{ write: bob, nth: 1 }, { any: [{ measure: latency of bob, atLeast: 150 }, { node: shop, is: down }] }]
    solution: { knobs: { answers: slow }, do: b@0 }
    wrong: [{ do: b@0, because: The shop answers at once. }]
claims:
  - { id: silent, run: { do: n@0 b@10 }, measure: unknown }
  - { id: near, run: { do: w@0 i@0 }, measure: latency of alice }
  - { id: trip, run: { do: b@0 }, measure: latency of bob }
