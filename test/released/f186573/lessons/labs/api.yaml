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
    config:
      {
        fields: [name, photo],
        fieldBytes: [60, 4000],
        fieldContents: [json, sealed],
        cores: 2,
        callUs: 200,
        itemUs: 20,
      }
network:
  latencyMs: 20
  fifo: true
  bandwidth: 1250000
  links:
    alice|edge: { latencyMs: 2 }
    bob|edge: { latencyMs: 2 }
untilMs: 20000
deadlineMs: 15000
paceMsPerS: 300
views: [cluster, numbers, space-time, verdict]
factsFirst: true
cards: [page]
keys:
  w: { do: write(alice x), label: Alice writes }
  r: { do: read(alice x), label: Alice loads the page }
  b: { do: write(bob x), label: Bob writes }
  s: { do: read(bob x), label: Bob loads it }
  k: { do: crash(edge), label: kill the edge }
  K: { do: restart(edge), label: restart it }
  p: { do: "cut(edge|shop)", label: cut edge and shop }
  h: { do: heal, label: heal }
knobs:
  batch:
    key: i
    label: items a call
    values:
      one: { label: one }
      twenty: { label: "20", roles: { page: { config: { itemsPerCall: 20 } } } }
      all: { label: all, roles: { page: { config: { itemsPerCall: 0 } } } }
  flight:
    key: a
    label: calls under way
    values:
      one: { label: one }
      ten: { label: "10", roles: { page: { config: { callsInFlight: 10 } } } }
  chain:
    key: o
    label: the items
    values:
      known: { label: are known }
      chained: { label: name one another, roles: { page: { config: { chained: true } } } }
      coarse: { label: are walked by the shop, roles: { page: { config: { chained: true, coarse: true } } } }
  fields:
    key: c
    label: fields
    values:
      all: { label: all }
      name: { label: the name alone, roles: { page: { config: { fields: [name] } } } }
  gzip:
    key: m
    label: answers are
    values:
      off: { label: sent as they are }
      on: { label: compressed, roles: { page: { config: { gzip: true } } } }
  copies:
    key: j
    label: copies
    values:
      none: { label: none }
      blind: { label: believed for 5 s, roles: { page: { config: { cacheMs: 5000 } } } }
      asked: { label: asked about, roles: { page: { config: { conditional: true } } } }
      delta: { label: brought up to date, roles: { page: { config: { delta: true } } } }
  by:
    key: e
    label: asked is
    values:
      shop: { label: the shop }
      edge:
        { label: the edge, nodes: { "alice": { config: { servers: [edge] } }, "bob": { config: { servers: [edge] } } } }
  line:
    key: n
    label: connections
    values:
      kept: { label: are kept open }
      new: { label: are new for each page, roles: { page: { config: { connection: new } } } }
