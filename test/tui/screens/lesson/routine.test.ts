import { describe, expect, it } from 'vitest'
import { inheritsRun } from '../../../../src/course/play/opened-page.ts'
import { runLab } from '../../../../src/engine/lab/runner/run-lab.ts'
import { parseRunCode } from '../../../../src/engine/lab/session/run-code.ts'
import { withWorkshopRole } from '../../../../src/tui/app/model.ts'
import { workAhead } from '../../../../src/tui/screens/lesson/work-ahead.ts'
import { createTheme } from '../../../../src/tui/terminal/theme.ts'
import { bundledCourse } from '../../../support/bundled-course.ts'
import { Trial } from '../../app/trial.ts'
import { openToy } from './toy-lesson.ts'
import { openWorker, WORKER_LAB } from './worker-lesson.ts'

const screenOf = trial => trial.rows.join('\n')
const withTheme = (trial, options) => {
  trial.model = { ...trial.model, theme: createTheme({ colour: false, ...options }) }
  return trial
}
const reached = trial => trial.events.filter(({ kind }) => kind === 'goal-reached')

describe('a machine that the learner operates', () => {
  it('opens at the first decision, with only what the machine knows', () => {
    const screen = screenOf(openWorker())
    expect(screen).toMatch(/what you know.*message +hello.*1 send the email.*3 ack the message/s)
    expect(screen).not.toMatch(/queue|crash|time |what happened|kill/)
  })

  it('shows the machine as dead from the line of its crash, and not earlier in the same instant', () => {
    const { story } = openWorker().press('3 1').play().lesson.run
    const crash = story.find(({ text }) => text.includes('crashes'))
    expect(story.filter(({ atUs }) => atUs === crash.atUs).indexOf(crash)).toBeGreaterThan(1)
    expect(story.find(({ statuses }) => statuses?.w1 === 'down')).toBe(crash)
  })

  it('does not offer a choice that is not possible', () => {
    const screen = screenOf(openWorker().press('3'))
    expect(screen).toMatch(/done +acked.*2 send it with a key/s)
    expect(screen).not.toContain('3 ack')
  })

  it('keeps the digit of a choice when an earlier one has gone', () => {
    const trial = openWorker('no-key').press('1')
    expect(screenOf(trial)).toMatch(/2 note the message.*3 ack the message.*\n 2 3 choose/s)
    expect(trial.press('1').words).toContain('You cannot choose 1 now. Press 2 or 3.')
    expect(trial.press('down enter').lesson.task.trial.routine.map(({ choice }) => choice)).toEqual(['send', 'note'])
  })

  it('plays the last case after a win, even if another digit follows at once', () => {
    const trial = openWorker().press('2 1')
    expect(trial.words).toContain('Your choices are made.')
    expect(trial.play().lesson.run.session.runCode()).toContain('crash(w1)')
    expect(trial.press('1').play().lesson.run.session.runCode()).toContain('crash(w1)')
    expect(trial.press('up').play().lesson.run.session.runCode()).not.toContain('crash(w1)')
  })

  it('says when the routine has repeated a choice by itself', () => {
    const trial = new Trial(bundledCourse).openPage('scaling/queues', 'be-the-queue')
    expect(trial.press('1').words).not.toContain('repeated for you')
    expect(trial.press('3').words).toContain('your choice was repeated for you: 4 more steps.')
  })

  it('does not list a single case', () => {
    const lab = WORKER_LAB.replace('      - say: no crash\n', '')
    const trial = openWorker('one-email', undefined, lab).press('1').play()
    expect(trial.words).toContain('The message came back and looked new.')
    expect(screenOf(trial)).not.toMatch(/a crash after one step|watch a case/)
  })

  it('plays the case in which a lucky routine fails, and then says why', () => {
    const trial = openWorker().press('1')
    expect(screenOf(trial)).toMatch(/in each case.* {3}✓ no crash.*▸ ✗ a crash after one step/s)
    expect(trial.words).not.toContain('came back')
    expect(trial.play().words).toContain('✗ it is not repeated ✗ The message came back and looked new.')
    expect(reached(trial)).toEqual([])
  })

  it('keeps the digits for choices after a loss, plays the cases with the arrows, and says where a cross comes from', () => {
    const trial = openWorker().press('1').play()
    expect(trial.words).not.toContain('(other')
    expect(trial.press('1').words).toContain('Your choices are made. Press u to choose again.')
    expect(trial.press('up').play().words).toMatch(/✗ it is not repeated \(other.case\) This case goes well.* Press ↓/)
    expect(trial.press('down').play().words).toContain('The message came back and looked new.')
  })

  it('does not call the end of a case the moment of the win', () => {
    expect(screenOf(openWorker().press('2').play())).toMatch(/\d s +done: case over/)
  })

  it('is won by a routine that passes every case', () => {
    const trial = openWorker().press('2').play()
    expect(trial.words).toContain('The mail server knew the key. Ack last.')
    expect(reached(trial)).toEqual([expect.objectContaining({ goal: 'one-email' })])
  })

  it('undoes one choice with u, and all of them with !', () => {
    const opening = screenOf(openWorker())
    expect(screenOf(openWorker().press('3 1 u'))).toBe(screenOf(openWorker().press('3')))
    expect(screenOf(openWorker().press('3 1 !'))).toBe(opening)
  })

  it('chooses with the arrows and enter', () => {
    expect(reached(openWorker().press('down down enter'))).toHaveLength(1)
  })

  it.each(['k', 'p', 'd', 'h', '&', 'y'])('holds %s back until the verdict, and says why', key => {
    const trial = openWorker().press(key)
    expect(trial.words).toContain('You know only what this machine knows.')
    expect(screenOf(trial)).toContain('1 send the email')
  })

  it('asks again in another case, only where the machine sees something new', () => {
    const trial = openWorker('no-key').press('2 1')
    expect(trial.words).toContain('Case 1 went well: no crash. In case 2, you have crashed and restarted.')
    expect(screenOf(trial)).toMatch(/what you know ─+ case 2 of 3/)
    expect(screenOf(trial)).toMatch(/done +nothing.*disk +hello is done.*4 skip the write/s)
    expect(screenOf(trial)).toMatch(/so far +restart after a crash/)
  })

  it('makes a dilemma the goal, once each side of it has been met', () => {
    const trial = openWorker('no-key').press('1 3').play()
    expect(trial.words).toContain('not repeated The email went out twice. Press ! to see how another choice fares.')
    expect(reached(trial.press('! 1 3').play())).toEqual([])
    expect(trial.press('! 3 1').words).toContain('○ Try for exactly one email')
    expect(trial.play().words).toContain(
      '◆ You have found a dilemma either it is not lost or it is not repeated Nobody sent the email. No routine avoids both.',
    )
    expect(reached(trial)).toHaveLength(1)
  })

  it('says that a dilemma has been found where the picture hides the words', () => {
    const trial = openWorker('no-key', { columns: 60, rows: 18 }).press('1 3').play()
    expect(screenOf(trial)).not.toContain('dilemma')
    expect(screenOf(trial.press('! 3 1').play())).toContain('You have found a dilemma. Nobody sent the email.')
  })

  it('shows what the machine knows under the words, if its picture does not fit there too', () => {
    const trial = new Trial(bundledCourse, { columns: 60, rows: 18 })
    expect(screenOf(trial.openPage('failures/byzantine', 'believe-the-commander'))).toMatch(/your order +"attack"/)
  })

  it('can be the first page that goes deeper, without a start of its own', () => {
    const pages = '## First\nstart:\n\nHello.\n\n## Deeper\noptional:\ngoal: one-email\n\nSend it.\n'
    const { lesson } = openToy(pages, undefined, WORKER_LAB).lesson
    expect(inheritsRun(lesson, 1)).toBe(false)
  })

  it('shows nothing of the true run until the verdict, whatever is pressed', () => {
    const keys = [...'abcefgilmnorsvwxzKPDHYU.<,+09', 'tab', 'space', 'left', 'right', 'up', 'end', '>', '?']
    const trial = openWorker('no-key').press('2 1')
    const { model } = trial
    for (const key of keys) {
      trial.model = model
      expect(screenOf(trial.press(key).play()), key).not.toMatch(
        /queue|mail server|after one step|what happened|\d s\b/,
      )
    }
  })

  it('gives a run code that replays the case on the screen', () => {
    const trial = openWorker().press('1').play().press('y')
    const { commands, settings, seed } = parseRunCode(trial.copied)
    const { lab, run } = trial.press('escape').lesson
    expect(runLab(lab, { commands, settings, seed }).findings.map(({ name }) => name)).toEqual(['duplicate-applied'])
    expect(run.session.findings.map(({ name }) => name)).toEqual(['duplicate-applied'])
  })

  it('shows the rows, the choices, the reason and the cases in a panel of 100x14', () => {
    const trial = openWorker('one-email', { columns: 100, rows: 14 })
    expect(screenOf(trial)).toMatch(/message +hello.*1 send the email.*2 send it with a key.*3 ack the message/s)
    expect(screenOf(trial.press('1').play())).toMatch(/▸ ✗ a crash after one step/)
    expect(trial.words).toContain('The message came back and looked new.')
  })

  it('tells the cases apart in ASCII', () => {
    const trial = withTheme(openWorker(), { unicode: false })
    expect(screenOf(trial)).not.toMatch(/[^\n -~]/)
    expect(screenOf(trial.press('1').play())).toMatch(
      /^[\n -~]* \+ no crash[\n -~]*> x a crash after one step[\n -~]*$/,
    )
  })

  it('gives a screen reader the rows and the verdicts in words', () => {
    const trial = withTheme(openWorker(), { unicode: true, screenReader: true }).press('3')
    expect(screenOf(trial)).toMatch(/What you know: message: hello; done: acked\.\nSo far: ack the message\.\n +1 send/)
    expect(screenOf(trial.press('1').play())).toMatch(/ no crash: passed\n +a crash after one step: failed/)
  })

  it("keeps the goal under a projector's picture, and no tick beside a dilemma that has been found", () => {
    const trial = openWorker('no-key')
    trial.model = withWorkshopRole(trial.model, 'instructor')
    const text = () => screenOf(trial).replaceAll('\u00a0', ' ')
    trial.press('1')
    expect(text()).toMatch(
      /done +sent.*○ Try for exactly one email {2}○ it is not lost {2}○ it is not repeated.*3 ack/s,
    )
    trial.press('3').play()
    expect(text()).toContain('✓ it is not lost  ✗ it is not repeated')
    trial.press('! 3 1').play()
    expect(text()).toMatch(/◆ You have found a dilemma {2}either it is not lost {2}or it is not repeated/)
  })

  it('tries each choice while the learner reads, which changes nothing that they then see', () => {
    const trial = openWorker()
    expect(workAhead(trial.lesson)).toBe(true)
    while (workAhead(trial.lesson));
    expect(screenOf(trial.press('1').play())).toBe(screenOf(openWorker().press('1').play()))
  })

  it('gives three tips, and then the solution', () => {
    const trial = openWorker().press('3 t')
    expect(trial.words).toContain('Tip: What can a crash come between?')
    expect(trial.press('t t t').play().words).toContain('The mail server knew the key.')
  })
})
