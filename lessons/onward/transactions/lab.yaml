# An agency books the last seat of an airline and the last room of a hotel for Alice. Bob wants that seat, too.
nodes:
  alice: { role: client, at: agency }
  agency: { role: agency }
  airline: { role: partner }
  hotel: { role: partner }
  bob: { role: client, at: airline }
  carol: { role: client, at: hotel }
roles:
  client: { protocol: client, config: { stick: true, timeoutMs: 8000 } }
  agency: { protocol: commit-coordinator, config: { participants: [airline, hotel] } }
  partner: { protocol: commit-participant }
network: { latencyMs: 100 }
openAtMs: 500
untilMs: 6000
deadlineMs: 8000
map:
  - "airline               hotel"
  - "bob                        "
  - "alice     agency      carol"
cards:
  agency: ["{decided}", "{saga}"]
  partner: ["{trip}", "{lock}"]
words:
  {
    no trip: not sold,
    nothing: nobody,
    no decided: "",
    no saga: "",
    no lock: "",
    reads: sees,
    "true": done,
    "false": full,
  }
called: { agency: the agency, airline: the airline, hotel: the hotel }
story:
  asks write: "{client} asks to book"
  answered write: "{client} gets an OK"
  waits for the decision: ""
  promises: "{node} {locks|lock} and {votes|vote} yes"
  airline decided: "The airline {value}s and unlocks"
  hotel decided: "The hotel {value}s and unlocks"
  asks read: "{client} looks at the seat"
  answered read: "{client} finds {value} on the seat"
  duplicate recognised: "{node} repeats its first answer"
  step done: "{server} confirms the booking"
  lost request: "{from} cannot reach {to}"
  step refused: "{server} is full"
  # The checkers take the seat and the room for copies of one value, which they are not.
  stale-read: ""
  new-then-old: ""
  dirty-read: ""
  unacked-but-kept: ""
  refused-at-live-node: ""
  diverged: ""
  converged: ""
keys:
  w: { do: write(alice trip Alice), label: Alice books }
  r: { do: read(bob trip), label: Bob looks }
  c: { do: write(carol trip Carol), label: Carol takes the room }
  k: { do: crash(agency), label: kill the agency, tells: The agency crashes }
  K: { do: restart(agency), label: restart the agency, tells: The agency is back }
  x: { do: crash(airline), label: kill the airline, tells: The airline crashes }
  X: { do: restart(airline), label: restart the airline, tells: The airline restarts }
  p: { do: cut(agency|airline) drop(replicate to airline), label: cut off the airline, tells: The airline is cut off }
knobs:
  method:
    values:
      two-phase: { label: two-phase commit, without: [carol] }
      saga:
        roles:
          agency: { protocol: saga, config: { steps: [airline, hotel] } }
          partner: { protocol: server, config: { deduplicate: true } }

predictions:
  - id: in-doubt
    ask: In two-phase commit the airline has voted yes and locked its seat. Then it hears nothing more from the agency. What does it do?
    run: { do: w@350 p@552 k@700 r@800, untilMs: 4000 }
    options:
      - say: It frees the seat after a timeout
        why: Then Alice would have an OK and a room, but no seat.
        truth: bob.read ok and not airline has trip=Alice
        misconceptions: [timeouts-end-a-promise]
      - say: It gives Alice the seat
        why: For all it knows, the hotel has voted no.
        truth: airline has trip=Alice
        misconceptions: [timeouts-end-a-promise]
      - say: It keeps the seat locked
        why: It cannot know what the agency has decided.
        truth: airline shows lock=locked and bob.read open and hotel has trip=Alice and alice ok
  - id: recovery
    ask: In two-phase commit the airline crashes just after voting yes. The agency gets a yes from both airline and hotel. A second later the airline restarts. What does Alice end up with?
    run: { do: w@390 x@510 X@1510, untilMs: 2500 }
    options:
      - say: Only the room
        why: The airline has lost its memory, but not its disk.
        truth: hotel has trip=Alice and not airline has trip=Alice
      - say: Seat and room
        why: The airline finds its vote on disk and learns the decision.
        truth: airline,hotel has trip=Alice and alice ok
      - say: No booking at all
        why: With two yes votes the agency commits, and that is final.
        truth: not hotel has trip=Alice
  - id: half-done
    ask: A saga has booked Alice's seat. The hotel is full, but the agency dies before it hears that. What does Bob see when he looks at the seat?
    run: { knobs: { method: saga }, do: c@100 w@250 k@600 r@3000, untilMs: 3500 }
    options:
      - id: nothing-he-has-to-wait
        say: The seat is locked
        why: The airline holds no lock, so it answers at once.
        truth: bob.read open
        misconceptions: [sagas-are-isolated]
      - id: alice-has-the-seat
        say: The seat is Alice's
        why: The step is committed, and nobody has cancelled it.
        truth: bob.read ok =Alice
      - id: the-seat-is-free-again
        say: The seat is free
        why: Only the agency would cancel it, and it is dead.
        truth: bob.read ok and not bob.read ok =Alice
        misconceptions: [compensation-is-rollback]

goals:
  - id: blocked
    say: Keep Bob waiting
    steps:
      - { say: the seat is locked, when: airline shows lock=locked }
      - { say: Bob has waited for 2 s, when: measure waiting of bob >= 2, now: "{waiting of bob} s so far" }
    tips:
      - Only the agency's decision unlocks the seat.
      - Kill the agency before the votes reach it.
      - Press w, then → until the seat is locked. Then k, r and space.
    solution: w@600 k@750 r@1000
    wrong:
      - { do: k@600 w@700 r@1000, because: "The agency died before it asked anybody, so nothing is locked." }
      - { do: w@600 k@1500 r@1600, because: The airline had already heard the decision. }
  - id: seen
    say: Turn Bob away for nothing
    knobs: { method: saga }
    steps:
      - { say: Bob sees Alice on the seat, when: bob.read ok =Alice }
      - { say: Alice gets no trip, when: alice.write fail }
    tips:
      - Watch the airline's card while the saga runs.
      - Bob has to look before the agency cancels.
      - Press w, then → until Alice has the seat. Then r and space.
    solution: { knobs: { method: saga }, do: c@100 w@600 r@850 }
    wrong:
      - {
          knobs: { method: saga },
          do: c@100 w@600 r@2000,
          because: "Bob looked before the seat was booked, or after it was cancelled.",
        }

claims:
  - id: both
    say: Without faults both methods book the seat and the room.
    run: { do: w@600, over: { method: [two-phase, saga] } }
    expect: alice ok and airline,hotel has trip=Alice
  - id: hidden
    say: With two-phase commit Bob never sees a booking that is aborted.
    run: { do: cut(agency|hotel)@550 w@600 r@$at, over: { at: ["650", "750", "1000", "1300"] } }
    expect: alice.write fail and bob.read ok and not bob.read ok =Alice
  - id: resumed
    say: An agency that comes back finishes its saga and frees the seat.
    run: { knobs: { method: saga }, do: c@100 w@250 k@600 K@2000 r@3000 }
    expect: alice.write fail and bob.read ok and not bob.read ok =Alice and hotel has trip=Carol
