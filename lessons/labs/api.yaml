# An API, an edge before it, two clients. Pages of many items; every way to fetch them is a knob.
title: An API and its pages
about: An API whose answers have sizes and take processor time, an edge that keeps copies, and every way to fetch a page of many items.
nodes:
  alice: { role: page, config: { servers: [shop], items: 100 } }
  bob: { role: page, config: { servers: [shop], items: 100 } }
  edge: { role: edge }
  shop: { role: shop }
roles:
  page: { protocol: api-client, kind: client }
  edge: { protocol: edge, config: { origin: shop, ttlMs: 2000 } }
  shop:
    protocol: api
    config: { fields: [name json 60, photo sealed 4000], cores: 2, callUs: 200, itemUs: 20 }
network:
  latencyMs: 20
  fifo: true
  bandwidth: 1250000
  links:
    alice,bob|edge: { latencyMs: 2 }
untilMs: 20000
deadlineMs: 15000
keys:
  w: { do: write(alice x), label: Alice writes }
  r: { do: read(alice x), label: Alice loads the page }
  b: { do: write(bob x), label: Bob writes }
  s: { do: read(bob x), label: Bob loads it }
  k: { do: crash(edge), label: kill the edge }
  K: { do: restart(edge), label: restart it }
  p: { do: "cut(edge|shop)", label: cut edge from shop }
  h: { do: heal, label: heal the network }
knobs:
  batch:
    key: i
    label: items per call
    values:
      one: { label: one }
      twenty: { label: "20", set: { page.itemsPerCall: 20 } }
      all: { label: all, set: { page.itemsPerCall: 0 } }
  flight:
    key: a
    label: calls in flight
    values:
      one: { label: one }
      ten: { label: "10", set: { page.callsInFlight: 10 } }
  chain:
    key: o
    label: item ids
    values:
      known: { label: known in advance }
      chained: { label: each names the next, set: { page.chained: true } }
      coarse: { label: followed by the shop, set: { page.chained: true, page.coarse: true } }
  fields:
    key: c
    label: fields
    values:
      all: { label: all }
      name: { label: name only, set: { page.fields: [name] } }
  gzip:
    key: m
    label: compression
    values:
      off: { label: none }
      on: { label: gzip, set: { page.gzip: true } }
  copies:
    key: j
    label: cache
    values:
      none: { label: none }
      blind: { label: 5 s TTL, set: { page.cacheMs: 5000 } }
      asked: { label: revalidated, set: { page.conditional: true } }
      delta: { label: delta updates, set: { page.delta: true } }
  by:
    key: e
    label: requests go to
    values:
      shop: { label: the shop }
      edge: { label: the edge, set: { alice.servers: [edge], bob.servers: [edge] } }
  invalidate: # It starts off, because released run codes must keep their histories.
    key: g
    label: a write through the edge
    values:
      off: { label: keeps the cached copy, set: { edge.invalidate: false } }
      on: { label: invalidates it }
  line:
    key: n
    label: connections
    values:
      kept: { label: reused }
      new: { label: one per page, set: { page.connection: new } }
