import { describe, expect, it } from 'vitest'
import { refusal } from '../../../course/tiny-lesson.ts'
import { openToy } from './toy-lesson.ts'

const open = (settings: string) => openToy(`## First\n${settings}\n\nText.\n\n## Second\nstart:\n\nText.\n`)

const footerOf = trial => trial.rows.at(-1)

describe('enter', () => {
  it.each([
    ['a script', 'start: w@100'],
    ['a script and a switch', 'keys: f\nstart: w@100'],
    ['a goal that opens without its result', 'goal: quick\nkeys: f\nstart: w@100\nstop: alice ok => Done.'],
  ])('plays a page with %s', (_, settings) => {
    const trial = open(settings)
    expect(footerOf(trial)).toContain('enter play ')
    trial.press('enter').play()
    expect(trial.lesson.page).toBe(0)
    expect(trial.lesson.run.session.history).toMatchObject([{ client: 'alice', returnedUs: expect.any(Number) }])
  })

  it('turns the page once the run has been seen', () => {
    expect(open('start: w@100').press('enter').play().press('enter').lesson.page).toBe(1)
  })

  it('plays moves that are lined up', () => {
    const trial = open('keys: w r\nmoves: lined-up').press('w enter').play()
    expect(trial.lesson.page).toBe(0)
    expect(trial.lesson.run.session.history[0].returnedUs).toBeGreaterThan(0)
  })

  it.each([
    ['nothing happens', 'start:'],
    ['the page opens at its moment', 'start: w@100\nat: alice ok'],
  ])('turns the page if %s', (_, settings) => {
    expect(open(settings).press('enter').lesson.page).toBe(1)
  })

  it("turns the page after a switch has shown the run's result", () => {
    expect(open('keys: f\nstart: w@100').press('right').play().press('enter').lesson.page).toBe(1)
  })

  it('plays on from a stop if more is to be told', () => {
    const trial = open('start: w@100 r@1000\nstop: alice ok => She has it.').press('enter').play()
    expect(footerOf(trial)).toContain('enter play on')
  })
})

describe('a move that the page only asks to see', () => {
  const movesOf = trial => trial.lesson.run.session.moves.map(({ command }) => command.do.key).join('')
  const pressEnter = trial => trial.press('enter').play()

  it('is made by enter, which says so, before the page turns', () => {
    const trial = open('keys: w\nmoves: at-once')
    expect(footerOf(trial)).toMatch(/^ enter Alice writes/)
    expect(movesOf(pressEnter(trial))).toBe('w')
    expect(pressEnter(trial).lesson.page).toBe(1)
  })

  it('is followed by the next, but not made twice', () => {
    expect(movesOf(pressEnter(pressEnter(open('keys: w k\nmoves: at-once'))))).toBe('wk')
    expect(movesOf(pressEnter(open('keys: w r\nmoves: at-once').press('w').play()))).toBe('wr')
  })

  it('is the one that a stop asks for', () => {
    const trial = open('keys: w k r\nmoves: at-once\nstop: sent request to n1; key: r => Let Bob read.')
    expect(movesOf(pressEnter(pressEnter(trial)))).toBe('wr')
  })

  it("is never a goal's move", () => {
    expect(movesOf(pressEnter(open('goal: both\nkeys: w r\nmoves: at-once')))).toBe('')
  })
})

describe('a conclusion', () => {
  const concluded = () => open('start: w@100 r@1000\nend: alice ok => She has it.').press('enter').play()

  it('is shown when its condition holds, and enter then turns the page', () => {
    const trial = concluded()
    expect(trial.words).toContain('She has it.')
    expect(trial.rows.join('\n')).toContain('done')
    expect(trial.press('enter').lesson.page).toBe(1)
  })

  it('leaves the rest of the run to space', () => {
    const trial = concluded().press('space').play()
    expect(trial.lesson.run.session.history.map(({ client }) => client)).toEqual(['alice', 'bob'])
    expect(trial.words).toContain('She has it.')
  })

  it('finishes a page although a move is untried', () => {
    const trial = open('keys: w r\nmoves: at-once\nend: alice ok => She has it.').press('w').play()
    expect(trial.words).toContain('She has it.')
    expect(trial.press('enter').lesson.page).toBe(1)
  })

  it('is refused on a page with a goal', () => {
    expect(refusal(() => open('goal: both\nkeys: w r\nend: alice ok => Done.'))).toContain('write "stop:" here')
  })
})
