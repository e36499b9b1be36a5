name: Consul
about: A service catalog and key-value store. It uses Raft, and has three modes for reads.
overview: >-
  Consul tells services where to find each other, and keeps their configuration in a key-value store. Its servers use
  Raft: they elect a leader, and a majority has to store each write. Each read chooses how sure it wants to be of
  getting the latest value.
duringPartition: >-
  Only the majority can write. A leader that is cut off answers default reads until it notices the cut and steps
  down. Stale reads work on every server, even without a leader.
withoutPartition: >-
  A write waits for a majority. The leader answers a default read alone. Queries over DNS use stale reads by
  default, which any server answers from its own copy.
settings:
  consistent: >-
    With `?consistent` on a read, the leader checks with a majority before it answers. By default it answers alone.
  stale: With `?stale`, any server answers, however old its copy is. DNS queries do this by default.
  raft_multiplier: >-
    Scales Raft's timeouts, and is 5 by default. A lower value replaces a failed leader sooner, but needs faster
    servers.
check:
  where: >-
    In a shell, on a machine with a Consul agent:
  commands: |-
    consul operator raft list-peers
  says: >-
    This lists the servers and says which one leads. It does not show whether reads can be stale, which depends on both
    the request and the agent's configuration.
failure:
  says: >-
    For a moment there can be two leaders. The old one cannot commit anything, but it may answer a read with an old
    value. Kyle Kingsbury pointed this out in 2014, and the authors of Consul added the consistent mode to rule it out.
  source: Dadgar. Consul Consistency. gist.github.com/armon/11059431. Kingsbury. Jepsen, etcd and Consul. 2014
leftOut: >-
  There are no agents, gossip or health checks. The timers are set to match the first failover of real servers: n1
  steps down after 2.5 s, and the others take over after 12 to 17 s.
comparedWith:
  version: 1.7.3
  says: >-
    This is an old version. The failover took 12 to 17 s. After the network healed, n1 took 7 to 41 s to show the new
    price, because autopilot had removed it from the cluster in two runs of three.
sources:
  - Consul documentation, "Consistency Modes" and "Server Performance"
model:
  waitMs: 30000
  nodes:
    n1: { role: store, config: { electionTimeoutMs: [2500, 2500] } }
    n2..n3: { role: store }
  roles:
    store:
      protocol: raft
      config:
        {
          electionTimeoutMs: [12000, 17000],
          heartbeatMs: 500,
          preVote: true,
          checkQuorum: true,
          breakRule: skip-read-round,
          forward: true,
        }
  picture: { log: Raft log, term: term, tentative: not known here to be committed }
  leavesOut: agents, gossip and autopilot. The timers follow measured failovers.
presets:
  - id: consul
    setting: default reads
    label: almost PC/EC
    exception: For a moment after a new leader is elected, the old one may still answer reads with stale values.
    says: n1 answers reads alone while it believes that it leads. If there is a new leader already, they can be stale.
    question:
      id: cut-off-read
      answer: >-
        Not here: n1 steps down before the others elect a leader. A leader that is slow to notice could still answer.
  - id: consul-consistent
    setting: consistent reads
    label: PC/EC
    says: n1 answers no read without a majority.
    set: { breakRule: none }
    question:
      id: cut-off-read
      answer: No. Before a consistent read, a majority has to confirm who leads.
  - id: consul-stale
    setting: stale reads
    label: PC/EL
    says: n1 answers with the old price for as long as the cut lasts.
    set: { reads: local }
    question:
      id: stale-read
      answer: Yes. Any server answers a stale read from its own copy, however old that is.
