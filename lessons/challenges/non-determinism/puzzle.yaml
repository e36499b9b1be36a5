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
words: { "true": OK, "false": "no" }
cards:
  database: ["{mugs} mugs"]
story:
  asks cas: "Alice sends: if 5, set to 4"
  asks add: ""
  answered add: ""
  lost answer: The reply to Alice is lost
  refused: "Alice is refused: it is not 5"
  duplicate-applied: "It is 5 again, so her sale counts twice: the ABA problem. Version numbers prevent it"
keys:
  r: { do: add(bob mugs 3), label: Bob restocks 3, tells: Bob restocks 3 mugs }
  b: { do: add(bob mugs -2), label: Bob sells 2, tells: Bob sells 2 mugs }
  w: { do: 'cas(alice mugs {"from":5,"to":4})', label: Alice sells 1 }
  d:
    {
      do: drop(reply to alice)@when(sent reply to alice),
      label: lose her reply,
      tells: Alice's next reply will be lost,
    }

puzzle:
  say: Prove the colleague wrong
  steps:
    - { say: Alice sells one mug, when: measure operations of alice = 1 }
    - { say: db counts it twice, when: see duplicate-applied by alice }
  lost:
    - { when: alice returned, because: "Alice has her reply, so no retry will follow." }
  tips:
    - Does db check that nothing has happened, or only that the number is 5?
    - Bring the stock back to 5 before the retry. This is the ABA problem, and version numbers prevent it.
    - Press d, w and space. Once the reply is lost, press r and b.
  solution: d@100 w@100 r@1000 b@1000
  wrong:
    - { do: d@100 w@100, because: "The retry found 4 mugs instead of 5, so db refused it." }
    - { do: d@100 w@100 r@1000, because: "The retry found 7 mugs instead of 5, so db refused it." }
