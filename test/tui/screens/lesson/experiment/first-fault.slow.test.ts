import { expect, it, onTestFailed } from 'vitest'
import { lessonsAndChapters } from '#/course/content/catalogue/course.ts'
import { showsReason } from '#/engine/experiment/account/impact.ts'
import { FAULT_LETTERS } from '#/engine/lab/definition/fault-letter.ts'
import { pressedLettersOf } from '#/engine/lab/definition/screen-letter.ts'
import { experimentViewOf } from '#/tui/screens/lesson/experiment/experiment-view.ts'
import { sectionsOf } from '#/tui/screens/lesson/experiment/experiment-words.ts'
import { faultHintsOf } from '#/tui/screens/lesson/experiment/fault-hints.ts'
import { faultGoalOf, keysInPicture, meaningOfFaultKey } from '#/tui/screens/lesson/fault-keys.ts'
import { bundledCourse } from '../../../../support/bundled-course.ts'
import { sample } from '../../../../support/sample.ts'
import { Trial } from '../../../app/trial.ts'
import { makeFirstFault, readPage } from './first-fault.ts'
import { openForExperiment } from './open-pages.ts'
import { pictureOf } from './transcript.ts'

const pages = lessonsAndChapters(bundledCourse.index).flatMap(({ id }) =>
  bundledCourse
    .lesson(id)
    .pages.flatMap(({ id: page, task }, index) =>
      ['questions', 'answer'].includes(task.kind) ? [] : { name: `${id} ${page}`, id, index },
    ),
)

it.each([
  ['That was the solution', 't t t t'],
  ['Solved at the first try', 'right down down right right space'],
])('at 80 columns, the fault keys are named beside the notice "%s"', (notice, keys) => {
  const trial = new Trial(bundledCourse).openPage('fallacies/reliable', 'your-turn')
  for (const key of keys.split(' ')) trial.press(key).play()
  expect(trial.rows.slice(-4).join('\n')).toMatch(new RegExp(`${notice}.*k kill +p partition +d drop`, 's'))
})

const pictureIn = ({ screen, model }) => pictureOf(experimentViewOf(screen.state, model))

it.each(sample(pages, 24))('the first fault of each list shows what it does, and why: $name', ({ name, id, index }) => {
  // The whole sweep takes minutes, and a reporter tells its failures only at the end.
  onTestFailed(({ task }) => {
    for (const { message } of task.result.errors) process.stderr.write(`FAIL ${name}: ${message}\n`)
  })
  const trial = new Trial(bundledCourse, { columns: 100, rows: 30 })
  const isOpen = openForExperiment(trial, id, index)
  if (!isOpen) return expect(trial.rows.at(-2)).not.toMatch(/k kill|p partition|d drop|h heal/)
  const { model, lesson: page } = readPage(trial)
  const hinted = faultHintsOf(page).map(({ key }) => key)
  for (const { key, label } of faultHintsOf(page)) expect(trial.rows.at(-2)).toContain(`${key} ${label}`)
  const named = pressedLettersOf(page.run.session.lab, keysInPicture(page))
  for (const letter of FAULT_LETTERS.filter(key => !named.includes(key))) {
    trial.model = model
    const works = trial.press(letter).screen.kind === 'experiment' || trial.lesson.run.session !== page.run.session
    expect.soft(hinted.includes(letter), `${letter} is hinted exactly if it works`).toBe(works)
  }
  for (const letter of hinted.filter(key => key !== 'h' && meaningOfFaultKey(page, key).kind === 'whole')) {
    trial.model = model
    const before = trial.press(letter).screen.kind === 'experiment' && pictureIn(trial)
    trial.model = model
    const list = makeFirstFault(trial, letter)
    expect(list?.offers.length, `${letter} opens a list`).toBeLessThanOrEqual(list?.allOffers ? 5 : 6)
    const offer = list.offers[list.cursor]
    const { state } = trial.screen
    const what = `${letter} [${offer.row}]`
    if (trial.screen.kind === 'lesson') continue
    if (state.plan.acts.some(({ followUp }) => followUp))
      expect(state.future.result.ahead.goals, `${what} wins no goal by its follow-up`).toEqual({})
    // There, making the fault matter is the learner's task.
    if (faultGoalOf(page) || offer.move !== undefined) continue
    const { impact } = list.tries.showingOf(offer).result
    expect.soft(showsReason(impact), `${what} has a reason, not "${impact}"`).toBe(true)
    expect.soft(pictureIn(trial), `${what} changes the picture`).not.toEqual(before)
    const sections = sectionsOf(state)
    const after = sections.slice(sections.findIndex(({ act }) => act?.kind === 'fault' || act?.kind === 'drop'))
    expect
      .soft(
        after.flatMap(({ lines }) => lines),
        `${what} is followed by a line`,
      )
      .not.toEqual([])
    const { facts, restUs } = state.future.result
    for (const { effect } of facts.filter(({ effect }) => effect?.obstacle?.message))
      expect.soft(effect.obstacle.message.sentUs, `${what} tells of no loss before it`).toBeLessThanOrEqual(restUs)
    for (const { index, effect } of facts.filter(({ effect }) => effect?.how?.next))
      expect.soft(effect.how.next.handled.index, `${what} tells of no arrival before it`).toBeLessThanOrEqual(index)
  }
})

it('offers no drop where every message is lost anyway', () => {
  const open = () => new Trial(bundledCourse).openPage('fallacies/backoff', 'the-api-stays-down').play()
  expect(readPage(open()).rows.at(-2)).not.toContain('d drop')
  expect(open().press('d').model.notice).toBe('Dropping a message would not change how this story ends.')
})

const accountAfter = (lesson, page, letter) => {
  const trial = new Trial(bundledCourse)
  const index = bundledCourse.lesson(lesson).pages.findIndex(({ id }) => id === page)
  openForExperiment(trial, lesson, index)
  makeFirstFault(trial, letter)
  const { state } = trial.screen
  return { state, lines: sectionsOf(state).flatMap(({ lines }) => lines) }
}

it('lets a request follow if the only reaction would come after the run has stopped', () => {
  const trial = new Trial(bundledCourse)
  const index = bundledCourse.lesson('cap/misconceptions').pages.findIndex(({ id }) => id === 'myth-ap-means-always-up')
  openForExperiment(trial, 'cap/misconceptions', index)
  makeFirstFault(trial, 'k')
  expect(sectionsOf(trial.screen.state).at(-1).lines).not.toEqual([])
})

it.each([
  ['five-offices', 'p', 'Cut off the office', 'The office had heard nothing from taxi 1'],
  ['five-offices', 'k', 'Kill the office', 'Otherwise the story would say'],
  ['a-rumour', 'k', 'Kill taxi 2', "Taxi 2 was gone, but East's gossip to the office still refreshed its entry"],
])('gives a reason where only gossip flows: %s %s', (page, letter, heading, reason) => {
  const trial = new Trial(bundledCourse)
  const index = bundledCourse.lesson('base/soft-state').pages.findIndex(({ id }) => id === page)
  openForExperiment(trial, 'base/soft-state', index)
  makeFirstFault(trial, letter)
  expect(trial.rows.join('\n')).toContain(heading)
  expect(sectionsOf(trial.screen.state).flatMap(({ lines }) => lines.map(({ text }) => text))).toContainEqual(
    expect.stringContaining(reason),
  )
})

it("plays on after a dropped heartbeat until the same sender's next one has arrived", () => {
  const { state, lines } = accountAfter('base/soft-state', 'a-tunnel', 'd')
  expect(lines.at(-1).text).toBe('A later heartbeat from taxi 1 reached the office in time.')
  const { effect } = state.future.result.facts.find(fact => fact.effect?.how?.kind === 'superseded')
  expect(effect.how.next.handled.atUs).toBeLessThanOrEqual(state.run.session.nowUs)
})

it('does not blame a cut for a write that would not have arrived yet anyway', () => {
  const { state, lines } = accountAfter('base/eventual-consistency', 'sync-by-sync', 'p')
  expect(lines.at(-1).text).toBe('That happens even without your cut.')
  expect(state.future.result.facts.map(({ effect }) => effect?.kind)).not.toContain('lacks')
})

it("tells the story's crash from the learner's cut, and does not say that it only looks like one", () => {
  const { state, lines } = accountAfter('onward/raft', 'electing-a-leader', 'p')
  expect(lines.map(({ text }) => text)).toContain('Paris dies (part of the story)')
  const { effect } = state.future.result.facts.find(fact => fact.effect?.kind === 'silence')
  expect(effect).toMatchObject({ obstacle: { kind: 'cut' }, isPeerDown: true })
})

it('does not say that the first of many elections was won', () => {
  const { lines } = accountAfter('fallacies/bandwidth', 'small-messages-wait-too', 'k')
  expect(lines.map(({ text }) => text).join()).toContain('so it started an election. It won a later one.')
})

it('tells a request that has no answer from one that would have been refused', () => {
  const { lines } = accountAfter('base/acid-or-base', 'one-after-the-other', 'p')
  expect(lines.at(-1).text).toBe('Without your cut, this request would simply have been refused.')
})
