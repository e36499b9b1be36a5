items:
  - id: who-waits
    kind: single
    page: both-at-once
    stem: When does a request wait?
    options:
      - { say: When every worker is busy, right: true, why: Only a free worker can take it. }
      - { say: Whenever the queue is empty, why: An empty queue delays nobody. }
      - { say: Only after a lost message, why: No message was lost in these runs. }
