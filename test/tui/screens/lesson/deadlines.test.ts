import { expect, it } from 'vitest'
import { openToy } from './toy-lesson.ts'

const LAB = `
nodes: { alice: { role: client }, bob: { role: client }, n1: { role: store } }
roles: { client: { protocol: client, config: { servers: [n1], timeoutMs: 1000 } }, store: { protocol: server } }
network: { latencyMs: 100 }
untilMs: 7000
keys:
  r: { do: read(bob x), label: Bob reads }
  f: { do: crash(n1) restart(n1)@50, label: restart n1 }
  l: { do: crash(alice), label: Alice leaves }
goals:
  - id: in-time
    say: Bob reads in time
    when: did crash and bob.read ok before 3000
    solution: write(alice x 1)@0 f@300 r@500
`

const open = (settings = 'keys: r f l') =>
  openToy(
    `## Hurry\ngoal: in-time\nmoves: at-once\nstart: write(alice x 1)@0\nat: alice ok\n${settings}\n\nGo.\n`,
    undefined,
    LAB,
  )
const nowMs = trial => Math.round(trial.lesson.run.session.nowUs / 1000)

it('before a deadline, time stops once the last command of a move has run', () => {
  const trial = open().press('k 1').play()
  expect([nowMs(trial), trial.lesson.run.session.status('n1'), trial.lesson.verdict]).toEqual([250, 'up', null])
  expect(trial.press('r').play().lesson.task.reached).toEqual(['in-time'])
})

it('a move that takes no time leaves half of the time for the next one', () => {
  const trial = open().press('k 2').play()
  expect(nowMs(trial)).toBe(1600)
  expect(trial.press('r').play().lesson.task.reached).toEqual(['in-time'])
})

it('letting the rest of the time pass loses the goal', () => {
  expect(open().press('k 2').play().press('space').play().lesson.verdict?.kind).toBe('lost')
})

it('! returns to the moment at which the page opened, without the moves', () => {
  const trial = open().press('k 1').play().press('!')
  expect([nowMs(trial), trial.lesson.run.session.moves]).toEqual([200, []])
})
