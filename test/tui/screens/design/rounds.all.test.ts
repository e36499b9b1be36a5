import { expect, it } from 'vitest'
import { challengeOf, knownDesignsOf, liftedPromiseTextsOf } from '#/design/briefs/brief.ts'
import { formatChoices } from '#/design/briefs/choices.ts'
import { HARD_CAUSES } from '#/incidents/hard/causes.ts'
import { preventionBriefOf } from '#/incidents/hard/prevention.ts'
import { incidentOf } from '#/incidents/incident.ts'
import { stateAtRound } from '#/tui/screens/design/design-state.ts'
import { driveBrief } from '../../../design/briefs/brief-driver.ts'
import { bundledCourse } from '../../../support/bundled-course.ts'
import { DesignTrial, openRound, openTickets, stateOf, textOf, withState } from './driver.ts'

const BRIEFS = [
  ...bundledCourse.briefs(),
  ...HARD_CAUSES.map((_, index) => preventionBriefOf(incidentOf(`${12 + index}`))),
]

const win = (id, round, choices, more = {}) => ({
  kind: 'design-tried',
  brief: id,
  round,
  choices,
  passed: true,
  ...more,
})
const journalOf = events =>
  events.map((event, index) => ({ ...event, id: `old${index}`, at: new Date(1000 * index).toISOString(), v: 1 }))
const reopen = (journal, id = 'tickets') =>
  new DesignTrial(bundledCourse).withJournal(journal).choose('design').choose(id)

it.each(BRIEFS.map(brief => [brief.id, brief]))(
  'each brief of %s fits 80x24, and says only what is new',
  (_, brief) => {
    for (const [index, round] of brief.rounds.entries()) {
      const trial = openTickets().withJournal(
        journalOf([
          { kind: 'design-changed', brief: brief.id, round: round.id, choices: '', sawLastTip: true },
          win(brief.id, round.id, ''),
        ]),
      )
      const text = textOf(withState(trial, stateAtRound(brief, index, {})))
      expect(text).not.toContain('more below')
      const textsOf = ({ days, promises }) => [...days.map(({ about }) => about), ...promises.map(({ says }) => says)]
      for (const sentence of [round.demand, ...textsOf(round)]) expect(text).toContain(sentence)
      const earlier = index === 0 ? [] : [brief.about, ...brief.rounds.slice(0, index).flatMap(textsOf)]
      const lifted = liftedPromiseTextsOf(challengeOf(brief, index))
      for (const sentence of earlier) expect(text.includes(sentence), sentence).toBe(lifted.includes(sentence))
      const facts = textOf(
        withState(openTickets({ columns: 80, rows: 120 }), stateAtRound(brief, index, {})).press('tab'),
      )
      for (const sentence of earlier) expect(facts.includes(sentence), sentence).toBe(!lifted.includes(sentence))
    }
  },
)

const FIRST_WIN = 'right down right space'
const TIPPED_WIN = `enter space t t t ${FIRST_WIN}`

it('a round that was won with the last tip is marked on the board, in the debrief, in the list and in its brief', () => {
  const trial = openTickets().press(TIPPED_WIN)
  expect(textOf(trial)).toContain('Your design passes, with the help of the last tip.')
  expect(textOf(trial.press('enter'))).toContain('The last tip gave you the answer. Press !')
  expect(textOf(trial.press('escape escape'))).toMatch(/A ticket shop 1\/4\* .*You won round 1/)
  expect(textOf(reopen(trial.journal).press('<'))).toContain('You won this round with the tip that gives the answer.')
})

it('the first two tips leave no mark, and the second warns of the third', () => {
  const trial = openTickets().press('enter space t t')
  expect(trial.model.notice).toContain('Tip 3 gives the answer, and your result will say that you used it.')
  expect(textOf(trial.press(FIRST_WIN))).toContain('Your design passes.')
  expect(trial.model.progress.designs.get('tickets').wonWithTip.size).toBe(0)
})

it('leaving after the last tip does not escape the mark', () => {
  const trial = reopen(openTickets().press('enter space t t t').journal).press(`enter ${FIRST_WIN}`)
  expect([...trial.model.progress.designs.get('tickets').wonWithTip]).toEqual(['opening'])
})

it('a round can be started again, and a win without the tip then removes the mark', () => {
  const trial = openTickets().press(`${TIPPED_WIN} ! 1`)
  expect(stateOf(trial)).toMatchObject({ choices: { servers: '1', cache: 'none' }, tries: [], view: { kind: 'brief' } })
  const again = reopen(trial.journal)
  expect(textOf(again)).toMatch(/round 1 of 4.*\$60 of.*the tip that gives the answer/)
  expect(textOf(again.press(`enter ${FIRST_WIN} escape`))).toMatch(/A ticket shop 1\/4 /)
})

it('nothing is started again without a choice', () => {
  const trial = openTickets().press('enter right ! enter ! 3 escape')
  expect(stateOf(trial)).toMatchObject({ choices: { servers: '2' }, view: { kind: 'board' } })
})

it('a brief of an older journal has no marks, and starts again from round 1 with its rounds still solved', () => {
  const { brief } = driveBrief('tickets')
  const solved = brief.rounds.map(({ id }, index) =>
    win('tickets', id, formatChoices(knownDesignsOf(challengeOf(brief, index))[0])),
  )
  const trial = reopen(journalOf(solved)).press('! 2')
  expect(trial.model.progress.designs.get('tickets')).toMatchObject({ solved: { size: 4 }, wonWithTip: { size: 0 } })
  const again = reopen(trial.journal)
  expect(textOf(again)).toMatch(/round 1 of 4.*\$60 of/)
  expect(stateOf(again.press(`enter ${FIRST_WIN} enter enter`)).choices).toMatchObject({ cache: '1s', retries: 'no' })
  expect(textOf(reopen(again.journal))).toContain('round 2 of 4')
})

it('a debrief repeats no drawback of an earlier round, which the facts keep', () => {
  const trial = openTickets().press(`enter ${FIRST_WIN} enter`)
  expect(textOf(trial)).toContain('a second out of date')
  expect(textOf(trial.press('enter enter right down right down right space enter'))).toMatch(
    /solved "Lost answers".*second tap/,
  )
  expect(textOf(trial)).not.toContain('a second out of date')
  expect(textOf(trial.press('escape tab tab end'))).toContain('a second out of date')
})

it('a debrief gives no later round away', () => {
  const debriefOf = (round, text) => textOf(openRound('viral', round, text).press('space enter'))
  expect(debriefOf(1, 'servers=2 replicas=2')).not.toMatch(/can lag|Nothing here crashes/)
  expect(debriefOf(2, 'servers=2 replicas=2 commit=all')).toMatch(/Replicas can lag(?!.*while one is down)/)
})
