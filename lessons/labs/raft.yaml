about: Five Raft servers. Depose leaders, cut and lose; try to break safety, then break a rule of the protocol and try again.
title: Raft
nodes:
  n1..n5: { role: store }
  alice: { role: client, at: n1 }
  bob: { role: client, at: n4 }
  c1: { role: client, at: n2 }
  c2: { role: client, at: n5 }
roles:
  client: { protocol: client, config: { timeoutMs: 600, retries: 3, idempotencyKeys: true } }
  store: { protocol: raft, config: { electionTimeoutMs: [200, 400], heartbeatMs: 60, forward: true } }
network: { latencyMs: { uniform: { min: 10, max: 25 } } }
untilMs: 30000
deadlineMs: 3000
settlingMs: 1500
paceMsPerS: 250
verdicts: [linearizable]
workloads:
  writer: { clients: [c1], thinkMs: { exponential: { mean: 250 } }, mix: { write: 1 }, keys: [x], startMs: 600 }
  reader: { clients: [c2], thinkMs: { exponential: { mean: 150 } }, mix: { read: 1 }, keys: [x], startMs: 600 }
cards:
  store: ["{entries|wrap}", "term {currentTerm}"]
keys:
  w: { do: write(alice x), label: Alice writes }
  b: { do: write(bob x), label: Bob writes }
  r: { do: read(alice x), label: Alice reads }
  s: { do: read(bob x), label: Bob reads }
  p: { do: "cut(n1,n2|n3,n4,n5)", label: cut n1 and n2 off, tells: You cut n1 and n2 off }
  i: { do: cut(leader), label: cut the leader off }
  o: { do: "cut(leader>others)", label: mute the leader, tells: "The leader hears, but cannot send" }
  h: { do: heal, label: heal the network }
  k: { do: crash(leader), label: kill the leader }
  K: { do: "restart(n1..n5)", label: restart dead nodes }
  z: { do: pause(leader 1000), label: pause the leader }
  x: { do: "link(n1|n2|n3|n4|n5 loss=0.3)", label: lose 30 % of messages, tells: The network loses 30 % of messages }
  X: { do: "link(n1|n2|n3|n4|n5 default)", label: stop losing messages, tells: "Every message arrives again" }
knobs:
  reads:
    key: m
    label: reads
    values:
      read-index: { label: via a majority }
      lease: { label: leader lease, set: { store.reads: lease } }
      local: { label: from any server, set: { store.reads: local } }
  preVote:
    key: j
    label: PreVote
    values:
      off: { label: "off" }
      on: { label: "on", set: { store.preVote: true } }
  checkQuorum:
    key: c
    label: CheckQuorum
    values:
      off: { label: "off" }
      on: { label: "on", set: { store.checkQuorum: true } }
  snapshots:
    key: n
    label: snapshots
    values:
      rare: { label: rare }
      often: { label: after 5 entries, set: { store.compactAfter: 5, store.compactKeep: 2 } }
  broken:
    key: e
    label: broken rule
    values:
      none: { label: none }
      commit-minority: { label: leader commits alone, set: { store.breakRule: commit-minority } }
      skip-read-round: { label: unconfirmed reads, set: { store.breakRule: skip-read-round } }
      vote-twice: { label: two votes a term, set: { store.breakRule: vote-twice } }
      forget-vote: { label: votes forgotten in a crash, set: { store.breakRule: forget-vote } }
      skip-log-check: { label: votes for any log, set: { store.breakRule: skip-log-check } }
      commit-old-term: { label: counts old terms (Figure 8), set: { store.breakRule: commit-old-term } }
  load:
    key: g
    label: background clients
    values:
      off: { label: none, without: [c1, c2] }
      on: { label: a writer and a reader }
map:
  - "n2              n3              n5"
  - "c1                              c2"
  - "alice   n1              n4     bob"
