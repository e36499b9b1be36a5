cards:
  - id: soft-state
    question: >-
      What is soft state, and how does it differ from hard state? How does a list of live servers stay up to date, and
      how far can you trust it?
    points:
      - Soft state can be rebuilt from its source, so you can afford to lose it.
      - Hard state, such as a booking, is sent once, so it has to be stored durably.
      - Each server's heartbeats refresh its entry, which otherwise expires after a TTL.
      - "The list is only a guess: a listed server may be dead, and a missing one alive."
    followUps:
      - question: How do you choose the TTL?
        answer: >-
          It has to outlast the longest silence of a healthy server. The longer it is, the longer a dead one stays
          listed. More frequent heartbeats allow a shorter TTL, but cost messages.
      - question: Nodes pass the list on by gossip, and refresh an entry whenever they hear of it. What goes wrong?
        answer: >-
          They keep a dead server's entry alive among themselves. Only a higher heartbeat number, which only that server
          can make, may refresh an entry.
