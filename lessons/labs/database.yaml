about: Two accounts in three databases. Choose how far transactions are kept apart, and find out what each level lets through.
title: Transactions
nodes:
  n1..n3: { role: database }
  alice: { role: client, at: n1 }
  bob: { role: client, at: n3 }
roles:
  client: { protocol: database-client, config: { beside: reads, workMs: 200, timeoutMs: 1500 } }
  database: { protocol: database, config: { start: [x=100, y=100], shipMs: 300 } }
network: { latencyMs: { uniform: { min: 10, max: 40 } } }
initial: 100
invariants: [{ keys: [x, y], atLeast: 0 }]
untilMs: 30000
deadlineMs: 3000
settlingMs: 1000
keys:
  w: { do: 'txn(alice [{"f":"add","key":"x","value":-60}])', label: Alice takes 60 from x }
  b: { do: 'txn(bob [{"f":"add","key":"x","value":-60}])', label: Bob takes 60 from x }
  a:
    do: 'txn(alice [{"f":"r","key":"x"},{"f":"add","key":"y","value":-150}])'
    label: Alice takes 150 from y if x covers it
  d:
    do: 'txn(bob [{"f":"r","key":"y"},{"f":"add","key":"x","value":-150}])'
    label: Bob takes 150 from x if y covers it
  e:
    {
      do: 'txn(alice [{"f":"add","key":"x","value":-20},{"f":"add","key":"y","value":20}])',
      label: Alice moves 20 to y,
    }
  r: { do: 'txn(alice [{"f":"r","key":"x"},{"f":"r","key":"y"}])', label: Alice looks at both }
  s: { do: 'txn(bob [{"f":"r","key":"x"},{"f":"r","key":"y"}])', label: Bob looks at both }
  p: { do: "cut(n1,n2|n3)", label: cut n3 off }
  h: { do: heal, label: heal the network }
  k: { do: crash(n1), label: kill n1 }
  K: { do: restart(n1), label: restart n1 }
knobs:
  isolation:
    key: i
    label: isolation
    values:
      committed: { label: read committed }
      snapshot: { label: snapshot, set: { database.isolation: snapshot } }
      serializable: { label: serializable, set: { database.isolation: serializable } }
  commits:
    key: m
    label: who commits
    values:
      main: { label: n1 }
      each: { label: any node, set: { client.beside: everything } }
  oversold:
    key: c
    label: an overdraft
    values:
      ignored: { label: stays }
      apologise: { label: is reversed, set: { database.apologise: true } }
story:
  invariant-broken: Both accounts together are below zero
map:
  - "alice n1     n3 bob"
  - "          n2       "
