# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: comeback
    position: 2
    ask: 32 phones call an API that is down for 3 s. They retry up to 20 times, with backoff and jitter. The API takes 4 requests at a time, 25 ms each. How many phones are served within 3 s of its return?
    run: { knobs: { who: crowds, retries: twenty, backoff: "on", jitter: "on" }, do: k@0 z@0, untilMs: 6000 }
    options:
      - say: Four
        why: That happens when all arrive at once, but jitter has spread them out.
        truth: measure ok of phones <= 8
      - say: About half
        why: No wait is longer than 2 s, and the API can serve 80 requests in that time.
        truth: measure ok of phones >= 9 and measure ok of phones <= 24
      - say: All 32
        why: Their random waits have spread them out, so the queue has room.
        truth: measure ok of phones = 32

goals:
  - id: used-up
    position: 1
    say: Use up Alice's retries
    why: Four attempts of 0.2 s are over in 0.8 s. The restart takes 3 s, so none of them had a chance.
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
    position: 2
    tradeoff: true
    needs: [retries, backoff]
    say: Be patient, but not too long
    why: Backoff stretches six attempts over 4.1 s, past the restart. One more retry would keep Bob waiting for 6.5 s.
    steps:
      - { say: Alice gets the news with at most 8 attempts, when: alice ok and measure messages of alice <= 8 }
      # Six attempts with backoff end after 4.3 s, and twenty-one without it after 4.2 s.
      - { say: Bob gives up within 5 s, when: bob.read unknown and (knob backoff=off or measure messages of bob <= 6) }
    lost:
      - { when: alice.read unknown, because: Alice's last retry came before the API was back. }
      - {
          when: measure messages of alice >= 9,
          because: "Without backoff, Alice sends five requests a second to a dead server.",
        }
      - {
          when: measure waiting of bob >= 5,
          because: "Bob has retries left, so he is still waiting for an API that will not return.",
        }
    tips:
      - Add up the timeouts and the waits. Which attempt is the first to start after 3 s?
      - With backoff, attempts start at 0, 0.3, 0.7, 1.3, 2.3, 4.1 and 6.3 s.
      - Press r twice, then b and space.
    solution: { knobs: { who: pair, retries: five, backoff: "on" }, do: k@0 w@0 x@0 }
    wrong:
      - {
          knobs: { who: pair, backoff: "on" },
          do: k@0 w@0 x@0,
          because: Alice's third and last retry starts after only 1.3 s.,
        }
      - {
          knobs: { who: pair, retries: six, backoff: "on" },
          do: k@0 w@0 x@0,
          because: "Bob's sixth retry starts only after 6.3 s.",
        }
      - {
          knobs: { who: pair, retries: twenty },
          do: k@0 w@0 x@0,
          because: Alice sends five requests a second to a dead server.,
        }
