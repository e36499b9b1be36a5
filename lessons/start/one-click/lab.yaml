# Alice, a shop and a bank. Times are those of people who wait: the shop asks again after a second.
nodes:
  alice: { role: buyer, at: shop }
  shop: { role: shop }
  bank: { role: bank }
roles:
  buyer: { protocol: client, kind: client, config: { stick: true, timeoutMs: 5000, retries: 0 } }
  shop: { protocol: service, config: { downstream: [bank], timeoutMs: 1000, retries: 2 } }
  bank: { protocol: server }
network: { latencyMs: 10 }
model: counter
initial: 0
untilMs: 6000
deadlineMs: 5000
settlingMs: 500
map: ["alice shop          bank"]
cards:
  shop: ["requests", "sent: {calls made}"]
  bank: ["took", "${charged}"]
cardSets:
  keys:
    bank: ["took ${charged}", "last key:", "{last key}"]
words: { no last key: none, nothing: "0", waits: waits, answered: paid ✓, unanswered: gave up }
story:
  asks: "{client} clicks Pay"
  answered: "{client} sees: paid"
  unanswered: "{client} gives up without an answer"
  applied: "{node} takes ${value}"
  lost answer: "{from}'s answer is lost"
  lost request: "{from}'s request is lost"
  duplicate recognised: The bank knows this key already
  duplicate-applied: Alice paid twice for one click
keys:
  s:
    do: link(bank>shop latencyMs=1200)
    label: slow answers
    tells: The bank's answers take 1.2 s
  w: { do: add(alice charged 30), label: Alice pays }
  d:
    {
      do: drop(reply from bank)@when(sent reply from bank),
      label: lose the next answer,
      tells: The bank's next answer will be lost,
    }
  r:
    {
      do: drop(request to bank)@when(sent request to bank),
      label: lose the next request,
      tells: The shop's next request will be lost,
    }
knobs:
  numbers:
    key: i
    label: idempotency key
    restarts: true
    values:
      "off": { label: "no" }
      "on":
        label: "yes"
        set: { buyer.idempotencyKeys: true, bank.deduplicate: true }

predictions:
  - id: lost-question
    ask: A shop's payment request is lost on its way to the bank. The shop hears nothing and retries. How many times does the bank take the money?
    run: { do: "r@0 w@500", untilMs: 2500 }
    options:
      - say: Never
        why: The first request was lost, but the second one arrived.
        truth: measure applied of bank = 0
      - say: Once
        why: The bank never saw the first request.
        truth: measure applied of bank = 1
      - say: Twice
        why: That happens when the answer is lost. Here the bank saw only one request.
        truth: measure applied of bank = 2
  - id: slow-answer
    ask: Payments have no idempotency keys. Nothing is lost, but the bank's answer takes 1.2 s, and the shop waits for one second. How many times does the bank take the money?
    run: { do: "s@0 w@500", untilMs: 4000 }
    options:
      - say: Once
        why: The shop has given up waiting when the answer comes, and has asked again.
        truth: measure applied of bank = 1
      - say: Twice
        why: After one second the shop cannot tell a slow answer from a lost one, so it asks again.
        truth: measure applied of bank = 2
      - say: Never
        why: Both requests reach the bank.
        truth: measure applied of bank = 0

goals:
  - id: charged-twice
    say: One click, two charges
    steps:
      - { say: the answer was lost, when: did drop }
      - { say: the bank charged twice, when: see duplicate-applied }
    tips:
      - The bank has to take the money, and the shop must not hear of it.
      - Lose the bank's answer first, then let Alice pay.
      - Press d, then w, then space.
    solution: d@0 w@500
    wrong:
      - { do: w@500, because: "The answer arrives, so the shop has no reason to ask again." }
      - { do: r@0 w@500, because: "The request was lost, so the bank took the money only once." }
  - id: charged-once
    say: A lost answer, and still one charge
    steps:
      - { say: the answer was lost, when: did drop }
      - { say: the bank charged once, when: measure applied of bank >= 1 and not see duplicate-applied }
      - { say: "Alice sees: paid", when: did drop and alice.add ok and not alice.add open }
    tips:
      - The bank needs a way to see that the second request is about the same payment.
      - Turn idempotency keys on first, then lose an answer as before.
      - Press i until it says "yes". Then press d, w and space.
    solution: { knobs: { numbers: "on" }, do: d@0 w@500 }
    wrong:
      - { do: d@0 w@500, because: "Without a key the bank takes the second request for a new payment." }
      - { knobs: { numbers: "on" }, do: w@500, because: "Nothing was lost, so nothing had to be recognised." }

claims:
  - id: lost-answer
    say: A lost answer makes two charges out of one click.
    run: { do: "d@0 w@500" }
    seeds: 20
    expect: measure applied of bank = 2 and alice.add ok and see duplicate-applied
  - id: lost-question
    say: A lost question makes one.
    run: { do: "r@0 w@500" }
    seeds: 20
    expect: measure applied of bank = 1 and alice.add ok
  - id: numbered
    say: With numbers a lost answer makes one as well.
    run: { knobs: { numbers: "on" }, do: "d@0 w@500" }
    seeds: 20
    expect: measure applied of bank = 1 and alice.add ok and measure calls of bank = 2
