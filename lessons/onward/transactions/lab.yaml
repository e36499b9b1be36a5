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
panels:
  messages:
    kind: table
    title: two-phase commit
    columns: [airline, agency, hotel]
    cellWidth: 10
    rows:
      - label: before
        cells: [seat free, [{ text: Alice books, when: alice.write invoked }, ""], room free]
      - label: phase 1
        when: measure messages of agency >= 2
        cells: [{ text: ← prepare, tint: blue }, { text: "[asks]", tint: blue }, { text: prepare →, tint: blue }]
      - label: ""
        when: measure messages of airline >= 1
        cells: [{ text: "yes →\nseat locked", tint: magenta }, "", { text: "← yes\nroom locked", tint: magenta }]
      - label: phase 2
        when: agency shows decided=commit or alice ok
        cells: [{ text: ← commit, tint: cyan }, { text: "[decides]", tint: cyan }, { text: commit →, tint: cyan }]
      - label: ""
        when: airline has trip=Alice
        cells:
          [{ text: "[booked]", tint: cyan }, "", [{ text: "[booked]", when: hotel has trip=Alice, tint: cyan }, ""]]
  phases:
    kind: timeline
    title: two-phase commit
    axisMs: 400
    rows:
      - label: agency
        bar:
          - { text: down, when: agency is down, tint: bad }
          - { text: prepare?, when: measure fact votes of agency >= 0, tint: blue }
          - { text: commit, when: agency shows decided=commit, tint: cyan }
          - { text: abort, when: agency shows decided=abort, tint: old }
      - label: seat
        bar:
          - { text: "yes, locked", when: airline shows lock=locked, tint: magenta }
          - { text: Alice's, when: airline has trip=Alice, tint: cyan }
          - { text: free, tint: old }
      - label: room
        bar:
          - { text: "yes, locked", when: hotel shows lock=locked, tint: magenta }
          - { text: Alice's, when: hotel has trip=Alice, tint: cyan }
          - { text: free, tint: old }
      - label: Bob
        bar: { text: waits for the seat, when: bob.read open, tint: bad }
  doubt:
    kind: table
    title: who knows the decision?
    columns: [voted, decision, now]
    rows:
      - label: agency
        cells:
          - ""
          - [{ text: "[commit]", when: agency shows decided=commit or alice ok, tint: cyan }, ""]
          - [{ text: down, when: agency is down, tint: bad }, running]
      - for: hotel,airline
        label: "*"
        cells:
          - [{ text: "yes", when: "* shows lock=locked or * has trip=Alice" }, { text: on disk, when: "* is down" }, ""]
          - [{ text: "[commit]", when: "* has trip=Alice", tint: cyan }, { text: not heard, tint: lit }]
          - - { text: down, when: "* is down", tint: bad }
            - { text: "[locked]", when: "* shows lock=locked", tint: magenta }
            - { text: "[Alice's]", when: "* has trip=Alice", tint: cyan }
            - free
    notes:
      - { text: "in doubt: the airline may not decide alone", when: agency is down and bob.read open, tint: lit }
      - { text: Bob waits for the lock, when: bob.read open, tint: bad }
  patience:
    kind: timeline
    title: two bookings
    aside: "timeout {knob timeout}"
    axisMs: 4000
    rows:
      - label: hotel
        bar:
          - { text: never votes, when: alice.write#1 open, tint: old }
          - { text: is slow, when: alice.write#2 open, tint: old }
      - label: agency
        bar: { text: waits, when: measure fact votes of agency >= 0, tint: blue }
        marks:
          - { when: alice.write#1 fail, text: abort }
          - { when: alice.write#2 fail, text: { text: abort, tint: bad }, sign: bad }
          - { when: alice.write#2 ok, text: { text: commit, tint: ok }, sign: ok }
      - { label: seat, bar: { text: locked, when: airline shows lock=locked, tint: magenta } }
      - { label: Bob, bar: { text: waits, when: bob.read open, tint: bad } }
  steps:
    kind: timeline
    title: a saga, step by step
    axisMs: 700
    rows:
      - label: agency
        bar:
          - { text: down, when: agency is down, tint: bad }
          - { text: get seat, when: agency shows saga="step 1", tint: blue }
          - { text: get room, when: agency shows saga="step 2", tint: blue }
          - { text: undo seat, when: agency shows saga="cancel 1", tint: lit }
      - label: room
        marks: [{ note: step refused, text: none left, sign: bad }]
      - label: seat
        bar:
          - { text: booked for Alice, when: airline has trip=Alice, tint: cyan }
          - { text: free, when: agency shows saga="cancel 1" or agency shows saga=cancelled, tint: old }
  saga:
    kind: timeline
    title: what Bob sees of the saga
    axisMs: 700
    rows:
      - label: agency
        bar:
          - { text: down, when: agency is down, tint: bad }
          - { text: get seat, when: agency shows saga="step 1", tint: blue }
          - { text: get room, when: agency shows saga="step 2", tint: blue }
          - { text: undo seat, when: agency shows saga="cancel 1", tint: lit }
      - label: room
        marks: [{ note: step refused, text: none left, sign: bad }]
      - label: seat
        bar:
          - { text: booked for Alice, when: airline has trip=Alice, tint: cyan }
          - { text: free, when: agency shows saga="cancel 1" or agency shows saga=cancelled, tint: old }
      - label: Bob
        marks:
          - when: delivered reply to bob
            text: [{ text: "taken, so he leaves", when: airline has trip=Alice, tint: bad }, sees it free]
    notes:
      - { text: "The seat is empty, and Bob has gone.", when: bob.read ok =Alice and alice.write fail, tint: bad }
  silence:
    kind: table
    title: what the airline can tell
    columns: [it hears, decision, it should]
    rows:
      - label: "hotel voted\nyes (now)"
        cells:
          - [{ text: "[nothing]", when: airline shows lock=locked, tint: magenta }, ""]
          - [{ text: commit, when: agency shows decided=commit or alice ok, tint: cyan }, ""]
          - [{ text: book, when: agency shows decided=commit or alice ok, tint: cyan }, ""]
      - label: "had the hotel\nvoted no"
        cells: [{ text: "[nothing]", tint: magenta }, abort, release]
    frames:
      - columns: [1]
        label: { text: "the same silence: it cannot choose", when: agency is down and airline shows lock=locked }
    notes:
      - { text: "The seat stays locked, and Bob waits.", when: bob.read open, tint: bad }
  log:
    kind: table
    title: the agency's log, on disk
    aside: [{ text: agency down, when: agency is down, tint: bad }, agency running]
    columns: [key, answer]
    cellWidth: 13
    rows:
      - label: get seat
        cells: ["1", [{ text: "[booked]", when: measure messages of agency >= 2, tint: cyan }, none yet]]
      - label: get room
        when: measure messages of agency >= 2
        cells:
          [
            [{ text: "2, sent twice", when: measure messages of agency >= 3, tint: lit }, "2"],
            [{ text: "[full]", when: measure messages of agency >= 4, tint: bad }, { text: none yet, tint: lit }],
          ]
      - label: undo seat
        when: measure messages of agency >= 4
        cells: ["3", [{ text: "[cancelled]", when: alice.write fail, tint: cyan }, { text: none yet, tint: lit }]]
called: { agency: the agency, airline: the airline, hotel: the hotel }
story:
  asks write: "{client} asks to book"
  answered write: "{client} gets an OK"
  waits for the decision: ""
  promises: "{node} {locks|lock} and {votes|vote} yes"
  airline decided: "The airline {value}s and unlocks"
  hotel decided: "The hotel {value}s and unlocks"
  asks read: "{client} looks at the seat"
  answered read: "{client} sees who has the seat: {value}"
  duplicate recognised: "{node} knows that key, and repeats its answer"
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
  b:
    do: >-
      cut(agency|hotel) write(alice trip Alice) read(bob trip)@110
      heal@when(alice.write fail) link(agency|hotel latencyMs=600)@when(alice.write fail)
      write(alice trip Alice)@when(alice.write fail)+400
    label: book twice
    tells: The hotel misses the first request
knobs:
  timeout:
    key: m
    label: vote timeout
    restarts: true
    values:
      half: { label: 0.5 s }
      one: { label: 1 s, set: { agency.voteMs: 1000 } }
      longer: { label: 1.5 s, set: { agency.voteMs: 1500 } }
      long: { label: 2.5 s, set: { agency.voteMs: 2500 } }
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
    why: Only the agency's decision unlocks the seat. So its crash stops Bob, who has nothing to do with Alice's trip.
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
  - id: patience
    say: Wait just long enough
    needs: [timeout]
    tradeoff: true
    why: The slow vote takes a round trip, 1.2 s. A longer timeout forgives more slowness, but holds the locks longer when a vote never comes.
    steps:
      - { say: Bob waits under 2 s, when: bob.read ok and measure latency of bob max <= 2000 }
      - { say: the second try commits, when: alice.write#2 ok }
    lost:
      - { when: alice.write#2 fail, because: "The agency gave up before the slow hotel's yes came back." }
      - {
          when: measure latency of bob max >= 2001,
          because: "The seat stayed locked for the whole timeout, and Bob waited with it.",
        }
    tips:
      - How long is it from the agency's question to the slow hotel's answer?
      - The vote needs 2 × 0.6 s, and Bob waits for as long as the timeout.
      - Press m until the timeout is 1.5 s. Then b and space.
    solution: { knobs: { timeout: longer }, do: b@500 }
    wrong:
      - { knobs: { timeout: one }, do: b@500, because: "The agency gave up before the slow hotel's yes came back." }
      - {
          knobs: { timeout: long },
          do: b@500,
          because: "The seat stayed locked for the whole timeout, and Bob waited with it.",
        }
  - id: seen
    say: Turn Bob away for nothing
    why: The seat was booked for a trip that was still undecided, and no lock kept Bob from seeing that.
    knobs: { method: saga }
    steps:
      - { say: Bob sees the seat taken, when: bob.read ok =Alice }
      - { say: Alice gets no trip, when: alice.write fail }
    tips:
      - Watch the seat while the saga runs.
      - Bob has to look before the agency cancels.
      - Press w and space. When Alice has the seat, press r and space.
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
