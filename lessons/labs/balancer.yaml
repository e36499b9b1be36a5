about: One address, three servers behind it. Kill one, slow one, let one request need all three; then turn on checks, retries and a better choice.
title: A load balancer
nodes:
  c1..c3: { role: client }
  alice: { role: client }
  front: { role: balancer }
  n1..n3: { role: server }
roles:
  client: { protocol: client, config: { servers: [front], timeoutMs: 800, retries: 0 } }
  balancer: { protocol: balancer, config: { backends: [n1, n2, n3], timeoutMs: 300 } }
  server: { protocol: server, config: { workers: 1, processingMs: 20, processingMaxMs: 30, queueLimit: 40 } }
network: { latencyMs: { uniform: { min: 2, max: 6 } } }
model: counter
initial: 0
untilMs: 20000
deadlineMs: 2000
settlingMs: 1000
paceMsPerS: 250
workloads:
  readers: { clients: [c1..c3], ratePerS: 10, mix: { read: 1 }, keys: [x], startMs: 200 }
charts:
  - title: requests waiting
    bars:
      - { say: at n1, measure: fact queue of n1 }
      - { say: at n2, measure: fact queue of n2 }
      - { say: at n3, measure: fact queue of n3 }
keys:
  w: { do: add(alice x 1), label: Alice adds one }
  r: { do: read(alice x), label: Alice reads }
  k: { do: crash(n1), label: kill n1 }
  K: { do: restart(n1), label: restart it }
  z: { do: pause(n2 1500), label: n2 hangs, tells: "n2 hangs for 1.5 s" }
  x: { do: slow(n3 40), label: slow n3 }
  X: { do: slow(n3 0), label: speed n3 up again, tells: n3 is fast again }
  p: { do: "cut(front|n2)", label: cut off n2 }
  h: { do: heal, label: heal the network }
knobs:
  policy:
    key: m
    label: balancing
    values:
      turns: { label: round robin }
      fewest: { label: least busy, set: { balancer.policy: least-outstanding } }
  needs:
    key: j
    label: a request needs
    values:
      one: { label: one server }
      any: { label: whichever is first, set: { balancer.fanOut: any } }
      majority: { label: two of three, set: { balancer.fanOut: majority } }
      all: { label: all three, set: { balancer.fanOut: all } }
  checks:
    key: c
    label: health checks
    values:
      off: { label: none }
      on: { label: every 100 ms, set: { balancer.checkMs: 100 } }
  eject:
    key: e
    label: ejection
    values:
      off: { label: never }
      on: { label: after 5 failures, set: { balancer.ejectAfter: 5 } }
  again:
    key: i
    label: retry elsewhere
    values:
      off: { label: never }
      on: { label: once, set: { balancer.retries: 1 } }
cards:
  balancer:
    - out {out}
    - waiting {waiting}
  server:
    - queue {queue}
    - busy {busy}
