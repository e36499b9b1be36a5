# The words of the field as these lessons use them. Phenomena are not listed here: the table of detectors in the code is their glossary.
entries:
  - id: access-token
    term: access token
    says: A signed statement that its holder may ask a service for the data of a user, for some time. The service checks who issued it, that it is meant for this service, and that it has not expired.
    see: [id-token, least-privilege]
    source: RFC 9068, section 4
  - id: acid
    term: ACID
    says: What a transaction promises. It is atomic (all or nothing), consistent (it keeps the invariants of the data), isolated from concurrent transactions, and durable once committed. None of these promises fresh replicas.
    see: [base, isolation-level]
  - id: ack
    term: acknowledgement
    says: A message that says that another one has arrived, or that its work is done. If it is lost, the sender sees the same as if the first message had been lost.
    see: [timeout, unknown-outcome]
  - id: adaptive-timeout
    term: adaptive timeout
    says: A timeout that follows recent answer times, or the gaps between heartbeats. It is their average plus a margin for how much they vary. It rises when a service gets slow, but does not help against overload.
    see: [timeout]
    source: RFC 6298
  - id: amnesia
    term: amnesia
    says: A machine comes back from a crash and has forgotten what it acknowledged or voted, but still counts. That is worse than one that stays dead.
    see: [crash-recovery, quorum]
  - id: anti-entropy
    term: anti-entropy
    says: Replicas compare their data in pairs, and exchange what differs. This repairs whatever lost messages and partitions have left behind.
    see: [eventual-consistency, read-repair]
    source: Demers et al. 1987
  - id: ap
    term: AP
    says: Available in a partition. Every running node keeps answering, so reads may be stale and writes may conflict.
    see: [cap, cp]
  - id: authentication
    term: authentication
    says: Checking who is asking or answering, for example by a password, a certificate or a signature.
    see: [authorisation]
  - id: authorisation
    term: authorisation
    says: Deciding whether a known caller may do what it asks for.
    see: [authentication, least-privilege]
  - id: availability
    term: availability (CAP)
    says: Every running machine answers every request without an error. One refusal breaks it, and there is no time limit. A percentage of uptime measures something else.
    see: [cap, partition]
    source: Gilbert, Lynch 2002
  - id: backoff
    term: exponential backoff
    says: Wait longer before each further attempt, usually twice as long, up to a limit. Without jitter, clients that failed together come back together.
    see: [jitter, retry]
  - id: bandwidth
    term: bandwidth
    says: How many bytes a line takes in a second. It says how soon the last byte follows the first, not how long the first one takes.
    see: [round-trip]
  - id: base
    term: BASE
    says: Basically available, soft state, eventually consistent. A design style in which a service keeps answering through failures and reconciles its replicas later. It is not a guarantee.
    see: [acid, soft-state, eventual-consistency]
  - id: batching
    term: batching
    says: One call that asks for many things, so that they share one round trip. The first answer is then as late as the last, and a part that fails needs an answer of its own.
    see: [pipelining, round-trip]
  - id: black-box-probe
    term: outside probe
    says: A program that regularly makes a small request from where the customers are, through everything in between. It notices failures that no part of the path reports.
    source: Beyer et al., Site Reliability Engineering, chapter 6
  - id: blockchain
    term: blockchain
    says: A log made of blocks, each of which contains the hash of the one before. Changing a block means replacing all that follow it.
    see: [proof-of-work, finality]
  - id: blue-green
    term: blue-green deployment
    says: Two complete environments, of which one gets the traffic. A release goes to the idle one, and switching the traffic activates it or takes it back.
  - id: bounded-staleness
    term: bounded staleness
    says: An answer may be old, but not older than a limit. A machine that cannot tell has to refuse, so a limit costs availability.
    see: [eventual-consistency]
  - id: bufferbloat
    term: bufferbloat
    says: Queues in front of a line that are so long that they only add delay. A sender that slows down only when packets get lost keeps them full.
    see: [bandwidth]
    source: Gettys, Nichols 2011
  - id: bulkhead
    term: bulkhead
    says: A limit on how many workers or connections one service may hold, so that some are left for other work when it gets slow.
    see: [circuit-breaker, cascading-failure]
  - id: byzantine-fault
    term: Byzantine fault
    says: A node can do anything, even tell different nodes different things. Nobody has to hack it. A flipped bit or a bug is enough.
    see: [pbft, quorum]
    source: Lamport, Shostak, Pease 1982
  - id: cache
    term: cache
    says: A place that keeps answers so that they can be reused without fetching them again. It saves time and traffic, but its answers can be stale.
    see: [ttl]
  - id: canary
    term: canary deployment
    says: A new version gets a small share of real traffic for a while, and is compared with the old one before it gets more.
  - id: cap
    term: CAP theorem
    says: If messages between machines can be lost, no store can promise both linearizable reads and writes, and an answer from every running machine. The theorem says nothing about speed or about weaker promises.
    see: [availability, linearizability, partition]
    source: Gilbert, Lynch 2002
  - id: cascading-failure
    term: cascading failure
    says: A failure that spreads, for example because the callers of a slow service run out of workers.
    see: [bulkhead, circuit-breaker]
  - id: causal-consistency
    term: causal consistency
    says: Nobody sees a write without the writes that its author had made or seen. Unrelated writes may appear in different orders. Replicas can keep this promise and still answer in a partition, if each client stays with one replica.
    see: [happened-before, sequential-consistency]
  - id: cdn
    term: content delivery network (CDN)
    says: Caches near the users, at the edge of the network. What they have arrives quickly. The first user who asks still waits, and changes show up late.
    see: [round-trip]
  - id: certificate
    term: certificate
    says: A statement that a key belongs to a name, signed by somebody whom the reader trusts. It helps only if the reader checks the signature, the name, and that the other side holds the key.
    see: [mutual-tls]
    source: RFC 8446, section 4.4
  - id: chaos-engineering
    term: chaos engineering
    says: Injecting faults into a running system on purpose, to find out whether it copes.
    see: [game-day]
  - id: check-quorum
    term: CheckQuorum
    says: A leader that has heard from no majority for an election timeout steps down, and nodes that hear a leader ignore candidates.
    see: [election, pre-vote]
    source: Ongaro 2014, sections 4.2.3 and 6.2
  - id: checksum
    term: checksum
    says: A short number that sender and receiver both compute from a message. It shows nearly every accidental change, but whoever changes a message on purpose can compute it again. It does not show that a message is missing.
    see: [end-to-end-count, sequence-number]
  - id: circuit-breaker
    term: circuit breaker
    says: A client-side switch that stops calling a service after repeated failures, waits, lets one call through as a probe, and closes again when it succeeds.
    see: [retry, retry-budget]
    source: Nygard, Release It!, 2007
  - id: clock-drift
    term: clock drift
    says: A clock runs a little too fast or too slowly. So its offset changes until somebody sets it again.
    source: Cristian 1989
  - id: clock-offset
    term: clock offset
    says: How far a clock is ahead of another one, or behind it. Many papers call it clock skew.
    source: RFC 5905
  - id: coalescing
    term: request coalescing
    says: Asking once for what several clients want at the same time, and giving all of them the answer.
    see: [batching]
  - id: commit
    term: commit
    says: In a replicated log, the moment after which an entry cannot be lost. In Raft, the leader that wrote it has got it onto a majority in that same term. That commits all earlier entries, too.
    see: [majority, term]
  - id: commit-wait
    term: commit wait
    says: A machine holds back a write and its OK until the time stamp of the write is certainly in the past. Then every write that begins later gets a higher stamp.
    source: Corbett et al. 2012
  - id: compare-and-set
    term: compare-and-set
    says: A write that only takes effect if the value, or its version, is still the one that the writer read. The store checks and writes in one step.
  - id: compensation
    term: compensation
    says: A transaction that makes up for one that has already committed, such as a refund for an oversold item, or a cancellation that undoes a step of a saga.
    see: [saga]
    source: Garcia-Molina, Salem 1987
  - id: concurrent
    term: concurrent
    says: Two events are concurrent if neither happened before the other. No chain of messages connects them, however much time lies between them.
    see: [happened-before]
    source: Lamport 1978
  - id: connection-pool
    term: connection pool
    says: Connections that a client keeps open and reuses, to save setting one up for each request. An open connection does not look its name up again, so a pool should retire connections after a maximum age.
    see: [dns, ttl]
  - id: consensus
    term: consensus
    says: Several machines agree on a value, or on the entries of a log, although some of them fail. Raft and Paxos do this.
    see: [majority, commit]
    source: Ongaro, Ousterhout 2014, section 2
  - id: consistency-level
    term: consistency level
    says: How many replicas must answer a read or a write, chosen for each request. ONE is fast and works on any side of a partition that has a replica. QUORUM waits for a majority.
    see: [quorum, pacelc]
  - id: content-negotiation
    term: content negotiation
    says: Client and server agree on a form that both can read. The client says what it accepts, or the server answers 415 or 406 and names what it has.
    see: [tolerant-reader]
    source: RFC 9110, section 12
  - id: correlation-id
    term: correlation id
    says: An id that travels with a request from machine to machine. Each one logs it, so that you can find all lines about that request.
  - id: cp
    term: CP
    says: Consistent in a partition. Answers stay linearizable, so nodes that cannot reach enough of the others refuse requests or leave them waiting.
    see: [ap, cap]
  - id: crash-recovery
    term: crash-recovery
    says: The model in which a crashed machine may come back with its disk, without the last writes, or with nothing. Real machines behave like this.
    see: [amnesia, fail-stop]
  - id: crdt
    term: CRDT
    says: A conflict-free replicated data type, such as a counter, a set or a text. Copies can always be merged, in any order, and become equal. What becomes of two changes at the same time depends on the type. Merging alone keeps no rules beyond that, so a plain counter can fall below zero.
    see: [siblings, eventual-consistency]
    source: Shapiro et al. 2011
  - id: deduplication
    term: deduplication
    says: The receiver remembers which requests it has carried out and answers a repetition from memory. It needs a name for each request that the sender repeats unchanged.
    see: [idempotency-key]
  - id: delta
    term: delta
    says: The difference between an old version and the current one. It is small if little has changed, and useless to anybody with another version.
    see: [entity-tag]
    source: RFC 3229
  - id: distributed-system
    term: distributed system
    says: Independent computers that work together by sending messages, and aim to look like one system to their users.
    see: [node, partial-failure]
  - id: distributed-tracing
    term: distributed tracing
    says: Recording the steps of one request across services. Each step, or span, names the one that called it, so their order needs no clock.
    see: [correlation-id]
  - id: dns
    term: DNS
    says: The Domain Name System, which turns a name into addresses. Clients cache an answer for its time to live, and are not told when it changes.
    see: [ttl, service-discovery]
  - id: double-spend
    term: double spend
    says: Paying twice with one coin, on two branches of a blockchain. Only one branch survives, so one recipient ends up unpaid.
    see: [blockchain, finality]
  - id: duplicate
    term: duplicate delivery
    says: One message arrives twice, because the network copied it or, far more often, because the sender sent it again.
    see: [deduplication, retry]
  - id: egress
    term: egress
    says: Traffic that leaves a network. Cloud providers usually bill it by the gigabyte.
    see: [bandwidth]
  - id: election
    term: election
    says: How a group chooses a new leader. In Raft, a follower that hears nothing for its election timeout asks for votes in a new term.
    see: [majority, term]
    source: Ongaro, Ousterhout 2014, section 5.2
  - id: end-to-end-count
    term: counting at both ends
    says: Compare how much one end has sent with how much the other end has kept. It finds a loss anywhere between the two.
    see: [checksum, omission, sequence-number]
    source: Saltzer, Reed, Clark 1984
  - id: entity-tag
    term: entity tag (ETag)
    says: A name for one version of a resource. A client that has this version sends the name, and gets 304, not modified, instead of the content.
    see: [delta]
    source: RFC 9110, section 8.8.3
  - id: eventual-consistency
    term: eventual consistency
    says: If nobody changes the data any more, all copies are equal some time after they can talk. It does not say when, and not which value they have then.
    see: [anti-entropy, bounded-staleness, lww]
    source: Vogels 2009
  - id: expand-contract
    term: expand and contract
    says: A change in three steps. Accept both old and new. Let everybody move when they can. Remove the old when nobody uses it any more. Also called parallel change.
    source: Sato, ParallelChange, 2014
  - id: fail-stop
    term: fail-stop
    says: A machine stops, the others know it for certain, and what it had stored can still be read. A system has to be built for that. A power cut alone does not do it.
    see: [crash-recovery, suspicion]
    source: Schlichting, Schneider 1983
  - id: failover
    term: failover
    says: Another machine takes over from one that seems dead. The old one may still be running.
    see: [fencing-token, split-brain]
  - id: failure-detector
    term: failure detector
    says: The part of a system that suspects a machine of having crashed, usually because its heartbeats have stopped. Without a limit on delays it can be wrong.
    see: [heartbeat, phi-accrual]
  - id: fallacies
    term: the eight fallacies
    says: Eight assumptions about networks that everyone makes once. Joy and Lyon named four, Deutsch made them seven in 1994, Gosling added the eighth.
  - id: fallback
    term: fallback
    says: What a program shows when no answer comes, for instance the last value that it saw. It keeps a page alive, but may be out of date. A write has none, unless it can be kept and carried out later.
    see: [circuit-breaker]
    source: Beyer et al., Site Reliability Engineering, chapter 22
  - id: feature-flag
    term: feature flag
    says: A setting that turns a code path on or off at run time, for some users or all, without a deployment.
  - id: fencing-token
    term: fencing token
    says: A number that comes with a lease and is higher than all before. The store refuses a number below one that it has seen. So an owner whose time is over can change nothing once the next one has read or written.
    see: [lease, split-brain]
    source: Burrows 2006, section 2.4 (sequencer)
  - id: finality
    term: finality
    says: A decision can no longer be undone. Votes of more than two thirds guarantee that. Proof of work only makes it less and less likely to be undone.
    see: [pbft]
    source: Buterin, Griffith 2017
  - id: firewall
    term: firewall
    says: A filter between networks that passes or drops traffic by rules, mostly about addresses and ports. It does not see traffic that stays on one side.
    see: [zero-trust]
  - id: flapping
    term: flapping
    says: A machine is declared dead and taken back, over and over. Often it is only slow under load, and recovers whenever it is removed.
    see: [health-check, timeout]
  - id: game-day
    term: game day
    says: An exercise in which somebody breaks a system on purpose, so that the team can practise finding and repairing the fault.
    source: Robbins et al., ACM Queue, 2012
  - id: gossip
    term: gossip
    says: From time to time each machine tells another one what it knows. After a few rounds everybody knows it, and no machine is in charge. What has been deleted comes back, unless the deletion is told as well or old news can be recognised.
    see: [soft-state]
    source: Demers et al. 1987
  - id: graceful-degradation
    term: graceful degradation
    says: Offering less when a part fails, instead of failing as a whole. A shop shows a page without its reviews.
    see: [circuit-breaker, fallback]
  - id: gradual-rollout
    term: gradual rollout
    says: A release whose share of the traffic grows in steps. It stops or rolls back if errors or latency rise.
  - id: happened-before
    term: happened before
    says: The order that messages make. Within a node, earlier comes before later; a message is sent before it is received; and so on along every chain. Two events with no chain between them are concurrent.
    source: Lamport 1978
  - id: hard-state
    term: hard state
    says: State that nobody will send again, such as an order. It stays until it is deleted, and has to be stored durably.
    see: [soft-state]
  - id: head-of-line-blocking
    term: head-of-line blocking
    says: Messages that have arrived wait for an earlier one that is late or lost, because they must be handled in order.
    see: [sequence-number]
  - id: health-check
    term: health check
    says: A program asks a server at regular times if it is there. A server that misses several in a row gets no more requests until it answers again. The check finds machines that are dead or cut off, and it can take a slow one for a dead one.
    see: [load-balancer, heartbeat]
  - id: heartbeat
    term: heartbeat
    says: A small message sent at regular times. If it stops coming, the others can only guess why.
    see: [timeout]
  - id: heisenbug
    term: heisenbug
    says: A bug that disappears when you try to observe it, often because logging or a debugger changes the timing.
  - id: hinted-handoff
    term: hinted handoff
    says: While a node is unreachable, another one stores its writes with a hint that names the owner, and hands them over when it is back. Until then, reads can miss older values or newer ones.
    see: [quorum, siblings]
    source: DeCandia et al. 2007, section 4.6
  - id: hybrid-clock
    term: hybrid logical clock
    says: The highest time that a machine has seen, with a counter for events at that time. It puts causes before effects as a Lamport clock does, and stays close to the time of day.
    see: [happened-before]
    source: Kulkarni et al. 2014
  - id: id-token
    term: ID token
    says: A signed statement for an application that a user has logged in, and when. It is made for that application only, and other services should not accept it.
    see: [access-token]
    source: OpenID Connect Core 1.0, section 2
  - id: idempotency-key
    term: idempotency key
    says: A name for a request that all its retries carry, so that the server can tell a repetition from a new request.
    see: [deduplication, idempotent]
  - id: idempotent
    term: idempotent
    says: Doing it twice leaves the same result as doing it once. "Set x to 5" is; "add 5 to x" is not.
    see: [idempotency-key]
  - id: isolation-level
    term: isolation level
    says: How far a database shields concurrent transactions from each other. Read committed only hides uncommitted writes, so updates can be lost. Serializable makes transactions appear to run one at a time.
    see: [acid]
  - id: jitter
    term: jitter
    says: A random part of each wait, so that many clients do not act at the same instant.
    see: [backoff]
  - id: keep-alive
    term: keep-alive
    says: A small packet on an idle connection, so that devices on the way remember it, and one side notices if the other is dead. In HTTP it means keeping a connection for the next request.
    source: RFC 9293, section 3.8.4
  - id: lamport-clock
    term: Lamport clock
    says: A logical clock with one counter, which grows with every event and jumps past the stamp of every message received. A cause has a lower stamp than its effect, but a lower stamp does not prove a cause.
    see: [happened-before]
    source: Lamport 1978
  - id: leap-second
    term: leap second
    says: An extra second that keeps our clocks in step with the Earth. Many computers repeat a second for it.
    source: RFC 5905
  - id: lease
    term: lease
    says: A right that expires after a time. Then somebody else can get it, even if its holder cannot be reached. It relies on clocks that run at about the same speed. A leader with a lease can answer reads without asking the others.
    see: [fencing-token, timing-failure]
    source: Gray, Cheriton 1989
  - id: least-privilege
    term: least privilege
    says: Everybody may do what their task needs and no more, and what no rule allows is refused. It does not prevent a break-in, but it limits what the attacker gets.
    see: [zero-trust]
    source: Saltzer, Schroeder 1975
  - id: linearizability
    term: linearizability
    says: Every operation seems to happen at one instant between its call and its answer, in the order of real time. It is a property of what clients saw. Copies may differ at any moment.
    source: Herlihy, Wing 1990
  - id: load-balancer
    term: load balancer
    says: One address with several servers behind it. It passes each request to one of them, in turn or to the least busy. If it fails, nobody reaches any of them, so it needs a spare.
    see: [health-check]
  - id: load-shedding
    term: load shedding
    says: An overloaded server rejects some requests at once, so that it can answer the others in time.
    see: [timeout, graceful-degradation]
  - id: lww
    term: last write wins
    says: Of two conflicting values the store keeps the one with the later time stamp, and drops the other without telling anybody. Time stamps come from clocks, and clocks can be wrong.
    see: [siblings]
  - id: maintenance-window
    term: maintenance window
    says: The hours in which an owner changes its systems. Every owner has its own, on its own clock.
  - id: majority
    term: majority
    says: More than half. Any two majorities of one group share a member, so they cannot decide against each other. Whoever waits for a majority waits for the faster half.
    see: [quorum]
  - id: man-in-the-middle
    term: man in the middle
    says: An attacker who sits between two parties and poses as each to the other, in order to read or change their messages.
    see: [certificate]
  - id: message-loss
    term: message loss
    says: A message that never arrives. The sender cannot tell it from a slow one, from a dead receiver, or from a lost answer.
    see: [timeout, unknown-outcome]
  - id: message-queue
    term: message queue
    says: A service that stores messages and delivers each until the receiver acknowledges it. A message can arrive more than once, so the receiver has to deduplicate.
    see: [ack, deduplication]
  - id: metastable
    term: metastable failure
    says: An overload that stays after its cause has gone, because the overload feeds itself, for instance through retries.
    see: [retry, retry-budget]
    source: Bronson et al., HotOS 2021
  - id: model-checking
    term: model checking
    says: Trying every order of the steps of a small system, to find one that breaks a rule.
    see: [simulation-testing]
  - id: monotonic-clock
    term: monotonic clock
    says: A clock that nobody can set, so it never goes back. Use it to measure how long something takes. You cannot compare its readings between machines.
    source: POSIX
  - id: monotonic-reads
    term: monotonic reads
    says: The guarantee that a client who has read a value never reads an older one afterwards. Eventual consistency alone does not give it.
    see: [eventual-consistency]
  - id: mss
    term: MSS
    says: The largest payload of a TCP packet that a side accepts, as it says in the handshake. A router on the way can lower it to what its own link carries (clamping).
    see: [mtu]
    source: RFC 9293, section 3.7.1
  - id: mtu
    term: MTU
    says: The largest packet that a link carries in one piece. The smallest one on a path limits it.
    see: [path-mtu]
  - id: mutual-tls
    term: mutual TLS
    says: TLS in which the caller shows a certificate as well, so that both sides know whose key is at the other end. What the caller may do is a separate question.
    see: [certificate, least-privilege]
    source: RFC 8446, section 4.3.2
  - id: nines
    term: nines
    says: Uptime, counted by the nines in its percentage. Three nines (99.9 %) allow 8.8 hours of downtime a year, and each further nine a tenth as much.
    see: [availability, sla]
  - id: node
    term: node
    says: One of the computers or processes in a distributed system. It has its own memory and can fail on its own.
    see: [replica]
  - id: non-determinism
    term: non-determinism
    says: The same input can lead to different runs, for example because messages or threads take their turns in another order.
  - id: nonce
    term: nonce
    says: A number used once. A receiver that remembers the nonces of signed messages can refuse a replay. A retry with a new nonce counts as a new request.
    see: [replay, idempotency-key]
  - id: ntp
    term: NTP
    says: The Network Time Protocol. A machine asks servers for the time, and assumes that each answer took half the round trip. If one way is slower, its clock ends up wrong by half the difference.
    source: RFC 5905
  - id: observability
    term: observability
    says: How well you can tell what a system is doing from its logs, metrics, traces and profiles.
    see: [distributed-tracing]
  - id: omission
    term: omission failure
    says: A process that is up leaves out part of what it should send or receive. It does not crash, and health checks say that it is alive.
    see: [end-to-end-count]
    source: Perry, Toueg 1986
  - id: optimistic-concurrency
    term: optimistic concurrency
    says: Working without a lock, checking for a conflict at the write, and retrying if there was one. It beats locking only while conflicts are rare.
    see: [compare-and-set]
  - id: orchestrator
    term: orchestrator
    says: A system such as Kubernetes that decides where the instances of a service run, replaces those that fail, and keeps the list of their addresses.
    see: [service-discovery, health-check]
  - id: overlay
    term: overlay
    says: A layer beneath a protocol that sends messages around broken links, through machines that reach both ends. It hides partial partitions, but not complete ones.
    see: [partial-partition]
    source: Alfatafta et al. 2020
  - id: pacelc
    term: PACELC
    says: During a partition (P), a replicated database trades availability (A) against consistency (C). Else (E), it trades latency (L) against consistency (C). PC means that a partition does not weaken its usual guarantees.
    see: [cap, consistency-level]
  - id: pagination
    term: pagination
    says: Sending a long list in parts, each when the client asks for it.
    see: [projection]
  - id: partial-failure
    term: partial failure
    says: Some parts of a system fail while the others go on, often without knowing what has failed.
    see: [suspicion]
  - id: partial-partition
    term: partial partition
    says: Two machines cannot reach each other, and a third reaches both. Each link that works does so both ways.
    see: [overlay, partition, simplex-partition]
    source: Alquraan et al. 2018
  - id: partition
    term: network partition
    says: Some nodes cannot reach some others. Nobody is told; each side sees only silence. It may be one way, and it may leave a third node that reaches both.
    see: [cap]
  - id: partition-tolerance
    term: partition tolerance
    says: A system tolerates partitions if its promises hold however many messages the network loses. It may refuse requests, unless it promised to answer them all.
    see: [cap, partition]
  - id: path-mtu
    term: path MTU discovery
    says: A sender starts with the size of its own link and shrinks its packets when a router says that one was too big. If a firewall drops that message, large packets vanish (a black hole).
    see: [mtu, mss]
    source: RFC 1191, RFC 8201; RFC 4821 without such messages
  - id: pbft
    term: PBFT
    says: A replicated log on 3f+1 replicas of which f may lie. The primary proposes, all prepare, all commit, each with 2f+1 votes; a client believes what f+1 replicas say, or 2f+1 if it reads from them without that order. Slow messages cost time, but never agreement.
    see: [byzantine-fault, majority]
    source: Castro, Liskov 1999
  - id: percentile
    term: percentile (p95, p99)
    says: 95, or 99, of 100 answers take less than this time. Calls that were given up are not in it, so count them separately.
    see: [timeout]
  - id: pessimistic-locking
    term: pessimistic locking
    says: Taking a lock before reading, so that others wait until the write is done. A holder that freezes holds up everybody.
    see: [optimistic-concurrency, lease]
  - id: phi-accrual
    term: phi-accrual detector
    says: A failure detector that says how unusual a silence is, judged by recent gaps between heartbeats. At phi 1 it expects one gap in 10 to be this long, at phi 2 one in 100.
    see: [heartbeat, suspicion]
  - id: pipelining
    term: pipelining
    says: Sending the next call before the answer to the last has come. It needs calls that do not depend on one another's answers.
    see: [batching, round-trip]
  - id: pre-vote
    term: PreVote
    says: Before it raises its term, a machine asks whether it could win an election. So one that hears nobody does not disturb the others. PreVote alone can keep a leader that only one machine hears. CheckQuorum makes that leader step down.
    see: [check-quorum, election]
    source: Ongaro 2014, section 9.6
  - id: projection
    term: projection (sparse fieldset)
    says: The client names the fields it wants, and gets no others.
    see: [pagination]
  - id: proof-of-work
    term: proof of work
    says: Whoever wants to write the next block has to solve a puzzle by guessing. So computing power counts, and not the number of machines, and the longest chain is the one that took the most work.
    see: [finality]
    source: Nakamoto 2008
  - id: quorum
    term: quorum
    says: How many nodes must take part before something counts. With N copies, W for a write and R for a read, R + W > N makes every read ask at least one node that took the latest finished write.
    see: [majority]
  - id: race-condition
    term: race condition
    says: A bug in code that is right in only some of the orders in which its steps can run.
    see: [non-determinism]
  - id: read-repair
    term: read repair
    says: A reader that finds old copies sends them the newest value that it has seen. After the answer, this makes the copies agree sooner. Before the answer, it keeps later readers from getting an older value.
    see: [quorum, replica]
    source: Attiya, Bar-Noy, Dolev 1995
  - id: redundancy
    term: redundancy
    says: Having more parts than the work needs, so that one can stand in for another. It helps only if requests find the spare, and the parts do not fail together.
    see: [failover, single-point-of-failure]
  - id: reordering
    term: reordering
    says: A message overtakes an earlier one. One connection hides that. A new one, a retry or a second path brings it back.
    see: [sequence-number]
  - id: replay
    term: replay
    says: A genuine message that somebody records and sends again. Encryption and signatures do not stop it, but a nonce and a timestamp in each message do.
    see: [deduplication]
    source: Denning, Sacco 1981
  - id: replica
    term: replica
    says: One of several copies of the same data, each on a node of its own.
  - id: retry
    term: retry
    says: Sending a request again because no answer came. It turns losses into duplicates, and a slow server into a slower one.
    see: [backoff, idempotency-key, retry-budget]
  - id: retry-budget
    term: retry budget
    says: A limit on retries as a share of all requests, a tenth for instance, so that retries cannot multiply the load when everything fails.
    see: [metastable, retry]
    source: Beyer et al., Site Reliability Engineering, chapter 21
  - id: rollback
    term: rollback
    says: When two histories meet, one is undone, acknowledged or not, so that the copies agree.
    see: [siblings, split-brain]
  - id: round-trip
    term: round trip
    says: The time there and back, the least that a question and its answer take. Distance sets it, not bandwidth.
    see: [bandwidth]
  - id: saga
    term: saga
    says: A long transaction split into steps that each commit at once. If one is refused, the earlier ones are compensated. Others can see it half done.
    see: [compensation, two-phase-commit]
    source: Garcia-Molina, Salem 1987
  - id: scalability
    term: scalability
    says: The ability to handle more load by adding resources. Scaling up (vertically) means a bigger node. Scaling out (horizontally) means more nodes.
    see: [load-balancer]
  - id: sequence-number
    term: sequence number
    says: A number that grows with each message of a sender. A gap means that a message is lost or late, and a number that comes twice means a duplicate. The number alone prevents nothing. The receiver has to remember which ones it has had.
    see: [deduplication, reordering]
  - id: sequential-consistency
    term: sequential consistency
    says: One order of all operations explains every answer and keeps each client's own order. It need not follow real time, so a read may be stale.
    see: [causal-consistency, linearizability]
  - id: serialisation
    term: serialisation
    says: Turning data in memory into bytes that can be sent or stored, for example as JSON. The receiver has to parse them again.
    see: [bandwidth]
  - id: service-discovery
    term: service discovery
    says: How a caller finds out which addresses serve a name just now, from a registry that instances keep up to date or from DNS. Its answer is always about the past.
    see: [heartbeat, ttl]
  - id: shard
    term: shard
    says: One part of a data set that is split over several nodes by key. Shards hold different data, whereas replicas hold the same.
    see: [replica]
  - id: siblings
    term: siblings
    says: Concurrent values that a store keeps side by side until a reader merges them.
    see: [lww]
    source: DeCandia et al. 2007
  - id: signature
    term: signature
    says: A value computed from a message and a private key. Anybody with the public key can check who signed the message, and that it is unchanged.
    see: [certificate, replay]
  - id: simplex-partition
    term: asymmetric (simplex) partition
    says: Messages pass in one direction and are lost in the other.
    see: [partial-partition, partition]
    source: Alquraan et al. 2018
  - id: simulation-testing
    term: simulation testing
    says: Running code against a simulated network and clock. All delays and faults come from a seed, so a failure can be replayed exactly.
    see: [heisenbug]
  - id: single-point-of-failure
    term: single point of failure
    says: A part that the service needs and that has no spare. The service is down whenever this part is.
    see: [redundancy]
  - id: sla
    term: service level agreement
    says: A contract about a service. It says what you get when the service falls short, usually a credit. It repairs nothing.
    source: Beyer et al., Site Reliability Engineering, chapter 4
  - id: sloppy-quorum
    term: sloppy quorum
    says: A quorum in which other nodes stand in for unreachable replicas. More writes succeed, but a read can miss them even if R + W > N.
    see: [quorum, hinted-handoff]
  - id: soft-state
    term: soft state
    says: What a machine can lose without harm, because others keep repeating it. Without repetition it expires. A list of who is online is soft state, and a paid order is not.
    see: [heartbeat, ttl]
    source: Clark 1988
  - id: split-brain
    term: split brain
    says: Two nodes each act as the only one in charge, and both are obeyed. Two that merely believe it do no harm.
    see: [election, majority]
  - id: structured-logging
    term: structured logging
    says: Logging named fields, often as JSON, instead of prose, so that lines can be searched and grouped.
    see: [correlation-id]
  - id: suspicion
    term: suspicion
    says: After a silence the others suspect a crash. In the end they suspect every dead machine, and some live ones.
    see: [heartbeat, timeout]
    source: Chandra, Toueg 1996
  - id: synchronous-replication
    term: synchronous replication
    says: A write is confirmed only after other replicas have it, which costs a round trip. Asynchronous replication confirms first, so replicas lag and a crash can lose the write.
    see: [replica, pacelc]
  - id: term
    term: term
    says: Raft's counter of elections. Each term has at most one leader; a node that sees a higher term knows that its own is over.
    see: [election]
  - id: thundering-herd
    term: thundering herd
    says: Many clients react to the same event at the same instant, and overload a server that could have served them one after another.
  - id: timeout
    term: timeout
    says: How long somebody waits for an answer. When the time is over, the work at the other end may be done, still going on, or never have begun.
    see: [unknown-outcome]
  - id: timing-failure
    term: timing failure
    says: An answer, an action or a clock outside the time that was promised, too late or too early. Where no time was promised there is none.
    see: [lease, omission]
    source: Cristian 1991
  - id: tls
    term: TLS
    says: Transport Layer Security, the protocol that encrypts connections such as those of HTTPS. It stops a man in the middle only if the client checks the server's certificate.
    see: [certificate, mutual-tls]
  - id: token-bucket
    term: token bucket
    says: A limit on a rate. A bucket fills evenly, and each message takes something out. If it is empty, the sender waits or is refused. Its size is the largest burst.
    see: [bandwidth]
    source: Turner 1986
  - id: tolerant-reader
    term: tolerant reader
    says: A receiver that takes what it needs and ignores what it does not know, so that the sender may add to its messages. What it ignores is lost, and nobody is told.
    see: [content-negotiation, expand-contract]
    source: Fowler, TolerantReader, 2011
  - id: tombstone
    term: tombstone
    says: A record that something was deleted. Without it, a replica that still has the item would bring it back in the next merge.
    see: [crdt]
  - id: ttl
    term: time to live (TTL)
    says: How long an answer may be kept and used without asking again. Whoever holds an answer sees a change only when it has expired.
    see: [service-discovery]
    source: RFC 1034, section 3.6
  - id: two-phase-commit
    term: two-phase commit
    says: A coordinator asks all machines whether they can commit, and then tells them its decision. Whoever has voted yes has to wait for it.
    see: [saga]
    source: Gray 1978
  - id: unknown-outcome
    term: unknown outcome
    says: No reply came. The request may have been carried out, or not, or it may still be carried out.
    see: [idempotency-key, timeout]
  - id: vector-clock
    term: vector clock
    says: A logical clock with one counter for each machine. Two vectors show whether one event happened before the other, or the two are concurrent.
    see: [happened-before]
    source: Fidge 1988; Mattern 1989
  - id: version-vector
    term: version vector
    says: A list of how many changes of each machine went into a value. Two lists show whether one value replaces the other, or whether they are in conflict. Somebody else has to solve the conflict.
    see: [siblings, lww]
    source: Parker et al. 1983
  - id: witness
    term: witness
    says: A machine that votes but stores no data. It decides when a cable between two sites breaks. It cannot replace a site that is lost, because the data may be lost with it.
    see: [majority]
  - id: zero-trust
    term: zero trust
    says: No request is trusted because of the place in the network that it comes from. Each one is encrypted, and the service checks who asks and whether they may, inside as outside.
    see: [access-token, least-privilege, mutual-tls]
    source: NIST SP 800-207, 2020
