cards:
  - id: partitions
    question: >-
      What is a network partition, and how does a node know of one? What does it mean to tolerate one, and can you opt
      out?
    points:
      - Machines keep running, but the messages between some of them are lost.
      - A node notices only silence, and cannot tell whether the others are dead or cut off.
      - To tolerate a partition is to keep your promises during it, if need be by refusing requests.
      - You cannot opt out of partitions. You choose only what happens in one.
    followUps:
      - question: >-
          A replica hears nothing from the others. Why may it not carry on alone, if it is to act like a single copy?
        answer: >-
          They may be running, and accepting writes that it does not see. It can safely carry on as part of a majority,
          because at most one side of a partition has one.
      - question: Our replicas only promise to agree in the end. Will they, as soon as the partition heals?
        answer: >-
          Not by themselves, because the updates that were lost stay lost. Somebody has to resend them, or the replicas
          have to compare their data (anti-entropy), with a rule for conflicts.
