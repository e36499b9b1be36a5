cards:
  - id: sequence-numbers
    question: >-
      The network can lose, duplicate and reorder messages. How do you make each take effect once, and in order? Say
      what the sender does, and what the receiver does.
    points:
      - The sender numbers its messages, and a retry keeps its number.
      - It retries each message until that is acknowledged.
      - The receiver acknowledges a number that it has already handled, but does not act again.
      - It holds a message back until those with lower numbers have been handled.
    followUps:
      - question: TCP does all that. Why would an application need numbers of its own?
        answer: >-
          TCP's hold only within one connection. If that breaks, the sender does not know what was handled, and what it
          sends again on a new connection looks new.
      - question: The receiver keeps its last number in memory. What happens when it restarts?
        answer: >-
          It no longer knows what it has handled, so a retry can take effect again. It has to check and store the number
          in the same transaction as the message's effect.
