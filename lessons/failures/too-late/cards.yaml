cards:
  - id: load-shedding
    question: >-
      More requests arrive than your server can handle, and users leave after three seconds. What happens without a
      limit on its queue, and with eager retries? What should it do, and what do you watch?
    points:
      - The queue grows until every answer is too late, so the work is wasted.
      - Retries after too short a timeout add still more load.
      - "Shed load: limit the queue, and refuse at once what would be late."
      - Watch p99 and not the average, and count the failures beside it.
    followUps:
      - question: How can an outage make p99 look better?
        answer: Requests that get no answer are often left out of it. If the slowest ones now fail, the rest look fast.
      - question: The server handles 100 requests a second, and users wait for 2 s. How long may its queue be?
        answer: >-
          Under 200 requests, because the last of those already waits for 2 s. Leave room for its own work and for the
          network.
