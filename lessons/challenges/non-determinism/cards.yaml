cards:
  - id: races
    question: >-
      Two clients each read a counter, add one, and write it back. What can go wrong although nothing fails? Describe
      two guards, and say when each suits.
    points:
      - "One writes between the other's read and write, and is overwritten: a lost update."
      - With a lock, held from before the read until the write is saved, the others wait.
      - With compare-and-set, the server writes only if the value is unchanged. The loser reads again.
      - Compare-and-set suits rare conflicts. With frequent ones it wastes attempts, and a lock does better.
    followUps:
      - question: Could the client read once more just before it writes, and check the value itself?
        answer: >-
          No. Another write can still come between that check and its write. The server has to check and write in one
          step.
      - question: Our tests have passed for months. Does that show that there is no race?
        answer: >-
          No. Delays choose the order of the steps, and a test may only ever meet the safe orders. The code has to be
          right in all of them.
