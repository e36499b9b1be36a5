name: PostgreSQL
about: A SQL database. A primary streams its log to standbys. Failover is up to you, or to a tool such as Patroni.
overview: >-
  PostgreSQL is a SQL database. One server, the primary, takes all writes and streams its log to standbys, which can
  answer reads. If the primary fails, PostgreSQL does not replace it. You promote a standby yourself, or leave that to
  a tool such as Patroni.
duringPartition: >-
  The primary goes on, and standbys answer with old data. If you promote a standby and leave the old primary running,
  both take writes. A synchronous commit waits until a standby answers. If you cancel the wait or restart the primary,
  the write becomes visible without a copy.
withoutPartition: >-
  By default a commit waits for no standby, so a read at a standby may miss it. A synchronous commit takes a round
  trip more. Only with remote_apply is it sure to be visible at that standby.
settings:
  synchronous_standby_names: >-
    The standbys that a commit waits for, without a time limit. It is empty by default. A failover to a standby that the
    commit did not wait for can still lose it.
  synchronous_commit: >-
    What such a standby must have done: written the commit (`remote_write`), flushed it to disk (`on`, the default) or
    made it visible (`remote_apply`). With `local`, a commit waits only for the primary's disk, and with `off` not
    even for that.
  hot_standby: Whether a standby accepts connections and answers read-only queries. It is `on` by default.
check:
  where: >-
    In psql, on the primary:
  commands: |-
    SHOW synchronous_standby_names;
  says: >-
    If this is empty, a failover can lose confirmed writes. Any other answer does not prove them safe: for example, each
    session can have its own `synchronous_commit`.
failure:
  says: >-
    In 2025 Jepsen tested multi-AZ clusters of Amazon RDS for PostgreSQL. Without any fault, two readers could
    disagree on the order of two commits. The primary and its standbys can make commits visible in different orders.
  source: Kingsbury. Jepsen, Amazon RDS for PostgreSQL 17.4. jepsen.io/analyses/amazon-rds-for-postgresql-17.4
leftOut: >-
  The failover is a naive script. It promotes n2 after 30 s of silence, asks nobody and does not stop n1. Patroni
  would demote n1, and in synchronous_mode it promotes only a synchronous standby. The model rewinds n1 by itself,
  which PostgreSQL does not. Until then, n1 passes reads on to n2.
  Standbys apply changes at once, and pass writes on like a proxy.
comparedWith:
  version: "18.6"
  says: >-
    All answers matched in all three settings. A script promoted the standby after 30 s. Bob sent his writes to the
    primary, because a real standby refuses them.
sources:
  - PostgreSQL manual, "High Availability, Load Balancing, and Replication"
  - Patroni documentation, "Replication modes"
model:
  waitMs: 40000
  roles:
    store:
      protocol: primary-backup
      config: { electMs: 30000, heartbeatMs: 2000, reads: local, forward: true }
  nodes:
    n1..n2: { role: store }
    n3: { role: store, config: { failover: manual } }
  words: { primary: primary, backup: standby }
  picture: { tentative: waits for a standby }
  leavesOut: Patroni and replay lag. Standbys pass writes on, as a proxy would.
presets:
  - id: postgresql
    setting: no failover
    label: PC/EL
    says: n1 stays the primary. Bob cannot write, and reads the old price.
    question:
      id: stale-replica
      answer: Yes. A commit waits for no standby, and a standby answers with whatever it has.
  - id: postgresql-failover
    setting: async, naive failover script
    label: split brain
    says: A script promotes n2 while n1 goes on. Rewinding n1 loses Alice's write. Patroni can lose it, too.
    set: { failover: automatic, electMs: 31000, heartbeatMs: 500, rewindsOffline: true }
    question:
      id: lost-write
      answer: Yes. A commit waits for no standby. After a failover, rewinding the old primary drops what only it had.
  - id: postgresql-sync
    setting: sync, naive failover script
    label: almost PC/EL
    exception: >-
      A commit waits for either standby, but the script always promotes n2. If only n3 had the commit, it is lost.
    says: A commit waits for either standby, so n1 confirms nothing. Promoting the wrong standby can still lose a confirmed write.
    set: { failover: automatic, electMs: 31000, heartbeatMs: 500, rewindsOffline: true, mode: semi-synchronous }
    question:
      id: cut-off-write
      answer: No. The commit waits for a standby, without a time limit. It still counts, unless a failover rewinds n1.
