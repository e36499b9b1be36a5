title: The essentials
suits: You are new to this, and want the big ideas first.
about: "The big ideas of the whole course, each in a cluster that you break yourself: CAP, PACELC, BASE, the
  challenges, failures and the fallacies. You need no earlier lesson."
recap: You have seen why retries need idempotency keys, what CP and AP give up, and why leaders need quorums.
minutes: 60
stops:
  - lesson: start/one-click
    title: One click, two charges
    pages:
      - alice-pays
      - page: a-slow-answer
        scene: A lost answer got Alice charged twice.
      - one-payment-one-number
      - your-turn
  - lesson: start/why-distribute
    pages:
      - a-shop-on-television
      - page: a-machine-dies
        scene: Nodes that work together form a distributed system.
      - nobody-notices
  - lesson: cap/consistency
    title: "CAP: consistency"
    pages:
      - the-wrong-gate
      - a-careful-store
      - the-c-of-cap
  - lesson: cap/cp-or-ap
    title: "CAP: CP or AP?"
    pages:
      - one-room-left
      - the-other-way
      - who-gets-the-room
      - a-refusal-or-an-apology
  - lesson: pacelc/latency-or-consistency
    title: "PACELC: latency or consistency"
    pages:
      - the-e-in-pacelc
      - two-payouts
      - be-berlin
  - lesson: base/basically-available
    title: "BASE: basically available"
    pages:
      - a-page-of-two-parts
      - page: sell-without-adverts
        scene: Doing without ads is graceful degradation.
      - basically-available
  - lesson: base/eventual-consistency
    title: "BASE: eventual consistency"
    pages:
      - page: the-concert-moves
        scene: Now for the E of BASE.
      - how-late-can-it-get
      - after-the-repair
      - your-turn
  - lesson: challenges/physical-clocks
    title: "Challenges: clocks disagree"
    pages:
      - page: open-then-shut
        scene: Messages get lost, and clocks disagree too.
      - page: the-older-write-wins
        closing: It is safer to let one leader put all writes in order.
  - lesson: challenges/crashed-or-slow
    title: "Challenges: partial failure"
    pages:
      - page: the-night-shift
        scene: Another challenge is to find out which part has failed.
      - three-fridges
      - page: the-same-silence
        closing: So whatever you do after an alarm must be safe if it is false.
    practice:
      - incident: 1
  - lesson: failures/symmetric-partition
    title: "Failures: split brain"
    pages:
      - page: one-leader
        scene: The hotel's leader needed a majority. This one does not.
      - two-leaders
      - the-cable-is-repaired
      - let-them-vote
      - page: two-leaders-one-majority
        closing: This assumes honest votes. Nodes that lie (Byzantine failures) have their own lesson.
      - your-turn
  - lesson: fallacies/reliable
    title: "Fallacy: the network is reliable"
    pages:
      - page: the-bank-freezes
        scene: Back to Alice's payment. It passes three layers on its way to the bank.
      - page: 27-calls-27-charges
        closing: The shop assumed that calls rarely fail. That is the first of eight fallacies about networks.
      - page: be-the-gateway
        scene: Now all attempts share one idempotency key.
    practice:
      - exercise: pay-once
  - lesson: fallacies/latency
    title: "Fallacy: latency is zero"
    pages:
      - page: a-thousand-prices
        scene: The second fallacy is that a call takes no time.
      - two-and-a-half-minutes
  - lesson: onward/game-day
    title: To take with you
    about: Seven things to remember.
    pages:
      - page: seven-things-to-take-away
        closing: "You have met two of the eight fallacies. The other six: bandwidth is infinite, the network is secure,
          topology does not change, there is one administrator, transport cost is zero, and the network is
          homogeneous."
    practice:
      - design: opening-night
questions:
  - from: cap/cp-or-ap
    id: three-cut-one-two
  - from: pacelc/latency-or-consistency
    id: second-fastest
  - from: base/basically-available
    id: which-line
  - from: challenges/physical-clocks
    id: close-stamps
  - from: failures/symmetric-partition
    id: what-is-it
  - from: fallacies/reliable
    id: four-layers
next:
  - open: eight-fallacies
    why: All eight fallacies in an hour, with a remedy for each.
  - open: interview
    why: It adds quorums, caching, circuit breakers, Raft and transactions in two hours. It passes over what you have
      read.
  - open: cap
    why: Six lessons on what the CAP theorem says and what it does not, each with a puzzle to solve.
  - open: challenges
    why: You have met three of the five challenges. These lessons add races, and how to debug them with logs and traces.
  - open: failures/byzantine
    why: The nodes on this route only crashed or were cut off. In this lesson they lie.
