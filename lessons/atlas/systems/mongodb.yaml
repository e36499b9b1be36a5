name: MongoDB
about: A document database. The members of a replica set elect one primary, which takes all writes.
overview: >-
  MongoDB is a document database. The members of a replica set elect one primary, which takes all writes, and the
  others copy its log. Each request can say how many members must have a write, and which of them may answer a read.
duringPartition: >-
  A primary that is cut off from the majority steps down after 10 s, and the others elect a new one. Until then it
  applies writes and answers reads. When the network heals, it rolls back what only it has, and saves that in a
  file.
withoutPartition: >-
  Since version 5.0 a write waits for a majority by default. With two data members and an arbiter, the default is
  still w:1. The primary answers a read alone and at once, so a reader may see a write that is rolled back later. With
  readConcern majority that cannot happen, but the answer can still be stale.
settings:
  writeConcern: >-
    How many members must have a write: `w: 1`, or `w: "majority"`, the usual default, which waits without limit unless
    there is a `wtimeout`. A write that times out is not undone.
  readConcern: >-
    `local` by default. With `majority`, a read sees nothing that can be rolled back. With `linearizable`, a read of one
    document by a unique key sees every write that a majority has confirmed. It works only at the primary, and can wait
    forever without `maxTimeMS`.
  readPreference: >-
    `primary` by default. With `nearest`, secondaries answer reads too.
  electionTimeoutMillis: How long the primary may be unreachable before an election, 10000 ms by default.
check:
  where: >-
    In mongosh:
  commands: |-
    db.adminCommand({ getDefaultRWConcern: 1 })
  says: >-
    If `defaultWriteConcern` is missing or says `w: 1`, a failover can lose confirmed writes. A client can override
    the defaults, so look for `w=` and `readPreference=` in your connection strings.
failure:
  says: >-
    In 2020 Jepsen tested version 4.2.6. Even with the strongest read and write concerns, transactions broke snapshot
    isolation, and some writes were applied twice. MongoDB traced this to a bug in retries, and announced a fix for
    4.2.8. The defaults of that time could lose confirmed writes.
  source: Kingsbury. Jepsen, MongoDB 4.2.6. jepsen.io/analyses/mongodb-4.2.6
leftOut: >-
  Raft stands in for MongoDB's own protocol, which is derived from it. There are no shards, arbiters, transactions or
  rollback files. A secondary applies a write as soon as it arrives, and follows a new primary at once.
comparedWith:
  version: "8.3.7"
  says: >-
    Bob's majority write took 14 to 25 s, longer than in the model, because the other secondary first has to find its
    new sync source. After the slowest failovers, his later read failed. Without a partition, his nearest read was
    stale in 3 of 60 tries. All other answers matched.
sources:
  - MongoDB manual, "Default Read Concerns/Write Concerns", "Replica Set Elections" and "Rollbacks During Replica Set Failover"
model:
  waitMs: 20000
  splitsVotes: false
  roles:
    store:
      protocol: raft
      config:
        { electionTimeoutMs: [10250, 11000], heartbeatMs: 250, preVote: true, checkQuorum: true, reads: uncommitted }
  words: { leader: primary, follower: secondary }
  picture: { log: oplog, term: term, tentative: not known here to be on a majority }
  leavesOut: arbiters, shards and rollback files. Raft stands in for elections.
presets:
  - id: mongodb
    setting: defaults since 5.0
    label: PC/EC for writes
    says: n1 confirms no write, but it shows Alice one that will be rolled back. With readConcern majority she would not see it.
    question:
      id: dirty-read
      answer: Yes. By default a read sees whatever the primary has, even if no majority ever gets it.
  - id: mongodb-w1
    setting: w:1
    label: PA/EC for 10 s
    says: The default before 5.0. Until it steps down, n1 confirms writes that are rolled back. Like Redis, this is neither CP nor AP.
    set: { writes: uncommitted }
    question:
      id: lost-write
      answer: Yes. With w:1 the primary answers alone, and after a failover it rolls back what only it had.
  - id: mongodb-linearizable
    setting: linearizable reads
    label: PC/EC
    says: The primary checks with a majority before it answers a read.
    set: { reads: read-index }
    question:
      id: early-read
      answer: No. Before a linearizable read, a majority has to confirm who the primary is.
  - id: mongodb-nearest
    setting: nearest reads
    label: PC/EL
    says: Any member answers a read, even when it is cut off. So n1 keeps showing a write that will be rolled back.
    set: { reads: nearest, forward: true }
    question:
      id: stale-read
      answer: Yes. The nearest member answers from its own copy, which may be behind.
