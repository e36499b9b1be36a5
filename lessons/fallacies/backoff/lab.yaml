# A news server that takes 25 ms a request and queues three more. One client node stands for 32 phones.
nodes:
  alice: { role: client }
  phones: { role: client }
  api: { role: api }
roles:
  client: { protocol: client, config: { servers: [api], timeoutMs: 200 } }
  api: { protocol: server, config: { workers: 1, processingMs: 25, queueLimit: 3 } }
network: { latencyMs: 5 }
untilMs: 9000
deadlineMs: 9000
map: ["alice phones          api"]
cards:
  api: ["busy {busy}", "queue {queue}"]
called: { api: the API }
words: { nothing: news, reads: got, waits: waiting }
story:
  asks read: "{client} {opens|open} the news"
  answered read: "{client} {gets|get} the news"
  asks again: "Timeout: {node} {retries|retry}"
  lost request: ""
  cannot reach: ""
  refused-at-live-node: ""
workloads:
  alert: { clients: [phones], ratePerS: 10000, every: even, count: 32, startMs: 100, mix: { read: 1 }, keys: [news] }
charts:
  - title: requests
    intervalMs: 200
    rates:
      - { say: sent, measure: messages of clients }
      - { say: answered, measure: ok }
keys:
  w: { do: read(alice news), label: Alice opens the news }
  k: { do: crash(api) restart(api)@3000, label: restart the API, tells: The API goes down for 3 s }
knobs:
  who:
    values:
      alice: { without: [phones] }
      phones: { without: [alice] }
  retries:
    key: r
    restarts: true
    values:
      three: { label: "3", set: { client.retries: 3 } }
      six: { label: "6", set: { client.retries: 6 } }
      twenty: { label: "20", set: { client.retries: 20 } }
  backoff:
    key: b
    restarts: true
    values:
      "off": {}
      "on": { set: { client.backoff: exponential } }
  jitter:
    key: j
    restarts: true
    values:
      "off": {}
      "on": { set: { client.jitter: full } }

predictions:
  - id: herd
    ask: 32 phones call an API at the same instant. It takes 4 requests at a time and drops the rest. With immediate retries they send 144 requests. How many with exponential backoff, without jitter?
    run: { knobs: { who: phones, retries: twenty, backoff: "on" } }
    options:
      - say: About 40
        why: That would need the retries to arrive one by one, but all phones wait equally long.
        truth: measure calls of api <= 50
      - say: About 70
        why: Longer waits move the waves apart, but make none of them smaller.
        truth: measure calls of api >= 51 and measure calls of api <= 100
      - say: About 140
        why: The phones fail together and return together, so each wave still serves only four.
        truth: measure calls of api = 144
  - id: comeback
    ask: 32 phones call an API that is down for 3 s. They retry up to 20 times, with backoff and jitter. The API takes 4 requests at a time, 25 ms each. How many phones are served within 3 s of its return?
    run: { knobs: { who: phones, retries: twenty, backoff: "on", jitter: "on" }, do: k@0, untilMs: 6000 }
    options:
      - say: Four
        why: That happens without jitter, when they all return in one wave.
        truth: measure ok <= 8
      - say: About half
        why: No wait is longer than 2 s, and the API can serve 80 requests in that time.
        truth: measure ok >= 9 and measure ok <= 24
      - say: All 32
        why: Their random waits have spread them out, so the queue has room.
        truth: measure ok = 32

goals:
  - id: used-up
    say: Use up Alice's retries
    steps:
      - { say: the API is down, when: did crash }
      - { say: Alice gives up, when: alice.read unknown }
    tips:
      - How long do four attempts of 200 ms last?
      - Let her ask just after the API goes down.
      - Press k, w and space.
    solution: k@0 w@100
    wrong:
      - { do: w@100, because: "The API was up, so the first attempt worked." }
  - id: outlast
    say: Outlast the 3 s restart
    steps:
      - { say: Alice gets the news, when: alice ok }
      - { say: at most 8 requests, when: measure messages of alice <= 8, now: "{messages of alice} sent" }
    lost:
      - { when: alice.read unknown, because: Her last retry came before the API was back. }
    tips:
      - Add up her timeouts and waits. When does the last attempt start?
      - Three retries end too soon, even with backoff. Twenty without it are too many.
      - Press r, b and space.
    solution: { knobs: { retries: six, backoff: "on" }, do: k@0 w@100 }
    wrong:
      - { knobs: { backoff: "on" }, do: k@0 w@100, because: Her third and last retry starts after only 1.3 s. }
      - { knobs: { retries: twenty }, do: k@0 w@100, because: She sends five requests a second to a dead server. }
  - id: spread
    say: Break up the herd
    steps:
      - { say: all 32 served within 3 s, when: measure ok >= 32 and measure latency max <= 3000, now: "{ok} served" }
      - { say: at most 120 requests, when: measure messages of phones <= 120, now: "{messages of phones} sent" }
    lost:
      - when: measure unserved >= 1 and knob jitter=on and knob backoff=off
        because: Without backoff there is no wait to randomise.
      - { when: measure unserved >= 1, because: A phone has run out of retries. }
    tips:
      - What does jitter do to a wait of zero?
      - Jitter needs backoff, and unlucky phones need more than three retries.
      - Press r, b, j and space.
    solution: { knobs: { who: phones, retries: six, backoff: "on", jitter: "on" } }
    wrong:
      - {
          knobs: { who: phones, retries: twenty, jitter: "on" },
          because: Without backoff there is no wait to randomise.,
        }

claims:
  - id: waves
    say: Without jitter the herd sends 144 requests, with or without backoff.
    run: { knobs: { who: phones, retries: twenty }, over: { backoff: ["off", "on"] } }
    expect: measure calls of api = 144 and measure ok = 32
  - id: slower
    say: With backoff alone the last phone waits more than 8 s.
    run: { knobs: { who: phones, retries: twenty, backoff: "on" } }
    expect: measure latency max >= 8000
  - id: jittered
    say: With jitter all are served sooner, with fewer requests.
    run: { knobs: { who: phones, retries: twenty, backoff: "on", jitter: "on" } }
    seeds: 5
    expect: measure ok = 32 and measure calls of api <= 120 and measure latency max <= 3000
