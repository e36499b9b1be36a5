about: Four replicas, of which one may lie. Silence, twins and flipped bits; try to break safety, then break a rule and try again.
title: PBFT
nodes:
  n1..n4: { role: store }
  alice: { role: client, at: n1 }
  bob: { role: client, at: n3 }
roles:
  client: { protocol: pbft-client, config: { timeoutMs: 400 } }
  store: { protocol: pbft, config: { timeoutMs: 500, statusMs: 400 } }
network: { latencyMs: { uniform: { min: 20, max: 40 } }, fifo: true }
untilMs: 30000
deadlineMs: 12000
settlingMs: 1500
verdicts: [linearizable]
keys:
  w: { do: write(alice x), label: Alice writes }
  b: { do: write(bob x), label: Bob writes }
  r: { do: read(alice x), label: Alice reads }
  s: { do: read(bob x), label: Bob reads }
  p: { do: "cut(n1|n2,n3,n4)", label: cut n1 off }
  h: { do: heal, label: heal the network }
  k: { do: crash(primary), label: kill the primary }
  K: { do: "restart(n1..n4)", label: restart dead nodes }
  z: { do: pause(primary 1000), label: pause the primary }
  x: { do: lie(primary twins), label: the primary equivocates, tells: The primary tells each side a different story }
  c: { do: lie(n2 corrupt-values), label: n2 lies, tells: "n2 lies" }
  d: { do: lie(primary silent), label: the primary falls silent, tells: "The primary falls silent" }
knobs:
  broken:
    key: e
    label: broken rule
    values:
      none: { label: none }
      quorum-2f: { label: quorum one too small, set: { store.breakRule: quorum-2f } }
      no-commit: { label: no commit phase, set: { store.breakRule: no-commit } }
      forget-prepared: { label: view changes forget, set: { store.breakRule: forget-prepared } }
  believes:
    key: m
    label: clients accept
    values:
      two: { label: two matching replies }
      one: { label: a single reply, set: { client.replies: 1 } }
