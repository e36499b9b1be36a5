# The cluster of this lesson, and everything that can be done to it. "netsplit lesson check" makes every run below.
# A café keeps its prices in two places. Alice changes them in the office, and the till gets a copy.
nodes:
  alice: { role: client, at: office }
  office: { role: store }
  till: { role: store }
  bob: { role: client, at: till }
roles:
  client: { protocol: client, config: { timeoutMs: 1000 } }
  store: { protocol: primary-backup, config: { primary: office, reads: local, forward: true } }
network: { latencyMs: { uniform: { min: 60, max: 140 } } } # by chance, so claims are tried with many seeds
script: write(alice coffee 2)@0 # belongs to every run
openAtMs: 500 # by then both have the first price
untilMs: 4000
groups: { people: [alice, bob] }
hosts: { office: alice }
leavesOut: A real till also counts the money.
panels:
  prices: { kind: copies, key: coffee, holds: charges }
map:
  - "alice  office        till"
  - "                     bob"

# What the machines show, and the words in which the run is told.
cards: { store: ["${coffee}"] }
story:
  asks write: "{client} makes it ${value}"
  answered write: "{client} gets her OK"
  asks read: "{client} buys a coffee"
  answered read: "{client} pays ${value}"
  applied: "{node} has ${value}"
  stale-read: "{by} pays the old price"

# The learner's moves.
keys:
  w: { do: write(alice coffee 3), label: raise the price }
  r: { do: read(bob coffee), label: Bob buys a coffee }
  p: { do: cut(office|till), label: cut the cable }
refusals:
  w: { when: alice.write#2 invoked, because: Alice has already raised the price. }

# The switches. Each applies to a whole run, and changing one shows the result at once.
knobs:
  ok:
    key: o
    label: OK comes
    restarts: true
    values:
      early: { label: at once }
      late: { label: after copy, set: { store.mode: synchronous } }
  asks:
    key: b
    label: Bob asks
    restarts: true
    values:
      till: {}
      office: { set: { store.reads: primary } }

# What the learner is to bring about. The solution must reach it, and the wrong attempts must not.
goals:
  - id: old-price
    say: Bob pays the old price
    steps:
      - { say: Alice has her OK, when: alice.write#2 ok }
      - { say: the cable is cut, when: ever (did cut) }
      - { say: then Bob pays $2, when: see stale-read by bob }
    tips:
      - The till must not hear of the new price.
      - { text: Cut the cable before Alice raises the price., keys: [p] }
      - Press p, then w, then r.
    why: The office said OK before the till had the new price.
    lost: [{ when: bob.read ok =3, because: The till has the new price for good., advises: false }]
    remarks: [{ when: bob.read ok =2 and not alice.write#2 invoked, text: "The price has not changed yet, so $2 is right." }]
    solution: p@600 w@700 r@1500
    whatIf:
      - ask: What if the OK waits for the copy?
        change: ok=late
        why: The copy cannot cross the cut cable, so Alice gets no OK.
        truth: not alice.write#2 ok
      - ask: What if the cable stays whole?
        change: without(p@600)
        why: The copy reaches the till before Bob does.
        truth: bob.read ok =3
    wrong:
      - { do: w@700 r@1500, because: "The copy arrives before Bob does, so he pays the new price.", advises: false }
  - id: right-price
    say: The right price, quickly
    steps: # each step with a column appears in the table of tries
      - { say: no old price, when: bob.read ok =3, column: old prices, denies: true, total: "", now: "{stale-reads of bob}" }
      - { say: a short wait for Bob, when: measure latency of bob <= 50, column: Bob waits, now: "{latency of bob} ms", because: Bob's question crosses the cable twice. }
      - { say: Alice has her OK, when: alice.write#2 ok, column: Alice waits, now: "{latency of alice max} ms" }
    needs: [ok] # tests that the goal fails without this remedy
    tradeoff: true # tests that turning everything on fails too
    tips:
      - Somebody has to wait for the cable. Who can afford to?
      - Bob is quick only if he asks the till.
      - Let the OK come after the copy, and let Bob ask the till.
    why: Now Alice waits for the cable, so that Bob does not have to.
    solution: { knobs: { ok: late }, do: "w@600 r@when(alice.write#2 ok)+1" }

# What the learner says before it happens. The run decides which answer is right: exactly one truth holds at its end.
predictions:
  - id: no-fault
    ask: The cable is fine this time. Alice raises the price, and Bob buys a coffee as soon as she has her OK. What does he pay?
    # Without the +1 ms, the read would begin at the instant of the OK and count as concurrent with the write.
    run: { do: "w@600 r@when(alice.write#2 ok)+1", untilMs: 1500 }
    exact: true
    options:
      - say: $3, the new price
        why: The till does not have the new price yet.
        truth: bob.read ok =3
      - say: $2, the old price
        why: The office says OK before the copy has reached the till.
        truth: bob.read ok =2
      - say: He gets no price
        why: The till answers with what it has and asks nobody.
        truth: not bob.read ok

results:
  - { say: Bob pays, answer: bob.read, is: "${value}" }
  - { say: The copies hold, stored: coffee, of: "office,till", on: [bob-pays-too-little] }
  - { say: New price at, who: "* has coffee=3", of: "office,till", on: [bob-pays-too-little] }
  - { say: The answer, prediction: no-fault, on: [and-without-a-fault] }
  - { say: Coffees sold, served: bob, on: [an-ok-is-not-a-copy] }
  - { say: Alice waits, wait: alice.write, on: [somebody-has-to-wait] }
  - { say: The copy takes, time: till has coffee=3, since: office has coffee=3, on: [somebody-has-to-wait] }
  - { say: Up to date, howMany: "* has coffee=3", of: "office,till", on: [try-it-yourself] }
  - { say: The till is down, duration: till is down, atMs: 2000, on: [try-it-yourself] }
  - { say: Requests, count: sent request from bob, on: [a-busy-till] }
  - { say: Longest wait, peak: latency of bob max, on: [a-busy-till] }
  - say: The till charges
    is: [{ text: the new price, when: till has coffee=3 }, "${till.coffee}"]
    outlivesCrash: true
    on: [closing-time]
  - { say: Bob's timeout, is: "{option bob.timeoutMs}", on: [closing-time] }

whatIf:
  and-without-a-fault:
    - ask: What if the till crashes?
      change: crash(till)@550
      why: Bob asks only the till, so nobody tells him a price.
      truth: not bob.read ok
    - ask: What if Bob asks the office?
      change: asks=office
      why: The office had the new price before it said OK.
      truth: bob.read ok =3

# What the lesson says about runs in general.
claims:
  - id: honest-and-on-time
    say: The till is honest, and its clock is right.
    run: { do: w@600 }
    expect: not till is lying and measure clock of till = 0
  - id: the-copy-arrives
    say: A second after her OK everybody pays the new price.
    run: { do: "w@600 r@when(alice.write#2 ok)+1000" }
    seeds: 20
    expect: bob.read ok =3
