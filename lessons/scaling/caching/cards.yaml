cards:
  - id: caching
    question: >-
      How do you keep a cache from serving old data after a write? Describe the race that remains, and its remedy. Why
      does every entry still need a TTL?
    points:
      - Write to the database first, and then delete the cached entry.
      - A slow read can fetch the old value before the write, and store it after the delete.
      - So each miss gets a lease to fill the entry, which a delete revokes.
      - A TTL limits the harm of a change whose delete never comes.
    followUps:
      - question: Why not delete the entry first, and write afterwards?
        answer: A read between the two would miss, fetch the old value, and put it back for a whole TTL.
      - question: A popular entry expires. What happens to the database, and what helps?
        answer: >-
          Every request misses until the entry is refilled, and each asks the database. With request coalescing, one
          miss asks and the others wait for it.
