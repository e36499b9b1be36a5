title: A tour of the fallacies
suits: You run services, and want to avoid the next outage.
about: Eight false assumptions that programmers make about networks. You break a system that was built on each of
  them, and see the remedy. You need no earlier lesson.
recap: You have seen remedies such as idempotency keys, batching, TLS, and expand and contract.
minutes: 60
stops:
  - lesson: fallacies/reliable
    title: "Fallacy 1: The network is reliable"
    remedy: Set timeouts, and retry in one layer, with the same idempotency key.
    pages:
      - one-click-three-machines
      - the-bank-freezes
      - charge-her-once
      - be-the-gateway
    practice:
      - incident: 6
  - lesson: fallacies/latency
    title: "Fallacy 2: Latency is zero"
    remedy: Make fewer round trips, by asking for many things in one call.
    pages:
      - move-the-shop
      - page: buy-a-faster-line
        scene: A loop with one call per item is the N+1 problem.
      - two-and-a-half-minutes
      - how-big-a-batch
    practice:
      - exercise: n-plus-one
  - lesson: fallacies/bandwidth
    title: "Fallacy 3: Bandwidth is infinite"
    remedy: Fetch only what is shown, and put a rate limit on bulk transfers.
    pages:
      - page: two-in-the-morning
        scene: Even the links between your own machines can fill up.
      - small-messages-wait-too
      - a-rate-limit
      - send-what-is-shown
  - lesson: fallacies/secure
    title: "Fallacy 4: The network is secure"
    remedy: Encrypt with TLS, check the certificate, and authenticate every caller.
    pages:
      - page: somebody-else-s-wi-fi
        scene: Your messages cross machines that other people own.
      - now-it-is-encrypted
      - check-who-answers
      - your-turn
  - lesson: fallacies/topology
    title: "Fallacy 5: Topology does not change"
    remedy: Look addresses up again, and try the next one if you cannot connect.
    pages:
      - two-addresses-in-a-file
      - ask-for-the-name
      - a-shorter-memory
      - a-list-that-keeps-itself
      - your-turn
    practice:
      - incident: 9
  - lesson: fallacies/administrator
    title: "Fallacy 6: There is one administrator"
    remedy: Run old and new side by side (expand and contract), and probe from outside.
    pages:
      - page: somebody-else-s-setting
        scene: Nobody is in charge of the whole path of a request.
      - sunday-2-am
      - page: change-without-a-gap
        scene: "Side by side takes three steps: trust both issuers, show the new certificate, and drop the old."
      - old-and-new-side-by-side
      - page: twelve-hours
        scene: Back to the CDN's setting.
  - lesson: fallacies/transport-cost
    title: "Fallacy 7: Transport cost is zero"
    remedy: Send only the fields that are used, and compress them only once.
    pages:
      - a-name-under-each-comment
      - send-less
      - or-make-it-smaller
      - page: cheap-and-slow
        closing: The remedy is to compress once, and keep the result.
  - lesson: fallacies/homogeneous
    title: "Fallacy 8: The network is homogeneous"
    remedy: Send packets that fit every path, and negotiate formats and encodings.
    pages:
      - page: make-a-black-hole
        scene: Not all paths are alike, or homogeneous.
      - page: make-it-fit
        scene: Now you run only the server.
      - m-ller
      - a-name-for-bob
      - your-turn
questions:
  - from: fallacies
    id: retries-in-layers
  - from: fallacies/latency
    id: rounds
  - from: fallacies
    id: behind-the-backup
  - from: fallacies/secure
    id: hijacked-lookup
  - from: fallacies/topology
    id: busy-clients-stay
  - from: fallacies
    id: late-partner
  - from: fallacies
    id: parsed-twice
  - from: fallacies/homogeneous
    id: assumed-encoding
next:
  - open: fallacies/backoff
    why: You saw retries turn one click into 27 calls. This lesson shows how long to wait between them.
  - open: challenges/containing-failure
    why: How one slow dependency takes a whole service down, and how a circuit breaker or a bulkhead stops that.
  - open: fallacies
    why: The whole lessons add circuit breakers, caching, zero trust and version skew, and more puzzles.
  - open: essentials
    why: CAP, PACELC, BASE, clocks and failures, in another hour.
  - open: onward/game-day
    why: You are on call, and have to find the cause of each outage in logs, metrics and traces.
