import { expect, test } from 'vitest'
import { parseScript } from '../../../src/lab/language/script-text.ts'
import { describeCommand } from '../../../src/lab/story/describe-command.ts'

test.each([
  ['hold(n1>n2#5)', "hold back n1's message to n2"],
  ['clock(n1 stepMs=-2000)', 'set the clock of n1 2 s back'],
  ['clock(n1 ratePpm=100000)', 'make the clock of n1 run fast'],
  ['corrupt(n1 disk/currentTerm 9)', 'corrupt the disk of n1'],
  ['flip(n1 disk/currentTerm 3)', 'corrupt the disk of n1'],
  ['corrupt(n1 memory/commitIndex 9)', 'corrupt the memory of n1'],
  ['link(n1|n2 loss=0.33)', 'lose 33 % of the messages on n1 | n2'],
])('the command %s is described in plain words', (script, words) => {
  expect(parseScript(script).map(one => describeCommand(one.do))).toEqual([words])
})
