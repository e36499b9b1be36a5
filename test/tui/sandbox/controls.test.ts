import { expect, test } from 'vitest'
import { loadLabByName } from '../../../src/course/labs/labs.ts'
import { runSeedBatch } from '../../../src/lab/sweep/lab-runs.ts'
import { bundledCourse as course } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

const SMALL = { columns: 60, rows: 18 }
const USUAL = { columns: 80, rows: 24 }
const open = (name: string, size = USUAL) => new Trial(course, size).choose('sandbox').choose(name)
const textOf = (trial: Trial) => trial.rows.join('\n')

test.each([SMALL, USUAL])('every key of every lab is on the screen at $columns x $rows', size => {
  for (const { name } of course.sandboxLabs) {
    const text = textOf(open(name, size))
    for (const { letter, label } of loadLabByName(course, name).keys)
      expect(text).toContain(`${letter} ${label.slice(0, 12)}`)
  }
})

test('on a small screen a menu comes to the front, and a hidden one takes no digit', () => {
  const trial = open('raft', SMALL).press('w enter')
  expect(textOf(trial)).toContain('1 crash it')
  const { session } = trial.sandbox.run
  expect(textOf(trial.press('tab 1'))).toContain('1 crash it')
  expect(trial.sandbox.run.session).toBe(session)
  expect(textOf(trial.press('1 *'))).toContain('The nearest run in which')
})

test('the timeline makes way for a menu', () => {
  expect(textOf(open('raft').press('tab enter'))).toContain('1 crash it')
})

test('the cards of Raft show the entries of their logs', () => {
  const trial = open('raft').press('w b w space').play().press('tab')
  const { session } = trial.sandbox.run
  const entries = session.view(session.servers[0]!).facts.find(({ label }) => label === 'entries')!.value
  expect(entries).not.toBe('empty')
  for (const entry of entries.split(' ')) expect(textOf(trial)).toContain(entry)
})

test('a sweep warns of a command that was not carried out', () => {
  // With other seeds there is no leader to kill yet.
  const trial = open('raft').press('space').play().press('k %')
  const { mode } = trial.sandbox
  if (mode.kind !== 'sweep') throw new Error('no sweep')
  const runs = runSeedBatch(mode.sweep.lab, mode.sweep.inputs, 0, 10)
  expect(textOf(trial.send({ type: 'sweep-progress', runs }))).toMatch(/was not carried out/)
})
