name: Cassandra
about: A store without a leader. Each request says how many replicas have to answer, and the latest timestamp wins.
overview: >-
  Cassandra is a database for more data and writes than one machine can take. It has no leader: any node accepts a
  request and passes it on to the replicas of that key. Each request says how many of them have to answer. If two
  writes conflict, the later timestamp wins.
duringPartition: >-
  A request succeeds wherever enough replicas answer. So the smaller side works at level ONE and fails at QUORUM. Once
  a node knows that too few are in reach, it refuses at once. Before that, a write times out. Such a write is not
  undone, and may still win later.
withoutPartition: >-
  A write always goes to all replicas. The level only says how many of them it waits for. Timestamps decide which
  write wins, so a clock that is ahead can make a later write disappear, even at QUORUM.
settings:
  consistency level: >-
    How many replicas a request waits for: `ONE`, `QUORUM` (a majority) or `ALL`. `LOCAL_ONE` and `LOCAL_QUORUM` count
    only one data centre.
  IF NOT EXISTS, IF: >-
    A lightweight transaction, with Paxos. It is linearizable if all writes to the data use it, and reads use `SERIAL`.
  replication factor: >-
    How many nodes keep a copy of each row, set per keyspace. Raising it copies no data, so even quorum reads can then
    miss existing rows.
check:
  where: >-
    In cqlsh, with the name of your keyspace:
  commands: |-
    DESCRIBE KEYSPACE shop;
    CONSISTENCY;
  says: >-
    The first shows the replication factor. The second shows the level of this shell only. Your application has its
    own, so look in the configuration of its driver too.
failure:
  says: >-
    In 2013 Jepsen let several clients update the same cell. Confirmed writes were lost even at QUORUM, because
    Cassandra keeps only the value with the latest timestamp.
  source: Kingsbury. Jepsen, Cassandra. aphyr.com/posts/294-jepsen-cassandra
leftOut: >-
  There is one column, and there are no lightweight transactions or repair jobs. The node stamps a write here, while
  most drivers do that themselves. One missed answer marks a node as down. The real failure detector takes longer.
sources:
  - Apache Cassandra documentation, "Dynamo" and "Guarantees"
model:
  waitMs: 6000
  roles:
    store:
      protocol: quorum
      config:
        {
          r: 1,
          w: 1,
          readRepair: off,
          antiEntropyMs: 0,
          minorityAnswer: error,
          replicaTimeoutMs: 1500,
          requestTimeoutMs: 2000,
        }
  leavesOut: gossip, repair jobs and lightweight transactions.
presets:
  - id: cassandra
    setting: level ONE
    label: PA/EL
    says: Both sides confirm writes. The later timestamp wins, and nobody tells Alice.
    question:
      id: lost-write
      answer: >-
        Yes. At level ONE a single replica is enough, so writes can miss each other, and only the later timestamp
        survives.
  - id: cassandra-quorum
    setting: level QUORUM
    label: almost PC/EC
    exception: >-
      A wrong clock can make a confirmed write lose to an older one.
    says: Only the side with two of the three replicas works. A wrong clock can still lose a confirmed write.
    set: { r: 2, w: 2, readRepair: before-return }
    question:
      id: cut-off-read
      answer: No. At QUORUM a read needs two of the three replicas, and n1 has only its own.
  - id: cassandra-all
    setting: level ALL
    label: almost PC/EC
    exception: >-
      A wrong clock can make a confirmed write lose to an older one.
    says: Neither side works. Bob's write counts in the end, although he never got an OK.
    set: { r: 3, w: 3, readRepair: before-return }
    question:
      id: failed-write
      answer: Yes. A replica keeps a write that has timed out, and passes it on later.
