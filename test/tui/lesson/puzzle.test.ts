import { describe, expect, it } from 'vitest'
import { loadLabByName } from '../../../src/course/labs/labs.ts'
import { mainPath } from '../../../src/course/lesson/main-path.ts'
import { parseScript } from '../../../src/lab/language/script-text.ts'
import { isSolutionPlayableByHand } from '../../../src/tui/lesson/play-solution.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { readCourse } from '../../support/read-course.ts'
import { Trial } from '../app/trial.ts'
import { editedCourse } from './edited-course.ts'
import { solveByKeys } from './solve-by-keys.ts'

const SHOP = 'start/one-click'
const trialCourse = readCourse('test/trial-course')
const last = mainPath(bundledCourse.lesson(SHOP).pages).length
const shop = (page = last) => new Trial(bundledCourse).openLesson(SHOP, page)
const days = () => new Trial(trialCourse).openLesson('trial/again', 3)
const text = trial => trial.rows.join('\n')
const saved = trial => trial.model.progress.lessons.get(trial.lesson.lesson.id)

describe('break it', () => {
  it('counts moves against the best known solution, and keeps the fewest', () => {
    const trial = shop().press('k space').play()
    expect(solveByKeys(trial).model.notice).toMatch(/^Solved in 4 moves. It can be done in 3/)
    expect(solveByKeys(trial.press('!')).model.notice).toMatch(/^Solved in 3 moves. That matches/)
    expect(text(trial.press('! k space').play())).toMatch(/Moves: 1.*best known: 3.*your best: 3/s)
    expect(solveByKeys(trial).model.notice).toMatch(/^Solved in 4 moves/)
    expect(saved(trial).puzzleMoves).toBe(3)
  })

  it('saves a run code that replays the solution', () => {
    const { code } = solveByKeys(shop()).events.at(-1)
    const { session } = new Trial(bundledCourse).openRun(code).sandbox.run
    expect(session.lab.hash()).toBe(loadLabByName(bundledCourse, `${SHOP}/puzzle`).hash())
    expect(session.findingsOf('duplicate-applied')).toHaveLength(1)
  })

  it('says why a wrong way failed, and takes no further move until one is undone', () => {
    const trial = shop().press('d w space').play()
    expect(trial.model.notice).toMatch(/the bank still had the key/)
    expect(text(trial.press('p'))).toContain('Moves: 2')
    expect(trial.press('u').lesson.run.session.nowUs).toBeLessThan(10)
    expect(trial.press('w w').model.notice).toMatch(/^A second click/)
  })

  it('refuses a solution that leaves no time to react', () => {
    const { lesson } = shop()
    const { task } = lesson
    const solution = { ...task.puzzle.solution, commands: parseScript('d@0 w@0 p@19900') }
    expect(isSolutionPlayableByHand(lesson, task)).toBe(true)
    expect(isSolutionPlayableByHand(lesson, { ...task, puzzle: { ...task.puzzle, solution } })).toBe(false)
  })
})

describe('make it hold', () => {
  it('plays the day that beats the switches, and forgets the results when one is turned', () => {
    const trial = days().press('r space').play()
    expect(text(trial)).toMatch(/✗ no needless retry.*1 ✓ a reply is lost.*2 ✗ replies are slow/s)
    expect(trial.model.notice).toBe('Day 2 fails. The timeout is shorter than a slow reply takes.')
    expect(trial.press('1').play().model.notice).toBe('This day goes well, but day 2 does not.')
    expect(text(trial.press('o'))).toContain('2 ○ replies are slow')
    expect(saved(trial).puzzleMoves).toBeNull()
    expect(saved(trial.press('space').play()).puzzleMoves).toBe(2)
    expect(trial.events.filter(({ kind }) => kind === 'puzzle-solved')).toHaveLength(1)
  })

  it('shows the other values of a switch, in the row of keys or above it', () => {
    const trial = days().press('o')
    expect(trial.rows.slice(-3).join()).toContain('o timeout 0.3 s · [1 s] · 4 s')
    const crowded = new Trial(bundledCourse).openLesson('fallacies/topology', 4)
    crowded.send({ type: 'resize', size: { columns: 60, rows: 24 } })
    const knob = crowded.lesson.lab.knobs.find(({ key }) => key === 'f')
    for (const { label } of knob.values) expect(text(crowded)).toContain(label)
  })
})

it.each([shop, days])('watching the solution is not solving (%#)', open => {
  const trial = open().press('t t t t').play()
  expect(trial.model.notice).toMatch(/^That was the solution/)
  expect(saved(trial.press('space').play().press('! space').play()).puzzleMoves).toBeNull()
  expect(saved(solveByKeys(trial.press('!'))).puzzleMoves).not.toBeNull()
})

it('a lesson finishes without its puzzle, which then waits on the home screen', () => {
  const trial = shop(last - 1).press('enter')
  expect(saved(trial).status).toBe('finished')
  expect(trial.press('enter').model.notice).toMatch(/skip the puzzle/)
  expect(text(trial.press('escape'))).toContain('Puzzles: 0 of 1 solved')
  solveByKeys(trial.choose('puzzles').choose(SHOP))
  expect(text(trial.press('enter'))).toContain('Your best is 3 moves')
  expect(text(trial.press('escape'))).toMatch(/Puzzles: 1 of 1 solved.*★/s)
})

it('counts a single move in the singular', () => {
  const puzzle = `puzzle:
  say: Lose the reply
  steps: [{ say: a reply is lost, when: did drop }]
  tips: [a, b, c]
  solution: d@0
  wrong: [{ do: s@0, because: The reply is only late. }]
`
  const course = readCourse(editedCourse({ 'puzzle.yaml': yaml => yaml.slice(0, yaml.indexOf('puzzle:')) + puzzle }))
  expect(solveByKeys(new Trial(course).openLesson('trial/again', 3)).model.notice).toMatch(/^Solved in 1 move\. /)
})
