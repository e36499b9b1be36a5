import { expect, it } from 'vitest'
import { restartablePartsOf } from '../../../src/course/incidents/hard/actions.ts'
import { REAL_OUTAGES } from '../../../src/course/incidents/hard/outages.ts'
import { bestActionOf } from '../../../src/course/incidents/hard/way-out.ts'
import { incidentOf, localDateOf } from '../../../src/course/incidents/incident.ts'
import { pointersToLesson } from '../../../src/tui/incident/debrief.ts'
import { actionKindsOf } from '../../../src/tui/incident/hard-level.ts'
import { createTheme } from '../../../src/tui/theme.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

const SIZE = { columns: 80, rows: 24 }
const text = trial => trial.rows.join('\n')
const open = (id, theme, size = SIZE) => new Trial(bundledCourse, size, theme).choose('incidents').choose(id)

const stopTheHarm = trial => {
  for (let step = 0; step < 6 && trial.screen.state.wayOut === null; step++) {
    const { state } = trial.screen
    const { incident } = state.simulation
    const action = bestActionOf(state.simulation)
    trial.press(`7 ${actionKindsOf(state).indexOf(action.kind) + 1}`)
    if (action.change) trial.press(`${incident.changes.indexOf(action.change) + 1}`)
    if (action.part) trial.press(`${restartablePartsOf(incident).indexOf(action.part) + 1}`)
    trial.play()
  }
  return trial
}

const nameTheCause = (trial, isRight = true) => {
  const { candidateCauses, cause } = trial.screen.state.simulation.incident
  return trial.press(`7 ${candidateCauses.findIndex(each => (each === cause) === isRight) + 1}`)
}

it.each(['12', '13', '14', '15', '16', '17', '18', '19'])('incident %s fits 80x24 from the alert to its design', id => {
  const incident = incidentOf(id)
  const trial = open(id)
  const expectWhole = () => expect(text(trial)).not.toMatch(/more lines|…|\$[a-z]|undefined|NaN/)
  const readEverything = () => {
    for (const key of '1 2 left 3 right right right 4 right left left 5 right right right right right left left left left left left 6'.split(
      ' ',
    )) {
      trial.press(key)
      expectWhole()
      expect(text(trial)).toMatch(/7 (Act|Name the cause)/)
    }
  }
  readEverything()
  trial.press('7 3').play()
  readEverything()
  expect(stopTheHarm(trial).words).toContain('The harm has stopped')
  expect(trial.events).toEqual([])
  expect(nameTheCause(trial, false).words).toContain(
    `It had another cause ${incident.cause.label}. ${incident.cause.explanation}`,
  )
  expectWhole()
  expect(trial.events).toMatchObject([
    {
      kind: 'incident-solved',
      incident: id,
      result: expect.stringMatching(/●{5} {2}tips 0\ncause ✗ {2}fixed with \d actions/),
    },
  ])
  expect(trial.press('enter').words).toContain(incident.cause.clues[1].says)
  expectWhole()
  expect(text(trial)).toContain('By itself, this view also fits')
  trial.press('2')
  expectWhole()
  const { operator, date, summary, source } = REAL_OUTAGES[incident.cause.id]
  expect(trial.press('enter').words).toContain(`${operator}, ${date} ${summary}`)
  expect(trial.rows.map(row => row.slice(33).trim()).join('')).toContain(source)
  expect(trial.press('enter').words).toContain('Still to repair')
  expect(trial.press('d').screen.kind).toBe('design')
  expect(text(trial.press('enter space'))).toContain('✗')
  expect(trial.press('escape').words).toContain('Still to repair')
  expect(text(trial.press('enter'))).toMatch(new RegExp(`Incident ${id} \\(hard\\) +harm ×\\d`))
})

it('an action that came as the harm ended by itself gets no credit, and a paused consumer is mentioned', () => {
  const trial = open('18').press('7 6').play()
  for (let change = 1; trial.screen.state.wayOut === null && change <= 4; change++) trial.press(`7 1 ${change}`).play()
  expect(trial.words).toMatch(
    /stopped It would have stopped without your last action. The consumer is paused, with \d+ jobs in the queue/,
  )
  expect(text(trial)).toContain('7 Name the cause')
  expect(stopTheHarm(open('18')).words).not.toContain('without your last action')
})

it('the dashboard cannot see the lost orders, and the debrief counts them', () => {
  const trial = open('16')
  expect(text(trial)).toContain('8 bad requests so far')
  expect(text(trial)).not.toContain('lost')
  expect(text(nameTheCause(stopTheHarm(trial)))).toContain('Your harm: 10 bad requests and 7 lost orders.')
  expect(text(trial.press('enter enter enter'))).toContain('harm 17 (best known 17)')
})

it('the list does not call an incident solved after a wrong guess, or after the tip with the answer', () => {
  expect(text(nameTheCause(stopTheHarm(open('15')), false).press('i'))).toMatch(/Incident 15 \(hard\) +cause ✗/)
  expect(text(nameTheCause(stopTheHarm(open('15').press('t t t'))).press('i'))).toMatch(/Incident 15 \(hard\) +3 tips/)
})

it('only a lesson whose title states a fallacy is called one', () => {
  const pointerTo = lesson => pointersToLesson({ course: bundledCourse.index }, lesson)[0]
  expect(pointerTo('fallacies/backoff')).toBe('There is more in the lesson "Backoff and jitter".')
  expect(pointerTo('fallacies/latency')).toContain('on the fallacy "Latency is zero"')
})

it('a design with one day and one round counts neither', () => {
  const trial = nameTheCause(stopTheHarm(open('12')))
    .press('d enter up left space')
    .play()
  expect(text(trial)).toContain('1 the day')
  expect(trial.press('enter').words).toContain('You have solved "Never again"')
})

it.each(['down', 'down up'])('after "%s" enter opens a clue, and then turns the page again', arrows => {
  const trial = nameTheCause(stopTheHarm(open('13'))).press(`enter ${arrows} enter`)
  expect(trial.words).toContain('What pointed there')
  expect(trial.press('enter').words).toContain(REAL_OUTAGES[incidentOf('13').cause.id].operator)
})

it('typed words filter the logs, and are no commands', () => {
  const trial = open('17').press('f w a r n space i n i t')
  const lines = trial.rows.map(row => row.slice(34)).filter(row => /^ *\d+\.\d /.test(row))
  expect(lines).toHaveLength(12)
  for (const row of lines) expect(row).toMatch(/WARN init +(app\d exited: out of memory|leaves app\d down)/)
  expect(text(trial.press('enter'))).toContain('Logs with "warn init"')
  expect(text(trial.press('f q q'))).toContain('No line has all of these words.')
  expect(trial.quit).toBe(false)
  expect(text(trial.press('escape'))).toMatch(/Logs \(\d+ of/)
})

it('the last tip follows the state of the shop, and an action that would do nothing takes no time', () => {
  const trial = open('18').press('t t t')
  expect(trial.words).toContain('Next: Pause the consumer.')
  expect(trial.press('7 6').play().press('t').words).toContain('Next: Restart the app servers.')
  const { nowMs } = trial.press('7 3').play().screen.state.simulation
  expect(trial.press('7 3').words).toContain('already added')
  expect(trial.screen.state.simulation.nowMs).toBe(nowMs)
})

it('an incident is resumed where it was left', () => {
  const trial = open('13').press('7 7').play().press('i')
  expect(trial.screen.kind).toBe('incidents')
  expect(trial.choose('13').words).toContain('The harm goes on You: Wait and watch.')
})

it('charts are drawn in ASCII, and told in sentences to a screen reader', () => {
  const ascii = open('15', createTheme({ colour: false, unicode: false })).press('3')
  expect(text(ascii)).toMatch(/lb +[.:|#]{14} /)
  const reader = open('15', createTheme({ colour: false, unicode: true, screenReader: true })).press('3')
  expect(text(reader)).toMatch(
    new RegExp(`${incidentOf('15').needed}: usually 11, now no data, falls silent at \\d+ s`),
  )
  expect(text(reader)).not.toMatch(/[▁-█]/)
})

it('a hard incident of the day leads to the list, which marks its numbered twin and suggests another', () => {
  const trial = new Trial(bundledCourse)
  const days = Array.from({ length: 19 }, (_, day) => Date.UTC(2027, 1, 1 + day, 12))
  const nowMs = days.find(ms => incidentOf(localDateOf(ms)).cause.id === 'bad-release')
  trial.model = { ...trial.model, nowMs }
  nameTheCause(stopTheHarm(trial.choose('today'))).press('y enter enter enter enter')
  const [, harm] = /harm (\d+)/.exec(trial.copied)
  expect(trial.copied).toBe(
    `netsplit today ${localDateOf(nowMs)}\nevidence used ○○○○○  tips 0\ncause ✓  fixed with 1 action (best known 1)\nharm ${harm} (best known ${harm})`,
  )
  expect(text(trial)).toMatch(/Incident of the day +solved.*Incident 12 \(hard\) +seen/s)
  expect(trial.screen.highlighted).toBe('1')
})

it("does not pass off the added servers as part of last year's diagram", () => {
  const trial = open('17').press('7 3').play()
  expect(text(trial)).toContain('lb → app1 app2 app3, and 2 of yours')
})

it('answers a key that does nothing with the way on', () => {
  expect(open('1').press('z').words).toContain('"z" does nothing here. Press a number from 1 to 7.')
  const trial = open('12')
  expect(trial.press('9').words).toContain('"9" does nothing here. Press a number from 1 to 7.')
  expect(trial.press('7 1 enter').words).toContain('"enter" does nothing here. Press a number from 1 to 4.')
  nameTheCause(stopTheHarm(trial.press('escape')))
  expect(trial.press('z').words).toContain('"z" does nothing here. Press enter to go on.')
})
