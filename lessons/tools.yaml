# What the lessons' switches are called in the tools that people have at work. Under each lesson, a key is the id of a
# knob of its lab.yaml, or `puzzle.ID` for one of its puzzle.yaml. Backticks mark the names that can be searched for.
Kafka:
  aliases: [Apache Kafka]
  about: A replicated log of messages. A topic is split into partitions, and each consumer saves its position in them, the offset. The names below are those of the broker and the Java client.
  source: Apache Kafka documentation. Design; Producer, consumer and topic configs; Javadoc of KafkaConsumer
  lessons:
    scaling/queues:
      ack: Committing the offset is the ack. `enable.auto.commit` is `true` by default, so `poll()` and `close()` commit all that the last poll returned, even if an exception left some of it undone. Turn it off, and commit only when all of it is done. After an error, retry or `seek()` back, or the next commit skips the message.
      keys: "`enable.idempotence`, on by default with `acks=all`, only drops a producer's own retries. A consumer still needs an idempotency key."
      order: Per partition. Messages with the same key go to the same partition, until you add partitions.
      puzzle.timeout: A consumer loses its partitions after `session.timeout.ms` without a heartbeat (45 s by default), or `max.poll.interval.ms` without a poll (5 minutes).
    failures/crash:
      size: The topic's replication factor, 1 by default. To raise it for an existing topic, use `kafka-reassign-partitions.sh` with a `--throttle` above the rate of writes. When it is done, `--verify` removes the throttle.
      copies: With `acks=all`, the default, a write waits for all in-sync replicas, which may be the leader alone. With `min.insync.replicas=2`, a lone leader refuses the write, which is then lost unless the producer checks the result of `send()`. That does not apply with `acks=1`, and needs three replicas, or one failure stops all writes. Add the replicas first, and wait until they are in sync.
      saved: Kafka does not wait for the disk, and relies on its replicas.
RabbitMQ:
  aliases: [Rabbit, AMQP]
  about: A message broker. It routes messages into queues, and deletes each once a consumer has acknowledged it.
  source: RabbitMQ documentation. Consumer acknowledgements; Consumers; Queue length limit; Quorum queues
  lessons:
    scaling/queues:
      ack: "With automatic acknowledgement (`noAck: true`), a message counts as done once it is sent, so a crash can lose it. To ack last, set `noAck: false`, and send `basic.ack` after the work."
      order: "`x-single-active-consumer` gives a queue to one worker, but cannot be added to a queue that exists. Use prefetch 1, and keep a quorum queue's delivery limit, or a rejected message can be overtaken."
      limit: "`x-max-length`, or `max-length` in a policy, of which only one applies to a queue. There is no limit by default. It counts only waiting messages, so it limits nothing unless each worker sets a prefetch. A new limit drops any backlog above it at once. To keep that, set `overflow` to `reject-publish` first, and add the limit in a second change."
      full: "`x-overflow`, or `overflow` in a policy, is `drop-head` by default, which drops the oldest message. `reject-publish` refuses new ones, which are then lost unless the sender uses publisher confirms and sends them again. The exchange's other queues get a copy of every attempt, so their workers need an idempotency key."
      puzzle.tries: "`delivery-limit` in a quorum queue's policy, 20 by default since 4.0. Without a `dead-letter-exchange` in the same policy, the message is then dropped. A rejected message comes back at once, so pause first, or a short outage uses up its deliveries. A classic queue has no such limit. A crash counts against every message that the worker holds, so use prefetch 1."
SQS:
  aliases: [Amazon SQS, AWS SQS, Simple Queue Service]
  about: Amazon's hosted message queue. It hides a message while a worker has it, and shows it again unless the worker deletes it in time.
  source: Amazon SQS Developer Guide. Visibility timeout; FIFO queue key terms; Dead-letter queues
  lessons:
    scaling/queues:
      ack: "`DeleteMessage` is the ack, so call it after the work."
      keys: A FIFO queue silently drops a message that repeats a `MessageDeduplicationId` within 5 minutes, so reuse an ID only for a retry. It can still deliver one twice, so a worker needs an idempotency key too.
      order: A standard queue keeps no order. A FIFO queue keeps it for each `MessageGroupId`, except for messages that become dead letters.
      puzzle.tries: "`maxReceiveCount` in the queue's `RedrivePolicy`, which also names the dead-letter queue. An outage uses up receives too, so this count times the visibility timeout must outlast it. Dead letters expire too, so give their queue the longer retention."
      puzzle.timeout: "`VisibilityTimeout`, 30 s by default. A slow worker can extend it with `ChangeMessageVisibility`, to 12 hours in all."
Redis:
  aliases: [Redis Cluster]
  about: A store that keeps its data in memory, often used for caches and locks.
  source: Redis documentation. SET; WAIT; Persistence; Distributed locks
  lessons:
    scaling/caching:
      ttl: "`SET key value EX 60`, or `EXPIRE`. By default a key never expires, and a plain `SET` removes its TTL."
    failures/crash:
      copies: A master confirms a write alone. `WAIT` on the same connection then returns how many replicas have it, which may be 0, and a failover can still lose it.
      saved: By default Redis only saves snapshots. `appendonly yes` adds a log, but turn it on with `CONFIG SET` and let the log be written before you change the configuration file, or Redis restarts empty. Only `appendfsync always` waits for the disk.
    failures/timing:
      term: "`SET lock value NX PX 30000` takes a lease of 30 s, but after a failover or a restart somebody else can take it too."
      fence: The lock's random value is not a fencing token, because it does not rise.
Kubernetes:
  aliases: [k8s, kubectl]
  about: An orchestrator. It runs containers in pods, restarts those that fail, and sends requests to those that are ready.
  source: Kubernetes API reference. Pod; Deployment
  lessons:
    start/why-distribute:
      machines: A Deployment's `replicas`. Before you change it, give the pods a `readinessProbe` and a `preStop` sleep of a few seconds, or requests reach pods that are starting or have stopped. Adding them replaces every pod, which can itself fail some requests.
      checks: A pod that fails its `readinessProbe` gets no requests, so probe only the pod itself, not a database that all pods share. By default there is no probe.
    challenges/crashed-or-slow:
      timeout: A `livenessProbe` restarts a container after `failureThreshold` failures in a row (3 by default). It runs every `periodSeconds` (10), and waits `timeoutSeconds` (1), so a slow container counts as dead, as does a slow start without a `startupProbe`. Do not probe a shared database, or its outage restarts every container.
    challenges/releasing-safely:
      canaries: A rolling update is not a canary. `maxSurge` and `maxUnavailable` (25 % each by default) set its pace, and it goes on as long as the new pods are ready. Without a `preStop` sleep, requests can fail as the old pods stop. For a canary, run a second, small Deployment.
      watch: "`minReadySeconds`, 0 by default. It watches only whether a pod stays ready, not its error rate. It slows a rollback too, so set it to 0 for that."
      back: "`kubectl rollout undo --to-revision=N`, with a good revision from `kubectl rollout history`. A plain undo goes back one revision, which is the bad one after a `rollout restart` or another undo. A paused Deployment refuses an undo until you resume it."
PostgreSQL:
  aliases: [Postgres, psql]
  about: A SQL database with one primary, which streams its log to standbys.
  source: PostgreSQL manual. Server configuration
  lessons:
    base/acid-or-base:
      isolation: "`default_transaction_isolation` is `read committed`. `BEGIN ISOLATION LEVEL SERIALIZABLE` protects you only if the other transactions use it too. Be ready to retry."
    challenges/non-determinism:
      guard: "`SELECT ... FOR UPDATE` locks a row until the transaction ends, but does not stop a writer that read it without the lock from overwriting you afterwards. For a compare-and-set, have every write raise a version, even under a lock; put the version that you read into the `WHERE` of the `UPDATE`, and check that it changed a row."
    failures/crash:
      copies: "`synchronous_standby_names` is empty by default, so one copy is enough. With `'ANY 1 (s1, s2)'`, a commit waits until a standby with such an `application_name` has it, so set that name first, and let the standby catch up. Promote only the one that is further ahead. A cancelled wait commits with one copy, and `*` also matches logical subscribers."
      saved: With `synchronous_commit` set to `on`, the default, a commit waits for the disk. With `off` it waits for neither the disk nor a standby.
    failures/too-late:
      wait: "`statement_timeout` and `lock_timeout`, both unlimited by default. Behind a pooler, use `SET LOCAL` in a transaction, or other clients inherit them. They do not help if the server hangs or waits for a standby, so give the client a timeout too."
MongoDB:
  aliases: [Mongo]
  about: A document database. The members of a replica set elect one primary, which takes all writes.
  source: MongoDB manual. getDefaultRWConcern; Default read concerns and write concerns
  lessons:
    failures/crash:
      copies: 'The `writeConcern`: `w: 1`, or `w: "majority"`, the usual default, which waits without limit unless you set `wtimeout`. A write that times out is not undone. If one of three members is an arbiter, majority writes need both of the others.'
    pacelc/four-quadrants:
      reads: The `readPreference`, which is `primary` by default. With `nearest`, a secondary may answer with old data.
Cassandra:
  aliases: [Apache Cassandra]
  about: A database without a leader, in which each request says how many replicas have to answer.
  source: Apache Cassandra documentation. Dynamo; Read repair; FAQ
  lessons:
    base/tunable-consistency:
      copies: The keyspace's `replication_factor`. If you raise it, reads at any level but `ALL` can miss old data until you have run `nodetool repair -full` on each node in turn. Switch reads to `ALL` first, and expect them to fail while a replica is down.
      writes: "The write's consistency level: `ONE`, `TWO`, `QUORUM` or `ALL`. `LOCAL_QUORUM` counts only one data centre."
      reads: The read's consistency level, with the same names.
      repair: The table's `read_repair`, which is `blocking` by default. With `none`, a quorum read can return older data than the one before it.
      others: Only the level `ANY` counts a hint as a copy. All other levels need the real replicas.
    base/conflict-resolution:
      rule: Always last write wins, for each column, by the clock of the client or the coordinator.
DynamoDB:
  aliases: [Amazon DynamoDB, AWS DynamoDB]
  about: Amazon's hosted key-value database.
  source: Amazon DynamoDB Developer Guide. Read consistency; Transactions
  lessons:
    start/one-click:
      numbers: The `ClientRequestToken` of `TransactWriteItems`. It protects a retry only if you send the same token, within 10 minutes.
    cap/consistency:
      reads: A read may be stale unless it sets `ConsistentRead` to `true`. That does not work on a global secondary index, and by default covers only writes in the same region.
etcd:
  about: A key-value store for configuration and locks, which uses Raft.
  source: etcd documentation. Configuration options; etcd API; etcd versus other key-value stores
  lessons:
    onward/raft:
      timeout: "`--election-timeout`, 1000 ms by default. The leader's `--heartbeat-interval` is 100 ms."
    cap/consistency:
      reads: Reads are checked with a majority by default. With `--consistency=s`, etcdctl reads locally, and may get old data.
    failures/asymmetric-partition:
      ask: "`--pre-vote`, on by default since version 3.5."
    failures/timing:
      term: The TTL that `LeaseGrant` returns, in whole seconds, which may be more than you asked for. An election starts it afresh.
      fence: The `create_revision` of the lock's key is the token. Your storage has to check it.
      puzzle.renew: "`LeaseKeepAlive`. An answer without a TTL means that the lease is gone."
    challenges/non-determinism:
      guard: A transaction that compares the key's `mod_revision` is a compare-and-set.
nginx:
  about: A web server that also works as a reverse proxy, a load balancer and a cache.
  source: nginx documentation. The proxy and upstream modules
  lessons:
    start/why-distribute:
      again: "`proxy_next_upstream` tries the next server after an error or a timeout. By default it does not repeat a POST that it has already sent, but it does repeat a GET or a DELETE."
      checks: After `max_fails` failed requests (1 by default), nginx avoids a server for `fail_timeout` (10 s). If all servers fail for a moment, it can answer 502 for that long.
    failures/too-late:
      wait: "`proxy_read_timeout`, 60 s by default. It limits each silence, not the whole response."
    scaling/caching:
      ttl: "`proxy_cache_valid`, but only for public pages: unless a response says `Cache-Control: private`, nginx gives one user's page to the next."
      coalesce: "`proxy_cache_lock on` for new entries, if they arrive within 5 s, and `proxy_cache_use_stale updating` for expired ones. Both are off by default."
    fallacies/topology:
      keeps: nginx follows changes to the DNS name of an upstream `server` only with `resolve`, a `resolver` and a `zone`. It then keeps to the TTL. When you turn that on, requests get a 502 until the first DNS answer arrives.
      names: "`proxy_ssl_verify` is off by default, so nginx accepts any certificate from an upstream server. Turn it on together with `proxy_ssl_trusted_certificate` and `proxy_ssl_name`, or requests can fail with 502. If the upstream has several certificates, you also need `proxy_ssl_server_name on`."
Envoy:
  about: A proxy that runs beside services, and takes care of their timeouts, retries and load balancing.
  source: Envoy API reference. Route components; Circuit breakers; Outlier detection; Cluster. Envoy documentation. Retry plugin configuration
  lessons:
    challenges/containing-failure:
      breaker: "`outlier_detection`. Once configured, it ejects a host after `consecutive_5xx` errors (5 by default), but no more than `max_ejection_percent` of the hosts (10). With fewer than ten hosts it therefore ejects none, unless you raise that or set `always_eject_one_host`. Keep the limit low enough that the other hosts can carry the load."
      bulkhead: "What Envoy calls `circuit_breakers` are bulkheads: `max_requests` limits one Envoy's HTTP requests in flight to a cluster, to 1024 by default. Further requests fail at once, so measure your peak before you lower it."
    failures/too-late:
      wait: A route's `timeout`, 15 s by default, includes all retries. `per_try_timeout` limits each attempt. The `timeout` also cuts off a streaming response, so for such a route set it to 0, and use `idle_timeout`.
      limit: "`max_requests`, 1024 by default for each Envoy. Further requests fail at once, so measure your peak before you lower it. `max_pending_requests` counts only requests that wait for a connection, so alone it does not limit the server's queue."
    fallacies/reliable:
      budget: "`retry_budget` limits retries to `budget_percent` of the active requests, 20 by default, but always allows 3. It replaces `max_retries`, by default 3 at a time, so on a busy cluster it allows more retries than before."
    fallacies/backoff:
      retries: "`num_retries` in a route's `retry_policy`, 1 by default. Envoy retries the failures that you list in `retry_on`. Unless a route is safe to repeat, list only `connect-failure` and `refused-stream`. A retry can pick the same host again. To make that unlikely, add `previous_hosts` as a `retry_host_predicate`, and raise `host_selection_retry_max_attempts` from 1."
gRPC:
  about: A framework for remote procedure calls. Its clients take their retry policy from a service config.
  source: gRPC guides. Deadlines; Retry. gRFC A6, Client retries
  lessons:
    failures/too-late:
      wait: The call's `deadline`. By default there is none, so a client can wait for ever. The server goes on working after the deadline unless it checks for cancellation, so a call that timed out may still take effect. A deadline also ends a healthy stream.
    fallacies/backoff:
      retries: "`maxAttempts` in a `retryPolicy`, only for methods that are safe to repeat. It counts the first attempt too, and by default is capped at 5. Without a policy, gRPC retries only calls that the server cannot have processed. Add `retryThrottling` too, or a failing server gets up to `maxAttempts` times as many calls."
      backoff: "`initialBackoff` and `backoffMultiplier`."
      cap: "`maxBackoff`."
