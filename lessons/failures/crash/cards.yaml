cards:
  - id: crash-recovery
    question: >-
      A database uses majorities. How many replicas does it need to serve through f crashes, and on what condition? When
      may a replica confirm a write, and what must one do that has lost its disk?
    points:
      - It needs 2f + 1, so that a majority is left.
      - They have to fail independently, and not share a power supply or a storage service.
      - A replica confirms only what has reached its disk, because a crash wipes its memory.
      - One that has lost its disk rejoins as a new member, and counts only once it has the data again.
    followUps:
      - question: Why are f + 1 replicas not enough? One would be left.
        answer: >-
          Even if it has every write, it cannot tell whether the others are dead or cut off. If it went on alone, so
          could they.
      - question: Why is a replica that comes back empty worse than one that stays dead?
        answer: >-
          It may be the only one that a write's quorum shares with a read's. Dead, it makes the read wait or ask
          another. Empty, it says "nothing", and is believed.
