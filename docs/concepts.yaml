# The index of syllabus.md: lesson, title of the page, and the concepts that it teaches. "(More)" means the part below "### More".
start/why-distribute:
  What you have built: [distributed system]
  A shop on television: [node, scalability, scaling up and out]
  Redundancy: [reliability, redundancy]
  Far away: [geographic distribution]
  A node dies: [load balancer]
  Parallel work: [parallel work]
  To remember: [starting simple]
start/one-click:
  One payment, one number: [idempotency key]
cap/consistency:
  Linearizability: [linearizability, coordination]
  The C of CAP: [consistency in CAP, strong consistency]
cap/availability:
  99.8 %, and a closed shop: [availability in CAP]
  CAP has no clock: [availability as a percentage]
  A single point of failure: [single point of failure]
cap/partition-tolerance:
  Partition tolerance: [partition tolerance]
  Nobody picks the P: [CAP triangle]
  Nobody picks the P (More): ["partitions: how often"]
cap/cp-or-ap:
  "CP: the minority waits": [CP, majority]
  "AP: everybody gets an answer": [AP]
  To remember: ["CP and AP: what each suits"]
cap/the-ca-myth:
  The proof: [CAP theorem, Brewer's theorem]
  The proof (More): [FLP]
  One node: [CA]
  Confirm now, replicate later: [failover]
cap/misconceptions:
  Causal consistency: [causal consistency]
  Repair the board (More): [session guarantees]
  '"It is all or nothing"': ["CAP: limitations", consistency models, sequential consistency]
  '"CAP tells you what to build"': ["CAP: misconceptions"]
  The price of an ordinary day: ["CAP: limitations"]
pacelc/latency-or-consistency:
  The E in PACELC: [PACELC, latency or consistency]
pacelc/four-quadrants:
  Two choices, four quadrants: [PA/EL]
  "PA/EC: two leaders": [PA/EC]
  "PC/EL: stale, no conflict": [PC/EL]
  "PC/EC: the majority decides": [PC/EC]
  To remember: ["PACELC: what each choice suits"]
pacelc/why-it-matters:
  Three questions: ["PACELC: why it matters", choosing a trade-off]
base/basically-available:
  Basically available: [basically available]
  Basically available (More): [BASE]
  n2 comes back (More): [hinted handoff]
base/soft-state:
  The taxis know it: [soft state]
  What is said only once: [hard state]
  Five offices: [gossip]
base/eventual-consistency:
  No limit: [eventual consistency]
  After the repair (More): [anti-entropy, convergence]
  What a limit costs: [bounded staleness]
base/conflict-resolution:
  Last write wins: [last write wins]
  Version vectors: [version vector]
  The application decides: [conflict resolution by the application]
  What a CRDT stores: [CRDT, tombstone]
base/acid-or-base:
  Bob starts again (More): [ACID, isolation level]
  What does an apology cost? (More): ["ACID and BASE: what each suits", scaling up and out]
base/tunable-consistency:
  If he waits a little (More): [time to consistency]
  They share a copy: [quorum]
  Repair what you meet: [read repair]
  Two and two do not meet: [sloppy quorum]
  To remember (More): [tunable consistency]
challenges/unreliable-network:
  Three troubles, two results: ["messages: lost, duplicated, reordered"]
  No right time to wait: [timeout]
  When to send again: [idempotence, exponential backoff, jitter]
  Three songs: [acknowledgement, retry]
  A new connection forgets: [sequence number]
  Get the queue right: [deduplication]
challenges/physical-clocks:
  The older write wins: [clock offset, time stamp, clock skew, clocks in transactions and caches]
  Time went back: [leap second, monotonic clock]
  A clock that runs fast: [clock drift]
  Asking made it worse: [clock synchronisation, NTP]
  Wait until it is past: [commit wait]
  The price of uncertainty: [TrueTime]
challenges/logical-clocks:
  Sushi loses: [happened before]
  Neither could know: [concurrent events]
  Count instead: [Lamport clock, logical clock]
  A number hides the conflict (More): [total order]
  One counter each: [vector clock]
  Time and a counter: [hybrid logical clock]
challenges/crashed-or-slow:
  The same silence: [partial failure]
  The night shift: [failure detector]
  Two ways to be wrong: [false positive and false negative]
  Two ways to be wrong (More): [grey failure]
  A timeout for each network: [adaptive timeout]
  How suspicious?: [phi-accrual detector]
  What you can count on (More): [FLP]
challenges/containing-failure:
  The failure spreads: [cascading failure]
  Healthy, and no use: [health check, redundancy]
  Stop asking: [circuit breaker]
  Keep a worker free: [bulkhead]
  A spare takes over: [failover]
challenges/non-determinism:
  Nothing broke: [non-determinism, lost update, race condition]
  Two guards: [pessimistic locking]
  One wins, the rest retry: [optimistic concurrency]
  Agree on one order: [consensus]
  Same order, same result: ["non-determinism: sources", deterministic commands]
challenges/debugging:
  The real order: [causality in logs]
  Follow one request: [correlation id, distributed tracing]
  Notice it sooner: ["logging: centralised and structured", observability, metrics, distributed profiling]
  The bug is gone: [heisenbug]
  The same bad luck again: [simulation testing, integration test, reproducing a bug]
  Shrink it: [chaos engineering]
  Try every order: [model checking, state space explosion]
  To remember (More): [canary deployment, blue-green deployment, feature flag, version compatibility]
failures/symmetric-partition:
  Alice's order is gone: [partition, split brain]
  Buy one or sell one (More): ["partitions: causes", witness]
  To remember (More): [symmetric partition]
failures/asymmetric-partition:
  An asymmetric partition: [asymmetric partition, "partitions: causes"]
  CheckQuorum: [CheckQuorum]
  PreVote: [PreVote]
  A partial partition: [partial partition]
failures/crash:
  Who is dead?: [heartbeat]
  Silence is all you hear (More): [fail-stop]
  No allergy known (More): [crash-stop, crash-recovery, "crashes: detecting and handling"]
  One is not enough (More): [2f + 1]
failures/omission:
  All is well, says the monitor: [omission failure]
  No gap at the end (More): [send and receive omission, "omissions: detecting"]
  Keep every sale (More): [message queue, "omissions: handling"]
failures/timing:
  Two owners of one lock: [timing failure, lease]
  Two owners of one lock (More): [garbage collection pause]
  Reading counts, too: [fencing token]
failures/too-late:
  The average hides it (More): [percentile, real-time system, service level agreement]
  Asking again makes it worse (More): [flapping]
  How long should it wait? (More): [adaptive timeout]
  A quick no helps: [load shedding]
failures/byzantine:
  No rule helps (More): [Byzantine generals problem, "Byzantine failures: kinds"]
  A fourth general (More): [3f + 1]
  A broken chip lies, too (More): ["Byzantine failures: causes", failure modes]
  A signature stops no liar (More): [PBFT]
  To remember (More): [Byzantine fault tolerance]
failures/proof-of-work:
  Who writes the next block?: [proof of work]
  Who writes the next block? (More): [blockchain, proof of stake]
  Safer, never final: [finality]
fallacies/reliable:
  One click, three machines (More): [fallacies of distributed computing]
  27 calls, 27 charges (More): ["fallacy 1: the network is reliable", packet loss]
  A queue that keeps growing: [metastable failure]
  Let it recover: [circuit breaker]
  To remember (More): [fallback, graceful degradation]
fallacies/latency:
  Half a second: ["fallacy 2: latency is zero"]
  Half a second (More): ["latency: typical numbers"]
  The ocean is just as wide (More): [content delivery network]
  To remember (More): [batching, asynchronous call, coarse-grained API, data locality, caching, request coalescing]
fallacies/bandwidth:
  Small messages wait, too: ["fallacy 3: bandwidth is infinite"]
  Photos do not shrink: [compression]
  Send what is shown (More): [rate limit, cost of traffic]
  Photos do not shrink (More): [serialisation]
  To remember (More): [pagination, projection, lazy loading]
fallacies/secure:
  Somebody else's Wi-Fi (More): ["fallacy 4: the network is secure", DNS hijacking]
  Make it more (More): [eavesdropping, man in the middle]
  Encrypted for you (More): [TLS, forged certificate]
  Who is asking?: [signature]
  You need not read it: [replay attack]
  To remember (More): [input validation]
fallacies/behind-the-firewall:
  One is enough: [firewall]
  They think you are web (More): [authentication, authorisation, OAuth, JWT]
  The list only knows web (More): [network segmentation, intrusion detection, security audit, penetration test]
  To remember: [zero trust]
  To remember (More): [least privilege]
fallacies/topology:
  Ask for the name: [DNS]
  The TTL: [TTL]
  Service discovery: [service discovery]
  Machines come and go: ["fallacy 5: topology does not change", membership, connection pool, orchestration]
fallacies/administrator:
  Whose 2 am?: ["fallacy 6: there is one administrator", maintenance window]
  Old and new side by side (More): [independent deployment, gradual rollout, feature flag, service level agreement]
  Green, and nobody can buy (More): [administrative domain]
  Money comes afterwards (More): [escalation path]
fallacies/transport-cost:
  Cheap, and slow: ["fallacy 7: transport cost is zero", serialisation]
  A cent on each side (More): [cost of traffic]
  The same profile again (More): [caching, differential update]
  To remember (More): [cost of infrastructure]
fallacies/homogeneous:
  Only large packets are lost: ["fallacy 8: the network is homogeneous"]
  Bytes are not letters: [character encoding]
  Bytes are not letters (More): [heterogeneity]
  Taken, but not understood (More): [version compatibility, adapter]
  To remember (More): [protocol negotiation]
onward/raft:
  One list, three logs: [Raft, consensus]
  Voters compare logs: [leader election]
onward/transactions:
  Both or neither: [distributed transaction, two-phase commit]
  One step at a time: [saga, compensation]
onward/game-day:
  Meet the shop: [game day]
  Ask both ends: [observability]
  Question your assumptions: [questioning assumptions]
  Plan for failure: [planning for failure]
  Why two of three works: [choosing a trade-off]
  What to take with you: [starting simple, further reading]
