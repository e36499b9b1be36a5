name: Riak
about: A key-value store that follows the design of Dynamo. Other nodes stand in for replicas that are out of reach.
overview: >-
  Riak is a key-value store that follows the design of Dynamo. It has no leader, and other nodes stand in for replicas
  that are out of reach, so it almost always accepts a write. It can keep conflicting values side by side, as
  siblings, for your application to merge.
duringPartition: >-
  Both sides take reads and writes, because stand-ins count towards the quorum. When the network heals, they hand
  their writes over. Riak then keeps conflicting values as siblings for you to merge, or keeps only the latest.
withoutPartition: >-
  Reads and writes wait for two of three replicas. PACELC calls this low latency (EL), because stand-ins count, so a
  read and a write need not meet. Two clients that write at the same time can create siblings even without a
  partition.
settings:
  r, w: >-
    How many answers a request waits for. The default is `quorum`, which is 2 of the 3 replicas. Unless `notfound_ok` is
    `false`, a replica that lacks the key can make a read miss it.
  pr, pw: How many of them must come from the real replicas. The default is 0. A write that fails is not undone.
  allow_mult: >-
    With `true`, Riak keeps siblings, which pile up unless every client merges them and writes back with the causal
    context. It is `true` for bucket
    types that you create, and `false` for the default type.
check:
  where: >-
    In a shell on a node, with your bucket type:
  commands: |-
    riak-admin bucket-type status TYPE
  says: >-
    This lists `n_val`, the number of replicas, with `r`, `w`, `pr` and `pw`. If `allow_mult` is `false`, one of two
    conflicting writes is dropped, although both were confirmed.
failure:
  says: >-
    In 2013 Jepsen ran Riak with last write wins. It lost many confirmed writes, even with strict quorums and a lock
    around each update. When the clients merged siblings instead, it lost none.
  source: Kingsbury. Jepsen, Riak. aphyr.com/posts/285-jepsen-riak
leftOut: >-
  With only three machines, n1 is its own stand-in for both others. There are no data types that merge by
  themselves, and there is no notfound_ok.
sources:
  - Riak KV 2.2.3 documentation, "Eventual Consistency", "Replication Properties", "Conflict Resolution" and "Bucket Types"
  - Riak KV 3.4 command reference, "riak admin bucket-type status"
model:
  waitMs: 5000
  roles:
    store:
      protocol: quorum
      config: { sloppy: true, conflict: siblings }
  story: { answered read: "{client} reads {value} dollars" }
  leavesOut: the rest of the ring, and data types that merge by themselves.
presets:
  - id: riak
    setting: siblings
    label: PA/EL
    says: Both sides confirm writes. Afterwards a reader gets both prices, and has to merge.
    question:
      id: siblings
      answer: Both do, as siblings. Neither write knew of the other, so the application has to merge them.
  - id: riak-lww
    setting: last write wins
    label: PA/EL
    says: Both sides confirm writes, and the earlier one disappears.
    set: { conflict: lww }
    question:
      id: lost-write
      answer: Yes. Of two writes that conflict, Riak keeps only the one with the later timestamp.
  - id: riak-strict
    setting: pr=2, pw=2
    label: almost PC/EC
    exception: A write that times out is not undone, so it may appear later.
    says: Alice gets no OK. But n1 has stored her write, and it comes back as a sibling.
    set: { sloppy: false, minorityAnswer: error }
    question:
      id: failed-write
      answer: Yes. A replica keeps a write that missed its quorum, and passes it on later.
