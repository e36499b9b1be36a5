name: A single machine
about: One database server without any replica, to compare the others with.
overview: >-
  This is one database server without any replica, to compare the other systems with. It has no copies that could
  disagree, and nothing to wait for but its own disk. In return, its data is out of reach whenever the machine is.
duringPartition: >-
  There are no copies that could disagree. But the network between the server and its clients can still break. Here
  n1 is the database, and n2 is Bob's application server. Whoever cannot reach n1 gets nothing.
withoutPartition: >-
  Every request goes to the one copy, so a read sees the latest write. Nobody waits for replication, but clients
  that are far away wait for the network. When the machine is down, nothing works.
settings:
  fsync: >-
    Whether data is forced to disk. In PostgreSQL, a commit waits for that unless its session has `synchronous_commit`
    off, in which case a crash can lose it. Both are `on` by default.
  isolation level: >-
    What transactions may see of each other. The default is `read committed` in PostgreSQL, and `REPEATABLE READ` in
    MySQL.
  backups: How much you lose with the disk. With one backup a night, it is up to a day of writes.
check:
  where: >-
    For PostgreSQL, in psql:
  commands: |-
    SHOW fsync;
    SHOW archive_mode;
  says: >-
    If `fsync` is `off`, a power cut can corrupt the database. If `archive_mode` is `off` and nothing streams the log
    elsewhere, a lost disk takes you back to your last backup.
failure:
  says: >-
    One machine does not rule out anomalies. In 2023 Jepsen found that two transactions on one MySQL server can read a
    row and then overwrite each other's change. That takes no fault, only the default isolation level, Repeatable
    Read.
  source: Alvaro, Kingsbury. Jepsen, MySQL 8.0.34. jepsen.io/analyses/mysql-8.0.34
leftOut: The server carries out one request at a time. There are no isolation levels and no backups.
sources:
  - Kleppmann. A Critique of the CAP Theorem. 2015
model:
  waitMs: 5000
  nodes:
    n1: { role: store }
    n2: { role: app }
  roles:
    store: { protocol: server }
    app: { protocol: service, config: { downstream: [n1] } }
  words: { server: database, service: app server }
  picture: {}
  leavesOut: transactions, isolation levels and backups.
presets:
  - id: single-machine
    setting: one copy
    label: not replicated
    says: Alice does not notice the cut. Bob can neither read nor write.
    question:
      id: far-side
      answer: No. There is only one copy, and whoever cannot reach it gets nothing.
