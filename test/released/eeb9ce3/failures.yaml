title: How many machines may fail?
about: Alice writes to a few machines that agree by majority. Kill one after the other.

nodes:
  n1..n5: { role: store }
  alice: { role: client }
roles:
  store: { protocol: raft, config: { forward: true } }
  client: { protocol: client, config: { timeoutMs: 200, retries: 2 } }
network: { latencyMs: 10 }
openAtMs: 500
untilMs: 4000
map:
  - "alice   n1   n2   n3"
  - "          n4   n5   "

keys:
  w: { do: write(alice x), label: Alice writes }
  k: { do: crash(leader), label: kill the leader, tells: The leader dies }
knobs:
  machines:
    key: m
    label: machines
    values:
      three: { label: three, without: [n4, n5] }
      five: { label: five }

goals:
  - id: no-answer
    say: Alice gets no answer
    when: alice.write unknown
    solution: k@1000 k@2000 w@3000
    wrong:
      - do: k@1000 w@3000
        because: The other two are a majority, so they elect a new leader.

claims:
  - id: one-may-fail
    say: Three machines survive the death of any one.
    run: { do: k@1000 w@3000 }
    seeds: 20
    expect: alice.write ok
