# No page uses these. They stay for scripts and saved progress.
predictions:
  - id: after-the-freeze
    position: 3
    ask: A crowd is shopping. The bank freezes for 8 s, then it is as fast as before. Browser, gateway and order service all retry. How is the shop doing 6 s after the bank wakes up?
    run: { knobs: { who: crowd }, do: x@3000, untilMs: 17000 }
    options:
      - id: as-before-after-a-moment-of-catching-up
        say: Nearly all can pay
        why: The bank would catch up if each order were one call. But it gets up to 27 calls for each.
        truth: measure ok of crowd >= 130
        misconceptions: [retries-cost-nothing]
      - id: about-half-of-the-orders-get-through
        say: About half can pay
        why: The bank works on the oldest calls first, and their callers have already given up.
        truth: measure ok of crowd >= 75 and not measure ok of crowd >= 130
      - id: almost-nobody-can-pay-any-more
        say: Hardly any can pay
        why: The retries wait in the bank's queue, so every answer comes too late, and that causes more retries.
        truth: measure ok of crowd <= 74
  - id: fallback
    position: 4
    ask: Alice has viewed her bill of $30. The bank freezes, and she reloads it. The order service makes three attempts of 200 ms, then uses the last answer that it saw. The gateway's timeout is 700 ms. What does she see?
    run: { knobs: { fallback: "on" }, do: w@0 read(alice charged)@100 x@200 read(alice charged)@300, untilMs: 1500 }
    options:
      - say: $30, at once
        why: That would be a cache. The order service tries the bank first.
        truth: alice.read#2 ok and measure latency of alice max <= 100
      - say: $30, after 0.6 s
        why: The order service answers from memory just before the gateway would time out.
        truth: alice.read#2 ok =30 and measure latency of alice max >= 600 and measure latency of alice max <= 700
      - say: An error, after 0.7 s
        why: The gateway has an answer before its timeout, and never learns of the fault.
        truth: not alice.read#2 ok

goals:
  - id: once-and-soon
    position: 2
    tradeoff: true
    needs: [retrier, numbers]
    say: Ride out the freeze
    why: The gateway's attempts outlast the freeze.
    steps:
      - say: at most 3 calls
        when: 'alice invoked and measure fact "calls made" of orders <= 3'
        now: '{fact "calls made" of orders}'
        column: calls
        because: Each attempt of the gateway starts a new round in orders.
      - say: paid within 2 s
        when: alice ok and measure latency of alice max <= 2000
        now: "{latency of alice max} ms"
        column: paid after
      - { say: one charge, when: bank has charged=30 }
    tips:
      - A layer retries each time its timeout runs out. When does its third attempt start?
      - One attempt has to start after 1 s, but before 2 s. The earlier ones still reach the bank.
      - Press r twice, then i.
    solution: { knobs: { numbers: "on", retrier: gateway }, do: s@0 w@0 }
    wrong:
      - { knobs: { retrier: gateway }, do: s@0 w@0, because: "Fewer calls, but without a key each is a charge." }
      - { knobs: { numbers: "on" }, do: s@0 w@0, because: "The key prevents extra charges, but not extra calls." }
      - { knobs: { numbers: "on", retrier: browser }, do: s@0 w@0, because: The browser retries only after 2.3 s. }
      - { knobs: { retrier: browser }, do: s@0 w@0, because: The browser retries only after 2.3 s. }
      - {
          knobs: { numbers: "on", retrier: orders },
          do: s@0 w@0,
          because: "Without pauses, orders gives up before the bank wakes.",
        }
      - { knobs: { retrier: orders }, do: s@0 w@0, because: "Without pauses, orders gives up before the bank wakes." }
  - id: one-charge
    position: 4
    needs: [numbers]
    say: 27 calls, one charge
    why: The bank charged the first call, and recognised the key in the other 26. Keys prevent double charges, but not the load.
    steps:
      - {
          say: 27 calls went to the bank,
          when: 'measure fact "calls made" of orders >= 27',
          now: 'so far: {fact "calls made" of orders}',
        }
      - {
          say: Alice was charged once,
          when: "did pause and calm and measure calls of bank >= 27 and not see duplicate-applied",
        }
    tips:
      - The bank must see that the 27 calls are about one payment.
      - Turn idempotency keys on. Then freeze the bank and let Alice pay.
      - Press i, then x and w, and let time run.
    solution: { knobs: { numbers: "on" }, do: x@100 w@200, untilMs: 10000 }
    wrong:
      - { because: "Without idempotency keys the bank charges every call.", do: x@100 w@200, untilMs: 10000 }
      - { because: "The bank has not answered yet.", do: w@0 x@500 w@600, untilMs: 7500 }
      - { because: "An earlier payment does not help.", do: w@0 x@500 w@600, untilMs: 10000 }
      - { because: "Nothing froze, so one call was enough.", knobs: { numbers: "on" }, do: w@200, untilMs: 10000 }
  - id: one-layer
    position: 5
    tradeoff: true
    needs: [retrier]
    say: Ride out the restart
    why: The gateway's three attempts span 1.4 s, enough to outlast the restart. With one layer retrying, nothing multiplies.
    steps:
      - {
          say: paid within 2 s,
          when: alice ok and measure unserved of alice <= 0 and measure latency of alice max <= 2000,
        }
      - {
          say: at most 3 bank calls,
          when: '(alice ok or measure unserved of alice >= 1) and measure fact "calls made" of orders <= 3',
        }
    lost:
      - { when: 'measure fact "calls made" of orders >= 4', because: "The layers multiply each other's attempts." }
      - { when: alice unknown or alice fail, because: "All three attempts were over before the bank was back." }
      - { when: measure latency of alice max >= 2001, because: "The browser retries only after 2.3 s." }
    tips:
      - A layer retries each time its timeout runs out. When does its third attempt start?
      - One attempt has to start after 1 s, but before 2 s.
      - Press r until only the gateway retries, then space.
    solution: { knobs: { numbers: "on", retrier: gateway }, do: k@0 w@0 }
    wrong:
      - { knobs: { numbers: "on", retrier: browser }, do: k@0 w@0, because: "The browser retries only after 2.3 s." }
      - {
          knobs: { numbers: "on", retrier: orders },
          do: k@0 w@0,
          because: "Orders makes its third attempt after 0.4 s, while the bank is still down.",
        }
  - id: drained
    position: 6
    needs: [breaker]
    say: Get the shop going again
    why: While the bank was frozen, most people got an error at once. Few calls piled up, so it could catch up quickly.
    steps:
      - { say: 100 orders are paid, when: did pause and calm and measure ok of crowd >= 100, now: "{ok of crowd}" }
      - {
          say: under 60 wait in vain,
          when: measure ok of crowd >= 100 and measure unknown of crowd <= 59,
          now: "{unknown of crowd}",
        }
    lost:
      - when: knob budget=off and knob breaker=off and measure fact queue of bank >= 2000
        because: The bank is awake, but retries arrive faster than it can answer them.
      - when: measure ok of crowd >= 100 and measure unknown of crowd >= 60
        because: The budget ended the jam, but everybody who came during the freeze waited for a timeout.
    tips:
      - Fewer retries help the bank. What helps those who arrive while it is frozen?
      - Only the circuit breaker returns an error without waiting for the bank.
      - Press c and space.
    solution: { knobs: { who: crowd, breaker: "on" }, do: x@3000, untilMs: 20000 }
    wrong:
      - because: A budget limits retries, but every first attempt still waits for the frozen bank.
        knobs: { who: crowd, budget: "on" }
        do: x@3000
        untilMs: 20000
