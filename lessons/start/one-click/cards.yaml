cards:
  - id: lost-messages
    question: >-
      Your call to another service times out. What may have happened, can you tell which, and would a longer timeout
      settle it?
    points:
      - The request may be lost, or only delayed, so that the work is still to come.
      - Or the work was done, and the answer is lost or late.
      - The caller sees the same silence in each case, so it cannot tell.
      - No timeout settles it, because a lost answer never arrives.
    followUps:
      - question: Suppose that our network never loses a message. Can a retry still do the work twice?
        answer: >-
          Yes. If the answer is slower than the timeout, the caller repeats a request that has already been carried out.
      - question: A payment has timed out for the last time. Do you tell the customer that it failed?
        answer: >-
          No, because it may have gone through. Say that the result is not known yet, and find it out from the bank
          later.

  - id: idempotency
    question: >-
      How do you make it safe to retry a payment? Say what the caller does, and what the server does with a first
      request and with a repeat.
    points:
      - "The caller gives each payment a key of its own: an idempotency key."
      - Every retry of that payment carries the same key.
      - The server charges only for a key that it has not seen.
      - For a key that it knows, it repeats its first answer.
    followUps:
      - question: Why not make a new key for each attempt?
        answer: >-
          The server would take the retry for a new payment. If the first attempt had worked, the customer would pay
          twice.
      - question: The server charges the account, and then saves the key. What can go wrong?
        answer: >-
          It can crash between the two, or a retry can arrive between them, and then it charges again. The check, the
          charge and the key belong in one transaction that makes a concurrent retry wait.
