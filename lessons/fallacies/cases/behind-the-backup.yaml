numbers: { speed: [5, 8, 10], window: [2, 3], share: [80, 90] }
question:
  kind: repair
  stem: >-
    A backup sends {{window}} MB at a time over a short link of {{speed}} MB/s. While it runs, tiny calls over that link take
    about {{1000 * window / speed}} ms instead of 2 ms. Which change keeps every call under 30 ms during the backup?
  show: panel=link
  goal: measure latency of calls max <= 30
  options:
    - say: A link of {{2 * speed}} MB/s
      run: { knobs: { change: wide } }
      why: >-
        The backup fills the faster link too. Calls still queue behind {{window}} MB, for up to {latency of calls max|ms}.
      misconception: bandwidth-shortens-the-trip
    - say: Compressing the backup to a third
      run: { knobs: { change: packed } }
      why: >-
        The backup ends sooner, but while it runs the queue is as long as before: up to {latency of calls max|ms}.
      misconception: compression-always-helps
    - say: Sending only {{window / 4}} MB at a time
      run: { knobs: { change: window } }
      why: >-
        Nearly all of that still waits in the link's queue, ahead of each call. The slowest takes {latency of calls max|ms}.
    - say: Limiting the backup to {{speed * share / 100}} MB/s
      run: { knobs: { change: limit } }
      why: >-
        The limit spreads the data out evenly, and a queue builds only while data arrives faster than it leaves. The slowest call takes
        {latency of calls max|ms}.
nodes:
  calls: { role: client }
  backup: { role: backup }
  server: { role: server }
  vault: { role: vault }
roles:
  client: { protocol: client, config: { servers: [server], timeoutMs: 2000 } }
  server: { protocol: server }
  backup:
    { protocol: bulk, kind: client, config: { to: vault, totalBytes: 12000000, windowBytes: "{{1000000 * window}}" } }
  vault: { protocol: bulk, kind: server }
groups: { here: [calls, backup], there: [server, vault] }
network:
  latencyMs: 1
  minMs: 0
  fifo: true
  links: { here>there: { bandwidth: "{{1000000 * speed}}", line: cable } }
workloads:
  load: { clients: [calls], ratePerS: 10, every: even, mix: { read: 1 }, keys: [x] }
script: put(backup night all)@450
untilMs: 4500
deadlineMs: 4000
knobs:
  change:
    values:
      wide: { links: { here>there: { bandwidth: "{{2000000 * speed}}" } } }
      packed: { set: { backup.ratio: 3 } }
      window: { set: { backup.windowBytes: "{{250000 * window}}" } }
      limit: { set: { backup.rateBytesPerS: "{{10000 * speed * share}}" } }
story: { asks read: "", answered read: "", asks put: The backup starts, answered put: The backup is done }
panels:
  link:
    kind: timeline
    title: one shared link
    fromMs: 0
    axisMs: 3000
    dense: true
    rows:
      - { label: backup, bar: { text: runs, when: backup open, tint: blue } }
      - label: queue
        when: not knob change=limit
        bar:
          - { text: "{{window}} MB", when: 'measure fact "on the way" of backup >= {{800 * window}}', tint: bad }
          - { text: "", when: 'measure fact "on the way" of backup >= 300', tint: bad }
      - label: queue
        when: knob change=limit
        thin: true
        bar: { text: nearly empty, when: backup open, tint: ok }
    notes:
      - - text: Calls wait behind the backup's data.
          when: ever (measure fact "on the way" of backup >= 300)
          tint: bad
        - {
            text: "{{speed * share / 100}} MB/s go in, and the link carries {{speed}}.",
            when: backup invoked and knob change=limit,
          }
        - The link's queue is nearly empty.
    gauges:
      - {
          label: slowest call,
          amount: latency of calls max,
          unit: ms,
          max: "{{1100 * window / speed}}",
          limit: 30,
          limitLabel: goal,
        }
