cards:
  - id: redundancy
    question: >-
      Your service has to stay up when any one of its servers dies. What do you run, how much of it, and how do requests
      get past the dead server?
    points:
      - Several servers behind a load balancer, any of which can serve a request.
      - Enough of them that the survivors can carry the whole load.
      - A request that gets no answer is retried on another server, if it is safe to repeat.
      - A health check finds the dead server, so that it gets no more requests.
    followUps:
      - question: You have three servers behind one load balancer. What can still take the service down?
        answer: >-
          The balancer, which has no spare: it is a single point of failure. So can anything that stops all three at
          once, such as a power cut or a bad release.
      - question: Two servers each run at 70 % of their capacity. Is one of them a spare?
        answer: >-
          No. If one dies, the other gets 140 % of what it can handle. With three servers, the two survivors would run
          at 70 %.

  - id: scaling-out
    question: >-
      One server can no longer keep up. Compare your two ways to grow. With many servers, when does a request become
      more likely to fail?
    points:
      - Scaling up to a bigger machine is simpler, but ends at the biggest that you can buy.
      - Scaling out adds machines, among which a load balancer shares the requests.
      - If a request needs all of them, each is one more way for it to fail.
    followUps:
      - question: >-
          A page needs answers from ten servers. Each answers 99 % of its requests, independently of the others. How
          many pages are complete?
        answer: >-
          About 90 %, because the ten chances multiply: 0.99 to the power of ten. Retries, or doing without a missing
          part, can raise that.
      - question: Customers on another continent find the site slow. Will more servers help?
        answer: >-
          Not in the same place, because most of their wait is travel. A replica near them does help, but it can be out
          of date.
