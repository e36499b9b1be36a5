import { beforeAll, describe, expect, it } from 'vitest'
import { currentScreen, pushScreen, withWorkshopRole } from '../../../src/tui/app/model.ts'
import { updateApp } from '../../../src/tui/app/update.ts'
import { createTheme } from '../../../src/tui/theme.ts'
import { stringWidth } from '../../../src/tui/width.ts'
import { netsplit } from '../../cli/session.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { readCourse } from '../../support/read-course.ts'
import { shareRuns } from '../../support/shared-runs.ts'
import { keyMessage, Trial } from '../app/trial.ts'

beforeAll(shareRuns)

const text = trial => trial.rows.join('\n')
const atHotel = (...options) => new Trial(bundledCourse, ...options).openPage('cap/cp-or-ap', 'who-gets-the-room')
const answered = (...options) => {
  const trial = atHotel(...options).press('1 space')
  for (let stops = 0; stops < 10 && trial.play().lesson.task.kind === 'predict'; stops++) trial.press('enter')
  return trial.play()
}

describe('opening', () => {
  it("is closed until a prediction is answered, where it may be meant as AZERTY's 1", () => {
    const trial = atHotel().press('&')
    expect(trial.screen.kind).toBe('lesson')
    expect(text(trial)).toContain('If you meant 1')
  })

  it('is closed before the first move of a goal, and starts from that move afterwards', () => {
    const trial = new Trial(bundledCourse).openPage('start/one-click', 'alice-pays').press('&')
    expect(trial.words).toContain('Try the goal first')
    trial.press('w').play()
    expect(trial.rows.join('\n')).toContain('& What if')
    expect(text(trial.press('&'))).toMatch(/What if…[\s\S]*Alice clicks Pay/)
  })

  it("starts with the page's suggestion, and compares the two runs", () => {
    const trial = answered()
    expect(text(trial)).toContain('& What if n5 crashes too?')
    trial.press('&')
    expect(trial.words).toMatch(/who n5 what crashes/)
    expect(trial.words).toMatch(/Only Bob → Neither of them/)
  })

  it('returns to the page as it was, and saves nothing', () => {
    const trial = answered()
    const [rows, events] = [trial.rows, trial.events.length]
    trial.press('& right down right space').play().press('escape')
    expect(trial.rows).toEqual(rows)
    expect(trial.events).toHaveLength(events)
  })

  it("works in somebody else's course, whose files know nothing of it", () => {
    const trial = new Trial(readCourse('test/trial-course')).press('escape').choose('sandbox').choose('raft')
    expect(trial.press('enter enter 1').play().press('& right').words).toMatch(/who n1 what crashes/)
  })

  it("is among a sandbox's actions", () => {
    const trial = new Trial(bundledCourse)
      .perform([{ type: 'open-lab', name: 'raft' }])
      .press('w')
      .play()
    expect(trial.press('enter &').screen.kind).toBe('what-if')
  })

  it("lists a lesson's pages for netsplit lab, and opens one", async () => {
    const { opened } = await netsplit(['lab', 'cap/cp-or-ap'], { terminal: true })
    const trial = new Trial(bundledCourse)
    trial.model = pushScreen(trial.model, opened[0])
    expect(text(trial)).toContain('Who gets the room')
    expect(trial.choose('who-gets-the-room').words).toContain('Only Bob')
    expect(trial.press('escape').screen.kind).toBe('what-if-pages')
  })
})

describe('the rows', () => {
  it('take a change back with u', () => {
    const trial = answered().press('& u')
    expect(trial.words).toContain('choose with →')
    expect(trial.press('u').words).toContain('There is no change to take back.')
  })

  it.each(['down', 'enter'])('take the first change in the list with %s, if nobody is chosen yet', key => {
    expect(answered().press(`& u ${key}`).words).toContain('› who n1 what crashes')
  })

  it('do not offer → while it steps through time', () => {
    const trial = answered().press('& u up')
    expect(trial.words).toContain('who nobody yet')
    expect(trial.press('down').words).toContain('› who choose with →')
  })

  it('take up to three changes', () => {
    const trial = answered().press('& up up right right up up right right right')
    expect(trial.screen.state.kept).toHaveLength(2)
    expect(text(trial)).not.toContain('and also')
  })

  it('take any typed number, in a unit of choice', () => {
    const trial = answered().press('& down down 1 . 2 5 s enter')
    expect(trial.screen.state.answer.key).toBe('crash(n5)@1250')
    expect(trial.press('7 5 0 m s enter').screen.state.answer.key).toBe('crash(n5)@750')
  })

  it('refuse a value with its reason, and keep the last answer', () => {
    const trial = answered().press('& down down 9 9 9 9 h')
    expect(trial.words).toContain('A time can be simulated only up to')
    expect(trial.screen.state.answer.key).toBe('crash(n5)@9999')
  })

  it('list the values of the chosen row, each with its outcome', () => {
    expect(answered({ columns: 120, rows: 40 }).press('&').words).toContain(
      'n1 crashes Only Bob n2 crashes Only Bob n3 crashes Neither of them n4 crashes Neither of them › n5 crashes',
    )
  })

  it('change at once, before the run is simulated', () => {
    const [model] = updateApp(answered().press('& down').model, keyMessage('right'))
    expect(currentScreen(model).state).toMatchObject({
      draft: { action: { label: 'freezes' } },
      nextAnswer: expect.anything(),
    })
  })
})

describe('the picture', () => {
  it('shows a dead machine, and leaves out the notes of the page', () => {
    expect(text(answered().press('&'))).toMatch(/╭─* ?n5[\s\S]*dead/)
  })

  it('labels a person by their latest request, on a page too', () => {
    const trial = new Trial(bundledCourse).openPage('cap/cp-or-ap', 'how-much-can-it-take')
    expect(text(trial.press('a').play())).toContain('✓ booked')
    for (const key of 'jkpa') trial.press(key).play()
    expect(trial.lesson.run.session.history.at(-1).outcome).not.toBe('ok')
    expect(text(trial)).not.toContain('✓ booked')
  })
})

describe('other screens', () => {
  it.each([
    [80, 24],
    [120, 40],
  ])('fits %i x %i in each view', (columns, rows) => {
    const trial = answered({ columns, rows }).press('&')
    for (const key of ['down', 'down', 'tab', 'tab', 'tab']) {
      expect(trial.press(key).rows.length).toBeLessThanOrEqual(rows)
      expect(Math.max(...trial.rows.map(row => stringWidth(row)))).toBeLessThanOrEqual(columns)
    }
  })

  it('is plain ASCII in ASCII', () => {
    const trial = answered(undefined, createTheme({ colour: false, unicode: false })).press('&')
    expect(text(trial)).toContain('Neither of them')
    expect(text(trial)).toMatch(/^[\n -~]*$/)
  })

  it('is read out in sentences', () => {
    const trial = answered(undefined, createTheme({ colour: false, unicode: true, screenReader: true })).press('&')
    expect(text(trial)).toMatch(/Only Bob before, now\s+Neither of them/)
    expect(text(trial)).toContain('n1 crashes: Only Bob')
  })

  it('opens on the projector', () => {
    const trial = answered()
    trial.model = withWorkshopRole(trial.model, 'instructor')
    expect(trial.press('&').words).toContain('Neither of them')
  })
})
