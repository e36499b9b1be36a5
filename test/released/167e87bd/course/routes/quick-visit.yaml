title: A quick visit
about: Why customers wait.
minutes: 6
stops:
  - lesson: post/one-counter
    title: The queue
    remedy: Add a clerk.
    pages:
      - page: both-at-once
        scene: The office has one clerk.
      - a-full-queue
      - page: to-remember
        closing: A second clerk ends the wait.
questions:
  - { from: post/one-counter, id: who-waits }
next:
  - { open: post, why: The whole lesson. }
  - { open: tickets-count, why: Write the office yourself. }
