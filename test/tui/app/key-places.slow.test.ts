import { describe, expect, it } from 'vitest'
import { keysOf } from '../../../src/tui/app/app-keys.ts'
import { helpOf } from '../../../src/tui/app/help-of.ts'
import { createTheme } from '../../../src/tui/terminal/theme.ts'
import { footerOf } from '../../../src/tui/widgets/screen/bound-keys.ts'
import { openState, SCREEN_STATES } from './screen-states.ts'

const FAULT_HINT = /\b(k kill|p partition|d drop|h heal)(?= {2}| *$)/gm

/** The footer's hints, without a word such as "done" that only tells where the learner stands. */
const hintsOf = footer =>
  footer
    .trim()
    .split(/ {2,}/)
    .filter(hint => !/^(done|done before)$/.test(hint))

const keyOf = hint => /^(enter|space|esc|tab|backspace|[↑↓←→](?: ?[↑↓←→])*|\S)(?= \S)/.exec(hint)?.[1]

/** The first lesson names the moves, and an experiment's advice names those that a simulation has shown to help. */
const mayNameMoves = ({ screen }) => screen.state?.lesson?.id === 'start/one-click' || screen.kind === 'experiment'

const repeatedKeysOf = (trial, hints, cells) => {
  const ofFooter = hints.flatMap(hint => (hint.startsWith('make a') ? [] : (keyOf(hint) ?? [])))
  const listed = cells.flatMap(cell => keyOf(cell.replace(/^› /, '')) ?? [])
  const text = `${trial.words} ${cells.join('\n')}`
  const named = [...text.matchAll(/\b[Pp]ress ([^\s.,]+)/g)].map(([, key]) => key)
  return [
    listed.includes('1') && hints.some(hint => /^[01][ -][1-8]/.test(hint)) && "the footer repeats a list's digits",
    // Digits and most arrows are also parts of pictures and of scroll marks.
    ...ofFooter.map(key => !/^[\d↑↓<>^v?]/.test(key) && listed.includes(key) && `${key} is in the footer and above it`),
    ...named.map(key => ofFooter.includes(key) && `the words name ${key}, which is in the footer`),
    ...named.map(key => listed.includes(key) && !mayNameMoves(trial) && `the words name ${key}, which is listed`),
    hints.filter(hint => /^\S+ jump/.test(hint)).length > 1 && 'two keys jump',
  ]
}

const troublesOf = trial => {
  // The reply to a key may name another.
  trial.model = { ...trial.model, notice: null }
  const { model } = trial
  const rows = trial.rows.filter(row => row.trim() !== '')
  const hints = hintsOf(rows.at(-1))
  const above = rows.slice(0, -1).join('\n')
  const ofTable = footerOf(keysOf(model))
  const faults = above.match(FAULT_HINT) ?? []
  const cells = above.split(/ {2,}|\n/).map(cell => cell.trim())
  const skipAt = hints.findIndex(hint => /^\] skip/.test(hint))
  const hasRun = ['lesson', 'experiment', 'sandbox'].includes(trial.screen.kind)
  return [
    hints.length > 5 && 'more than five keys',
    rows.at(-1).includes('…') && 'the footer is cut off',
    /skip/.test(hints[0]) && 'the way on is to skip',
    skipAt >= 0 && hints.slice(skipAt + 1).join() !== '? keys' && 'skipping is not last',
    hasRun && ofTable.some(({ key }) => /^[kpdh]( |$)/.test(key)) && 'a fault key is in the footer',
    ofTable.some(({ key }) => /^[a-z] [a-z] [a-z]/.test(key)) && 'several letters share one label',
    new Set(faults).size < faults.length && 'a fault key is shown twice',
    ...repeatedKeysOf(trial, hints, cells),
    ...hints.map(hint => cells.includes(hint) && `"${hint}" is shown twice`),
    /time .*\bspace\b/.test(above) && 'the time bar names a key',
    helpOf(model, keysOf(model)).main.length > 10 && 'the help opens on too many keys',
  ].filter(Boolean)
}

describe('a key is shown once, and the footer has at most five, with the way on first', () => {
  it.each(Object.keys(SCREEN_STATES))('%s', name => {
    const trial = openState(name, { columns: 80, rows: 24 }).readOn()
    expect(troublesOf(trial)).toEqual([])
    const { model } = trial
    trial.model = { ...model, theme: createTheme({ colour: false, unicode: false }) }
    expect(troublesOf(trial)).toEqual([])
    trial.model = model
    expect(troublesOf(trial.send({ type: 'resize', size: { columns: 100, rows: 14 } }).readOn())).toEqual([])
  })
})

describe.each(['an answered prediction', 'an experiment', 'the sandbox'])('%s', name => {
  it.each([
    [80, 24, { unicode: true }],
    [80, 24, { unicode: false }],
    [120, 40, { unicode: true }],
    [80, 24, { unicode: true, screenReader: true }],
  ])('lists the fault keys with the moves and the time bar, at %i x %i with %j', (columns, rows, theme) => {
    const trial = openState(name, { columns, rows })
    trial.model = { ...trial.model, theme: createTheme({ colour: false, ...theme }) }
    expect(trial.rows.join('\n')).toMatch(/\btime\b.*\n.*k kill +p partition/i)
  })
})

it('the fault keys stand in the row above the footer if the picture leaves no room', () => {
  const { rows } = openState('an answered prediction', { columns: 100, rows: 14 })
  expect(rows.at(-2)).toMatch(/^ *k kill +p partition +d drop +h heal/)
})

describe('a solved page', () => {
  it.each(['a goal that is reached', 'a solved puzzle', 'a machine with its solution'])('%s gains no keys', name => {
    const { rows, model } = openState(name, { columns: 80, rows: 24 })
    expect(rows.join('\n')).not.toMatch(/p partition|h heal/)
    expect(helpOf(model, keysOf(model)).others.map(({ key }) => key)).toEqual(expect.arrayContaining(['p', 'h']))
  })

  it('has the fault keys where a blank row is left after them', () => {
    const { rows } = openState('a goal that is reached', { columns: 120, rows: 40 })
    const at = rows.findIndex(row => row.includes('k kill   p partition'))
    expect(rows[at - 1]).toContain('time')
    expect(rows[at + 1].slice(rows[at].indexOf('k kill')).trim()).toBe('')
  })
})

it("an exercise has its faults under the picture, and its task's key in the footer", () => {
  const { rows } = openState('an exercise that fails', { columns: 80, rows: 24 })
  expect(rows.at(-2)).toMatch(/^ {34}d drop {3}l delay {3}k crash shop/)
  expect(rows.at(-1)).toContain('r task')
})

it("the help opens on a goal's moves, its tip and the key that skips it", () => {
  const { model } = openState('a goal with moves')
  const { main, others } = helpOf(model, keysOf(model))
  expect(main.map(({ key }) => key)).toEqual(['w', 'd', 't', ']'])
  expect(others.map(({ key }) => key)).toEqual(expect.arrayContaining(['y', 'k', '>']))
})
