about: A lock service, two who work under its leases, and the store that they share. Stop one, skew its clock, delay its write.
title: Leases
nodes:
  alice: { role: user, at: n1 }
  n1: { role: holder }
  locks: { role: locks }
  store: { role: store }
  n2: { role: holder }
  bob: { role: user, at: n2 }
roles:
  user: { protocol: client, kind: client, config: { stick: true, timeoutMs: 4000 } }
  holder: { protocol: lease-holder, config: { workMs: 500, retryMs: 2000 } }
  locks: { protocol: lock-service, config: { termMs: 1000 } }
  store: { protocol: fenced-store }
network: { latencyMs: { normal: { mean: 30, sd: 3 } }, minMs: 15 }
model: counter
initial: 0
untilMs: 10000
deadlineMs: 4000
settlingMs: 500
keys:
  w: { do: add(alice x 1), label: Alice adds one }
  b: { do: add(bob x 1), label: Bob adds one }
  r: { do: read(alice x), label: Alice reads }
  z: { do: pause(n1 1200), label: n1 stops for 1.2 s, tells: "n1 stops for 1.2 s" }
  i: { do: clock(n1 stepMs=1500), label: n1's clock jumps ahead, tells: "n1's clock jumps 1.5 s ahead" }
  I: { do: clock(n1 stepMs=-1500), label: n1's clock jumps back, tells: "n1's clock jumps 1.5 s back" }
  p: { do: "cut(n1|locks)", label: cut n1 from the locks }
  h: { do: heal, label: heal the network }
  k: { do: crash(n1), label: kill n1 }
  K: { do: restart(n1), label: restart n1 }
  x: { do: crash(locks), label: kill the lock service }
  X: { do: restart(locks), label: restart it }
knobs:
  fence:
    key: e
    label: what the store checks
    values:
      off: { label: nothing }
      writes: { label: the tokens of writes, set: { store.fence: writes } }
      all: { label: the tokens of reads and writes, set: { store.fence: all } }
  term:
    key: o
    label: a lock lasts
    values:
      second: { label: 1 s }
      endless: { label: until released, set: { locks.termMs: 0 } }
  expiry:
    key: d
    label: the lease ends
    values:
      duration: { label: 1 s after the request }
      deadline: { label: at a time of day, set: { holder.expiry: deadline } }
  check:
    key: n
    label: expiry is checked
    values:
      once: { label: when the lease arrives }
      again: { label: again before writing, set: { holder.check: before-write } }
  renew:
    key: c
    label: lease renewal
    values:
      never: { label: never }
      often: { label: every 300 ms, set: { holder.renewMs: 300 } }
  again:
    key: m
    label: after a rejected write
    values:
      off: { label: report an error }
      on: { label: start again, set: { holder.repeat: true } }
cards:
  locks:
    - holder {holder}
    - token {token}
  holder:
    - at {at}
    - token {token}
  store:
    - fence {fence}
    - refused {refused}
map:
  - "alice  n1              "
  - "           locks  store"
  - "bob    n2              "
