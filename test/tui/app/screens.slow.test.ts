import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { beforeAll, describe, expect, it, test } from 'vitest'
import { loadLabDefinition } from '#/course/loading/load-lab.ts'
import { allDetectors } from '#/engine/check/findings/detectors.ts'
import { createStageRun } from '#/engine/player/stage-run.ts'
import { createLabEvaluator, resolveLabWithBuiltIns } from '#/engine/player/tasks/lab-evaluator.ts'
import { addToHistogram, createLatencyHistogram } from '#/engine/search/staleness/histogram.ts'
import { furtherKeysOf } from '#/tui/screens/lesson/page-scene.ts'
import { drawMap } from '#/tui/stage/map/map.ts'
import { buildMapViewOfRun } from '#/tui/stage/map/map-of-run.ts'
import { plainText } from '#/tui/terminal/line.ts'
import type { Size } from '#/tui/terminal/size.ts'
import { createTheme, type Theme } from '#/tui/terminal/theme.ts'
import { stringWidth } from '#/tui/terminal/width.ts'
import { Choices } from '../../support/choices.ts'
import { readCourse } from '../../support/read-course.ts'
import { sample, sweepSize } from '../../support/sample.ts'
import { shareRuns } from '../../support/shared-runs.ts'
import { screenFrame } from './screen-text.ts'
import { plainTheme, Trial } from './trial.ts'

// Every screen, on every kind of terminal.

beforeAll(shareRuns)

const course = readCourse('test/trial-course')

/** The lesson of the tests on a page, by its number. */
const page = (trial: Trial, number: number): Trial => {
  trial.openLesson('trial/letters')
  while (trial.lesson.page < number - 1) {
    const { task } = trial.lesson
    if (task.kind === 'predict' && task.phase !== 'started') trial.press('1')
    else trial.enterOrSkip()
  }
  return trial
}

/** Question after question, each answered. */
const question = (trial: Trial, number: number): Trial => {
  page(trial, 9)
  for (const keys of ['s 1 enter', '1 enter enter', '1 2 3 4 5 enter', 'g 4 2 enter enter', 's 1 enter'].slice(
    0,
    number - 1,
  ))
    for (const key of keys.split(' ')) (trial.model.size.rows < 23 ? trial.readOn() : trial).press(key)
  return trial
}

/** A thousand runs that show some of what the checkers know. */
const swept = (trial: Trial, from: number): Trial => {
  const findings = allDetectors.slice(from, from + 5).map(({ name }) => [name, { runs: 990, seed: 1 }])
  const requests = createLatencyHistogram()
  addToHistogram(requests, 1234)
  const runs = {
    count: 1000,
    findings: Object.fromEntries(findings),
    promise: { satisfies: [], rulesOut: [] },
    anomalies: [],
    verdicts: {},
    causalVerdicts: {},
    skippedCommands: {},
    readMs: requests,
    writeMs: requests,
  }
  return trial.choose('sandbox').choose('raft').press('w %').send({ type: 'sweep-progress', runs })
}

const { screens: incident } = new Trial(course).choose('incidents').choose('6').model

/** An incident whose run is made only once. */
const onCall = (trial: Trial): Trial => {
  trial.model = { ...trial.model, screens: incident }
  return trial
}

const SCREENS: { readonly [name: string]: (trial: Trial) => Trial } = {
  home: trial => trial,
  'home with a track': trial => trial.choose('track trial'),
  'an incident': trial => onCall(trial),
  'the evidence of an incident': trial => onCall(trial).press('4 enter 1'),
  'a page': trial => page(trial, 1).press('w'),
  'a run that plays': trial =>
    page(trial, 1)
      .press('w space')
      .play(() => true),
  'a what-if': trial => page(trial, 1).press('w').play().press('& k enter down'),
  'a goal': trial => page(trial, 2),
  'a goal with a tip': trial => page(trial, 2).press('t'),
  'a prediction': trial => page(trial, 3),
  'an answer': trial => page(trial, 4),
  'words only': trial => page(trial, 5),
  'one of several answers': trial => question(trial, 1),
  'marked as sure': trial => question(trial, 1).press('s'),
  'an answer that was wrong': trial => question(trial, 1).press('s 2'),
  'several answers': trial => question(trial, 2).press('1 2'),
  'an order': trial => question(trial, 3).press('2 1'),
  'a number': trial => question(trial, 4).press('4 2'),
  'a line of code': trial => question(trial, 5),
  'a line that was wrong': trial => question(trial, 5).press('s 1'),
  'a quiz': trial => trial.choose('quiz').choose('runs'),
  'the end of a quiz': trial => trial.choose('quiz').choose('trial').press('1 2 escape'),
  topics: trial => trial.choose('quiz'),
  words: trial => trial.choose('glossary'),
  search: trial => trial.press('/ a'),
  help: trial => trial.press('?'),
  'help in a lesson': trial => page(trial, 1).press('?'),
  labs: trial => trial.choose('sandbox'),
  'the sandbox': trial => trial.choose('sandbox').choose('raft').press('w p enter right'),
  'a list in the sandbox': trial => trial.choose('sandbox').choose('raft').press('p'),
  'a machine in the sandbox': trial => trial.choose('sandbox').choose('raft').press('enter enter'),
  'the actions of the sandbox': trial => trial.choose('sandbox').choose('raft').press('enter'),
  'letters in the sandbox': trial => trial.choose('sandbox').choose('raft').press('f'),
  'help in the sandbox': trial => trial.choose('sandbox').choose('raft').press('?'),
  'many runs': trial => swept(trial, 0),
  'many runs with other findings': trial => swept(trial, 5),
  'many runs with rare findings': trial => swept(trial, 10),
  'the timeline': trial => trial.choose('sandbox').choose('raft').press('w right tab'),
  'a copied run': trial => trial.choose('sandbox').choose('raft').press('w y'),
}

/** Long lists scroll. */
const LISTS = [
  'a what-if',
  'words',
  'search',
  'help',
  'help in a lesson',
  'help in the sandbox',
  'a list in the sandbox',
  'a machine in the sandbox',
  'the actions of the sandbox',
]

const show = (name: string, size?: Size, theme?: Theme): Trial =>
  SCREENS[name]?.(new Trial(course, size, theme)) ?? never()

const never = (): never => {
  throw new Error('there is no such screen')
}

const plainRows = (trial: Trial): readonly string[] => trial.rows.map(stripVTControlCharacters)

/** Any other ellipsis marks a text that was cut. */
const OPEN_ENDED = /(What if|and also)…|… (page up|page down|enter)/g

const misfits = (trial: Trial): readonly string[] => {
  const { size, terminalSize } = trial.model
  const left = (terminalSize.columns - size.columns) >> 1
  const top = (terminalSize.rows - size.rows) >> 1
  const isOutsidePage = (row, y) =>
    stringWidth(row) > left + size.columns || (y < top || y >= top + size.rows ? row : row.slice(0, left)).trim() !== ''
  const shown = plainRows(trial)
  return [
    ...shown.filter((row, y) => isOutsidePage(row, y) || row.replace(OPEN_ENDED, '').includes('…')),
    ...(shown.length > terminalSize.rows ? [`${shown.length} rows`] : []),
  ]
}

/** Words that say something, without the keys at the bottom. */
const wordsIn = (rows: readonly string[]): readonly string[] => [
  ...new Set(rows.join(' ').match(/[A-Za-z][a-z]{3,}/g) ?? []),
]

describe.each(Object.keys(SCREENS))('%s', name => {
  it.each(['80x24', ...sample(['100x14', '60x18', '79x30', '80x23', '120x40', '200x50'], 1, name)])(
    'fits into %s',
    text => {
      const [columns = 80, rows = 24] = text.split('x').map(Number)
      expect(misfits(show(name, { columns, rows }))).toEqual([])
    },
  )

  if (!LISTS.includes(name))
    it('shows all of its text on a small screen, where tab switches between text and stage', () => {
      const trial = show(name)
      // A page does not ask for its people's keys, so a small screen may leave them to the help.
      const people = trial.screen.kind === 'lesson' ? furtherKeysOf(trial.lesson) : []
      const withoutPeople = row => people.reduce((rest, { key, label }) => rest.replace(`${key} ${label}`, ''), row)
      const large = wordsIn(plainRows(trial).slice(0, -3).map(withoutPeople))
      const small = show(name, { columns: 60, rows: 18 })
      const inTurn = wordsIn([...plainRows(small), ...[1, 2, 3].flatMap(() => plainRows(small.press('tab')))])
      expect(large.filter(word => !inTurn.includes(word))).toEqual([])
    })

  it('needs neither colours nor Unicode', () => {
    const rows = screenFrame(show(name, undefined, createTheme({ colour: false, unicode: false })).model)
    expect(rows.replaceAll('\x1b', '')).toMatch(/^[\n -~]*$/)
    expect(rows.split('\x1b').filter(sequence => /^\[(3[0-7]|9[0-7])m/.test(sequence))).toEqual([])
  })

  it('gives a screen reader all of its text, without repeated lines or box drawing', () => {
    const lines = plainRows(show(name, undefined, createTheme({ colour: false, unicode: true, screenReader: true })))
      .map(row => row.trim())
      .filter(row => row !== '')
    const left = wordsIn(
      plainRows(show(name))
        .slice(2, -3)
        .map(row => row.slice(0, 32).replace('↓ more', '')),
    )
    const said = wordsIn(lines)
    expect(left.filter(word => !said.some(one => one.startsWith(word)))).toEqual([])
    expect(lines.filter((row, at) => lines.indexOf(row) < at)).toEqual([])
    expect(lines.filter(row => /[─│║]{2}/.test(row))).toEqual([])
  })

  it('survives any key and any size', () => {
    const choices = new Choices(name.length)
    const trial = show(name)
    const keys = [
      ...'abcdefghiklm',
      ...'noprstuvwxyz',
      ...'0123456789?/!+-. ',
      'enter',
      'escape',
      'tab',
      'up',
      'down',
      'left',
      'right',
      'backspace',
    ]
    for (let round = 0; round < sweepSize({ whole: 12, sampled: 4 }); round++) {
      for (let press = 0; press < 6; press++) trial.press(choices.of(keys).replace(' ', 'space'))
      trial.send({ type: 'tick', elapsedMs: 60 })
      trial.send({ type: 'resize', size: { columns: 20 + choices.below(150), rows: 5 + choices.below(50) } })
      expect(misfits(trial)).toEqual([])
    }
  })
})

test.each([
  ['a page', { columns: 160, rows: 34 }],
  ['home', { columns: 160, rows: 34 }],
  ['the sandbox', { columns: 200, rows: 50 }],
])('on a terminal of 200x50, %s takes %j in the middle', (name, size) => {
  const { model, rows } = show(name, { columns: 200, rows: 50 })
  const top = (50 - size.rows) / 2
  expect(model.size).toMatchObject(size)
  expect(rows[top].search(/\S/)).toBe((200 - size.columns) / 2 + 1)
  expect(rows.findLastIndex(row => row.trim() !== '')).toBe(top + size.rows - 1)
})

test('seven machines stand whole beside the words at 80x24', () => {
  const file = join('test', 'trial-course', 'labs', 'raft.yaml')
  const text = readFileSync(file, 'utf8').replaceAll('n1..n5', 'n1..n7')
  const lab = resolveLabWithBuiltIns(
    loadLabDefinition({ file, text }, { id: 'seven', title: 'Seven' }, createLabEvaluator()),
  )
  const map = drawMap(buildMapViewOfRun(createStageRun(lab)), 46, 11, plainTheme)
    .map(plainText)
    .join('\n')
  for (const part of ['╭ n', '╯', 'empty']) expect(map.split(part).length - 1, `${part}\n${map}`).toBe(7)
  expect(map).toMatch(/Alice[\s\S]*Bob|Bob[\s\S]*Alice/)
})
