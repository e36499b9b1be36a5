about: Three copies that take every write and can always be merged. Cut them apart, let two people change the same thing, and see what the merge makes of it.
title: Data that merges
nodes:
  alice: { role: client, at: n1 }
  n1..n2: { role: store }
  bob: { role: client, at: n2 }
  n3: { role: store }
roles:
  client: { protocol: client, config: { stick: true, timeoutMs: 1500 } }
  store: { protocol: crdt, config: { type: set } }
network: { latencyMs: { uniform: { min: 20, max: 60 } } }
untilMs: 30000
deadlineMs: 2000
settlingMs: 3000
verdicts: [linearizable, read-your-writes, monotonic-reads]
# A client's write says what the whole value is to be, and changes what differs from what the client has read.
keys:
  w: { do: add(alice x 1), label: Alice adds 1 }
  b: { do: add(bob x 2), label: Bob adds 2 }
  r: { do: read(alice x), label: Alice reads }
  s: { do: read(bob x), label: Bob reads }
  p: { do: "cut(n1|n2|n3)", label: cut all three }
  h: { do: heal, label: heal the network }
  k: { do: crash(n1), label: kill n1 }
  K: { do: restart(n1), label: restart n1 }
  x: { do: "link(n1|n2|n3 loss=0.3)", label: lose 30 % of messages, tells: The network loses 30 % of messages }
  X: { do: "link(n1|n2|n3 default)", label: stop losing messages, tells: "Every message arrives again" }
knobs:
  type:
    key: m
    label: data type
    values:
      set: { label: set }
      counter: { label: counter, set: { store.type: counter } }
  spread:
    key: e
    label: changes spread
    values:
      at-once: { label: at once }
      compared: { label: at the next sync, set: { store.sendAtOnce: false } }
  bound:
    key: o
    label: after 5 s without a sync
    values:
      answer: { label: answer reads }
      refuse: { label: refuse reads, set: { store.boundMs: 5000 } }
