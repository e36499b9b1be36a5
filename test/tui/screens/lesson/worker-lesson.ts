import { openToy } from './toy-lesson.ts'

export const WORKER_LAB = `
nodes: { bob: { role: client }, queue: { role: broker }, w1: { role: worker }, mail: { role: mail } }
roles:
  client: { protocol: client, config: { servers: [queue] } }
  broker: { protocol: broker, config: { downstream: [mail], timeoutMs: 2000 } }
  worker: { protocol: worker, config: { broker: queue, downstream: [mail] } }
  mail: { protocol: server, config: { deduplicate: true } }
network: { latencyMs: 10 }
untilMs: 6000
called: { w1: the worker, queue: the queue, mail: the mail server }
story: { applied: "An email goes out" }
goals:
  - id: one-email
    say: Send exactly one email
    you: w1
    start: append(bob inbox hello)@100
    knows:
      message: "{message}"
      done: ["{done}", nothing]
    choices: { send: send the email, send-by-message: send it with a key, ack: ack the message }
    cases:
      - say: no crash
      - { say: a crash after one step, do: "crash(w1)@when(w1 shows steps=1) restart(w1)@1000" }
    steps:
      - { say: it is not lost, when: measure applied of mail >= 1, because: { text: The ack came before the email., truth: did crash } }
      - { say: it is not repeated, when: not see duplicate-applied }
    lost: [{ when: see duplicate-applied, because: The message came back and looked new. }]
    why: The mail server knew the key.
    tips: [What can a crash come between?, Make a repeat harmless., Send it with a key and then ack.]
    solution: choose(send-by-message)
    wrong:
      - { do: choose(ack) choose(send), because: The ack came first., truth: measure applied of mail = 0 }
  - id: no-key
    say: Try for exactly one email
    you: w1
    dilemma: true
    start: append(bob inbox hello)@100
    knows:
      done: ["{done}", nothing]
      disk: ["{noted} is done", empty]
    choices: [send, note, skip, ack]
    cases:
      - say: no crash
      - { say: a crash after one step, do: "crash(w1)@when(w1 shows steps=1) restart(w1)@1000" }
      - { say: a crash after two steps, do: "crash(w1)@when(w1 shows steps=2) restart(w1)@1000" }
    steps:
      - { say: it is not lost, when: measure applied of mail >= 1, because: { text: Nobody sent the email., truth: always } }
      - { say: it is not repeated, when: not see duplicate-applied, because: { text: The email went out twice., truth: always } }
    why: { text: No routine avoids both., truth: always }
    solution: choose(send) choose(ack) choose(ack) choose(send)
`

export const workerPages = (goal: string): string =>
  `## You are the worker\ngoal: ${goal}\n\nBob's order needs an email.\n\n### Once solved\n\nAck last.\n\n## Next\nstart:\n\nThe end.\n`

export const openWorker = (goal = 'one-email', size = { columns: 80, rows: 24 }, lab = WORKER_LAB) =>
  openToy(workerPages(goal), size, lab)
