cards:
  - id: debugging
    question: >-
      A rare bug spans several services, and logs no error. Why can the merged logs mislead you, and which two tools
      help you follow a request? What do you do before you fix it?
    points:
      - Each machine stamps lines by its own clock, so their order may be wrong.
      - A correlation id travels with each request, and every machine logs it.
      - A trace times each step of a request. For a race, compare traces that overlap.
      - "Make the failure repeatable: inject faults, and shrink the test to those that it needs."
    followUps:
      - question: You turn on debug logging, and the bug disappears. Is it fixed?
        answer: >-
          No. The logging has probably only changed the timing, so that the bad order is rarer. That is called a
          heisenbug.
      - question: If not on timestamps, on what can you rely to order lines from different machines?
        answer: >-
          Each thread writes its own lines in order, and a message is sent before it is received. Lines that no such
          chain connects may have come in either order.
