name: Spanner
about: Google's SQL database. It replicates with Paxos, and orders transactions with clocks of bounded error.
overview: >-
  Spanner is Google's hosted SQL database, which can span continents. It splits the data into parts, and replicates
  each with Paxos: one replica leads, and a majority has to store each write. Clocks whose error is known put all
  transactions in one order.
duringPartition: >-
  Only the majority can commit. It waits until the lease of the old leader is over, up to 10 s, and elects a new
  one. Until then the old leader can safely answer reads, because nobody else can write. Later its side can only
  read data as of a time before the cut.
withoutPartition: >-
  A write waits for a majority, and until its timestamp has certainly passed on every clock. A strong read at
  another replica usually has to ask the leader. A stale read does not.
settings:
  staleness: >-
    Reads are strong by default. With a staleness such as 15 s, a replica nearby answers with the data as it was then.
  leader region: Where writes are fastest. The option `default_leader` picks one of the two read-write regions.
  read leases: >-
    Let the regions that you name answer strong reads without asking the leader, at the cost of slower writes. By
    default there are none.
check:
  where: >-
    In a shell, with your database and instance:
  commands: |-
    gcloud spanner databases describe DB --instance=ID
  says: >-
    `defaultLeader` is the leader region, if you have chosen one. Staleness is part of each read, so search your code
    for it.
failure:
  says: >-
    We found no published case in which Spanner broke its consistency. But it can be overloaded. On 12 June 2025 a
    Google service crashed everywhere. In us-central1 its tasks all restarted at once and overloaded their Spanner
    table. Recovery there took about 2 h 40 min.
  source: Google Cloud, incident report of 12 June 2025
leftOut: >-
  Raft with leases stands in for Paxos, with three replicas. There is no TrueTime, no commit wait and no transaction
  across groups. A real stale read names a time or a bound, and waits if the replica has not got that far.
sources:
  - Corbett et al. Spanner. OSDI 2012
  - Spanner documentation, "Replication", "Reads" and "Read leases"
  - Spanner's database admin API, the message Database
model:
  waitMs: 20000
  splitsVotes: false
  roles:
    store:
      protocol: raft
      config:
        {
          electionTimeoutMs: [9500, 10000],
          heartbeatMs: 250,
          preVote: true,
          checkQuorum: true,
          reads: lease,
          forward: true,
        }
  words: { follower: replica }
  picture: { log: Paxos log, tentative: not known here to be on a majority }
  leavesOut: TrueTime, commit wait and transactions. Raft stands in for Paxos.
presets:
  - id: spanner
    setting: strong reads
    label: PC/EC
    says: Alice's first read is still correct, because Bob cannot write until the lease of n1 is over.
    question:
      id: cut-off-read
      answer: No. A leader answers alone only while its lease lasts, and nobody else can confirm a write until then.
  - id: spanner-stale
    setting: stale reads
    label: PC/EL
    says: n1 can still say what the price was before the cut.
    set: { reads: local }
    question:
      id: stale-read
      answer: Yes. She asked for a stale read, which a replica answers with the data of an earlier time.
