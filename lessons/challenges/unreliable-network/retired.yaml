# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: gap
    position: 3
    ask: A speaker deduplicates songs and keeps them in order. A is lost, and B and C arrive long before its retry. What is in the queue in the end?
    run: { knobs: { memory: "on", order: "on" }, do: x@100 w@200, untilMs: 1200 }
    options:
      - {
          say: BCA,
          why: "B has number 2, so the speaker knew that one song was missing.",
          truth: speaker has songs=BCA,
        }
      - { say: ABC, why: The speaker held B and C back until A's retry filled the gap., truth: speaker has songs=ABC }
      - {
          say: BC,
          why: "The speaker had never seen number 1, so the retry was not a duplicate.",
          truth: speaker has songs=BC,
        }

goals:
  - id: twice
    position: 3
    say: One song is queued twice
    when: see duplicate-applied by alice and alice.append ok min 3
    why: The song arrived twice, and nothing told the speaker that the second one was a copy.
    tips:
      - The phone sends a song again when it hears nothing for 0.4 s.
      - Lose a message that is sent after the song is queued.
      - Press d, then w and space.
    solution: d@100 w@200
    wrong:
      - { do: x@100 w@200, because: "The song was lost, so the second attempt is the only one that arrives." }
      - { do: w@200, because: "Nothing happened to any message." }
  - id: overtaken
    position: 4
    say: The songs are in the wrong order
    when: see out-of-order by alice and alice.append ok min 3
    why: The speaker queues songs as they arrive, so a later song can overtake one that needs a retry.
    tips:
      - One song has to arrive later than the others.
      - Lose a song. The phone sends it again after 0.4 s.
      - Press !, then x, w and space.
    solution: x@100 w@200
    wrong:
      - { do: w@200, because: "Nothing happened to any message." }
  - id: patience
    position: 5
    tradeoff: true
    needs: [timeout]
    say: Retry soon, but not too soon
    why: That worked because you knew B's delay. A real network has no limit on delays, so any timeout can cause a duplicate.
    steps:
      # "alice open" lets a failing run go on until every song has arrived.
      - { say: only A is retried, when: alice.append ok min 3 and (measure messages of alice <= 4 or alice open) }
      - { say: all acked within 0.9 s, when: alice.append ok min 3 and measure latency of alice max <= 900 }
    lost:
      - {
          when: alice.append ok min 3 and measure messages of alice >= 5 and measure calls of speaker >= 4,
          because: "B was only late, but the timeout ran out before its ack was back.",
        }
      - {
          when: alice.append ok min 3 and not measure latency of alice max <= 900,
          because: "The phone waited out the whole timeout before it retried A.",
        }
    tips:
      - When does B's ack arrive? And how long does A's retry take?
      - B needs 0.5 s, plus the way back. A needs one timeout, plus the way there and back.
      - Press r until the timeout is 0.7 s.
    solution: { knobs: { timeout: long }, do: b@0 w@0 }
    wrong:
      - { knobs: { timeout: half }, do: b@0 w@0, because: "B arrives after 0.5 s, but its ack has to travel too." }
      - { knobs: { timeout: longest }, do: b@0 w@0, because: "The phone waited a whole second before it retried A." }
  - id: straight
    position: 6
    needs: [memory, order]
    say: Survive both faults
    why: One number does both jobs. A repeated number reveals a duplicate, and a skipped one shows that a song is still missing.
    steps:
      - { say: the queue reads ABC, when: speaker has songs=ABC and did release and measure lost of speaker >= 1 }
      - { say: every song is acked, when: alice.append ok min 3 }
    tips:
      - A lost ack causes a duplicate, and a late song causes reordering.
      - Each remedy deals with only one of the two.
      - Press i, s and space.
    solution: { knobs: { memory: "on", order: "on" }, do: l@0 d@0 w@0 }
    wrong:
      - { knobs: { memory: "on" }, do: l@0 d@0 w@0, because: "No song is queued twice, but B and C still overtake A." }
      - { do: l@0 d@0 w@0, because: "The speaker queues whatever arrives." }
      - {
          knobs: { order: "on" },
          do: l@0 d@0 w@0,
          because: "The queue is right, but the speaker drops the repeated song without an ack.",
        }
