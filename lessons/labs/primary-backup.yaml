about: A primary and two backups. Choose what an OK waits for and who replaces the primary, then take it away at the worst moment.
title: Primary and backups
nodes:
  n1..n3: { role: store }
  alice: { role: client, at: n1 }
  bob: { role: client, at: n3 }
  c1: { role: client, at: n1 }
  c2: { role: client, at: n2 }
roles:
  client: { protocol: client, config: { timeoutMs: 500, retries: 2 } }
  store: { protocol: primary-backup, config: { heartbeatMs: 100, electMs: 500 } }
network: { latencyMs: { uniform: { min: 20, max: 40 } } }
untilMs: 30000
deadlineMs: 2500
settlingMs: 1500
paceMsPerS: 250
workloads:
  writer: { clients: [c1], thinkMs: { exponential: { mean: 200 } }, mix: { write: 1 }, keys: [x], startMs: 300 }
  reader: { clients: [c2], thinkMs: { exponential: { mean: 150 } }, mix: { read: 1 }, keys: [x], startMs: 300 }
keys:
  w: { do: write(alice x), label: Alice writes }
  b: { do: write(bob x), label: Bob writes }
  r: { do: read(alice x), label: Alice reads }
  s: { do: read(bob x), label: Bob reads }
  p: { do: "cut(n1|n2,n3)", label: cut n1 off }
  i: { do: "cut(n3|n1,n2)", label: cut n3 off }
  h: { do: heal, label: heal the network }
  k: { do: crash(primary), label: kill the primary }
  K: { do: "restart(n1..n3)", label: restart dead nodes }
  z: { do: pause(primary 1500), label: pause the primary }
  x: { do: "link(n1>n2,n3 latencyMs=600)", label: delay n1's replication, tells: Replication from n1 is delayed }
  X: { do: "link(n1|n2|n3 default)", label: end the delay, tells: Replication from n1 is fast again }
knobs:
  mode:
    key: m
    label: an OK waits for
    values:
      asynchronous: { label: nobody }
      semi-synchronous: { label: one backup, set: { store.mode: semi-synchronous } }
      fallback: { label: one backup or 400 ms, set: { store.mode: semi-synchronous, store.fallbackMs: 400 } }
      synchronous: { label: all backups, set: { store.mode: synchronous } }
  failover:
    key: j
    label: failover
    values:
      manual: { label: manual (o) }
      automatic: { label: automatic, set: { store.failover: automatic } }
  operator:
    key: o
    label: promote
    values:
      n1: { label: n1 }
      n2: { label: n2, set: { store.primary: n2 } }
      n3: { label: n3, set: { store.primary: n3 } }
  fence:
    key: e
    label: an isolated primary
    values:
      goes-on: { label: keeps serving }
      stops: { label: stops after 400 ms, set: { store.selfDemoteMs: 400 } }
  reads:
    key: n
    label: reads
    values:
      primary: { label: at the primary }
      local: { label: at any replica, set: { store.reads: local } }
      dirty: { label: "at any replica, uncommitted too", set: { store.reads: local, store.readSees: applied } }
  load:
    key: g
    label: background clients
    values:
      off: { label: none, without: [c1, c2] }
      on: { label: a writer and a reader }
