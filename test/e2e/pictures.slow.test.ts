import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { skipWithout } from '../support/platform.ts'
import { sweepsAreWhole } from '../support/sample.ts'
import { playScript, svgRowsOf } from './picture.ts'
import { PICTURE_SCRIPTS } from './picture-scripts.ts'

it('the README and the guides show the pictures that have a script, the experiment first', () => {
  const shown = ['README.md', 'docs/learning/lessons.md', 'docs/learning/practice.md']
    .flatMap(file => readFileSync(file, 'utf8').match(/[\w-]+\.svg/g))
    .map(name => `docs/${name}`)
  expect(shown[0]).toBe('docs/experiment.svg')
  expect(shown.toSorted()).toEqual(Object.keys(PICTURE_SCRIPTS).toSorted())
})

const filmedAgain = Object.entries(PICTURE_SCRIPTS).filter(([file]) => sweepsAreWhole || file !== 'docs/exercise.svg')

it.each(filmedAgain)('%s has the screens that its script reaches today', async (file, script) => {
  skipWithout('a POSIX terminal')
  // Each version of a row is one line, within a group if it is animated.
  const filmed = new Set([
    '',
    ...readFileSync(file, 'utf8')
      .replace(/^<g style[^>]*>(.*)<\/g>$/gm, '$1')
      .split('\n'),
  ])
  await playScript(script, 'check', async terminal => {
    const newRows = () => svgRowsOf(terminal).flatMap((row, y) => (filmed.has(row) ? [] : terminal.line(y)))
    // The rest of the screen may come a frame after the text that the script waits for.
    await terminal.runUntil(() => newRows().length === 0).catch(() => {})
    expect(newRows(), `${file} is out of date; "npm run picture" renews it`).toEqual([])
  })
})
