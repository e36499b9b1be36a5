# The ABA problem: a compare-and-set on the value cannot tell "unchanged" from "changed and changed back".
nodes:
  alice: { role: client }
  db: { role: database }
  bob: { role: client }
roles:
  client: { protocol: client, config: { timeoutMs: 60000, retries: 1 } }
  database: { protocol: server }
network: { latencyMs: 10 }
script: write(bob mugs 5)@0
openAtMs: 100
untilMs: 70000
deadlineMs: 200000
verdicts: []
map: ["alice        db        bob"]
panels:
  stock:
    kind: timeline
    title: the stock after each change
    axisMs: 100
    dense: true
    rows:
      - label: Alice sells 1
        marks:
          - when: sent reply to alice and measure attempts of alice max <= 1
            text: [{ text: "{db.mugs} left", when: db notes "applied" }, refused]
      - label: Bob restocks 3
        marks: [{ when: 'delivered request like "add mugs=3" from bob', text: "{db.mugs} left" }]
      - label: Bob sells 2
        marks: [{ when: 'delivered request like "add mugs=-2" from bob', text: "{db.mugs} left" }]
      - label: Alice's retry
        marks:
          - when: sent reply to alice and measure attempts of alice max >= 2
            text: [{ text: "{db.mugs} left", when: db notes "applied" }, refused]
    notes:
      - - { text: "The retry found 5 again, and sold again.", when: see duplicate-applied by alice, tint: lit }
        - { text: "The stock began at 5, and is now {db.mugs}.", anyRun: true }
called: { db: the server }
words: { "true": OK, "false": "no" }
cards:
  database: ["{mugs} mugs"]
story:
  asks cas: "Alice sends: if 5, set to 4"
  asks add: "Bob sends: add {value}"
  answered add: ""
  lost answer: The reply to {to} is lost
  refused: "Alice is refused: it is not 5"
  duplicate-applied: A change counts twice
refusals:
  r: { when: not alice invoked, because: "Let Alice sell first. With 8 in stock, the server would refuse her." }
  b: { when: not alice invoked, because: "Let Alice sell first. With 3 in stock, the server would refuse her." }
handsOn:
  messages:
    request like "add mugs=3": restock
    request from alice,bob: sale

keys:
  r: { do: add(bob mugs 3), label: Bob restocks 3, tells: Bob restocks 3 mugs }
  b: { do: add(bob mugs -2), label: Bob sells 2, tells: Bob sells 2 mugs }
  w: { do: 'cas(alice mugs {"from":5,"to":4})', label: Alice sells 1 }
  d:
    do: drop(reply to alice)@when(in-flight reply to alice)
    label: lose her next reply
    tells: Alice's next reply will be lost

results:
  - say: A sale counts twice
    is:
      - { text: "yes", when: see duplicate-applied }
      - "no"
  - { say: Mugs in stock, is: "{db.mugs}" }

puzzle:
  say: Prove the colleague wrong
  steps:
    - say: Alice sells one mug
      when: measure operations of alice = 1 and ever (sent reply to alice and db notes "applied")
      because: That is a second sale, not a retry. Her app retries the first one by itself.
    - { say: the server counts it twice, when: see duplicate-applied by alice }
  lost:
    - when: (alice returned or alice unknown) and measure attempts of alice max >= 2
      because: The retry came when the stock was not 5, so the server refused it.
    - when: alice returned
      because: Alice has her reply, so no retry will follow.
  tips:
    - The server checks only that the stock is 5. It cannot tell whether the stock has changed in between.
    - Lose Alice's reply, and bring the stock back to 5 before her retry.
    - Press w, d, r and b.
  why:
    works: "The stock came back to 5, so the retry passed the check again. This is called the ABA problem."
    tempting: If the retry finds 4, it is simply refused.
    production: Compare a version number, which never repeats. And give each sale an ID, to recognise a retry.
    at: see duplicate-applied by alice
  solution: w@100 d@115 r@1000 b@2000
  wrong:
    - { do: d@100 w@100, because: "The retry found 4 mugs instead of 5, so the server refused it." }
    - { do: d@100 w@100 r@1000, because: "The retry found 7 mugs instead of 5, so the server refused it." }
