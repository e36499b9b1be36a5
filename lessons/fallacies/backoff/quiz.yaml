items:
  - id: total-wait
    kind: estimate
    stem: A client waits 1 s before its first retry and doubles the wait, up to a cap of 8 s. Without jitter, how long does it wait in all over six retries?
    misconceptions: [retries-cost-nothing]
    unit: seconds
    answer: 31
    within: 1.1
    why: The waits are 1, 2, 4, 8, 8 and 8 s.
    low: Add up all six waits. The last three take 8 s each.
    high: The doubling stops at the cap of 8 s.
  - id: no-jitter
    kind: line
    stem: After a long outage, these clients all retry exactly 30 s apart. Which line removes their jitter?
    misconceptions: [backoff-spreads-clients]
    language: ts
    code: |
      async function pause(attempt) {
        let ms = 100
        ms *= 2 ** attempt
        ms *= 0.5 + Math.random()
        ms = Math.min(ms, 30_000)
        await sleep(ms)
      }
    options:
      - { line: 2, why: Clients may share the first value as long as the final wait is random. }
      - { line: 3, why: "This is the backoff, and the next line randomises it." }
      - { line: 4, why: This spreads the waits between half and one and a half times the backoff. }
      - {
          line: 5,
          right: true,
          why: "Once every random wait exceeds the cap, all become 30 s. Cap first, then randomise.",
        }
  - id: steady-load
    kind: single
    stem: 100 new calls a second go to a service that has been down for an hour. Each is retried 4 times, with backoff and jitter. How many requests are sent a second?
    options:
      - {
          say: About 100,
          why: The retries of earlier calls come on top of the new ones.,
          misconception: retries-cost-nothing,
        }
      - { say: About 200, why: "Doubling a wait postpones a retry, but does not remove it." }
      - {
          say: About 500,
          right: true,
          why: "Each call makes five attempts sooner or later. A retry budget or circuit breaker would cut that.",
        }
