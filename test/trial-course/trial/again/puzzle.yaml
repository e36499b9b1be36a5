nodes:
  alice: { role: client }
  n1: { role: store }
roles:
  client: { protocol: client }
  store: { protocol: server }
network: { latencyMs: 100 }
untilMs: 6000
deadlineMs: 6000
script: write(alice x)@100
keys:
  d: { do: drop(reply)@when(sent reply), label: lose a reply, tells: The next reply will be lost }
  s: { do: link(n1>alice latencyMs=600), label: slow replies, tells: Replies are slow today }
knobs:
  retries:
    key: r
    values:
      none: {}
      two: { set: { client.retries: 2 } }
  timeout:
    key: o
    values:
      short: { label: 0.3 s, set: { client.timeoutMs: 300 } }
      medium: { label: 1 s, set: { client.timeoutMs: 1000 } }
      long: { label: 4 s, set: { client.timeoutMs: 4000 } }

puzzle:
  say: Answer Alice every day
  days:
    lossy: { say: a reply is lost, do: d@1 }
    slow: { say: replies are slow, do: s@1 }
  steps:
    - { say: an OK within 2 s, when: measure latency of alice max <= 2000, now: "{latency of alice max} ms" }
    - { say: no needless retry, when: measure calls of n1 <= 1, now: "{calls of n1} requests", on: [slow] }
  tips:
    - How long can a reply take without being lost?
    - Retry, but only after the slowest reply would have arrived.
    - Press r and o once each, then space.
  solution: { knobs: { retries: two, timeout: medium } }
  wrong:
    - { knobs: { retries: two }, because: "The timeout is shorter than a slow reply takes." }
