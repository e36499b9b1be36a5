import { expect, it } from 'vitest'
import { stepLines } from '../../../src/tui/lesson/checklist.ts'
import { plainText } from '../../../src/tui/line.ts'

it.each([
  ['no order fails', '3', 'no order fails (now 3)'],
  ['no order fails', '0', 'no order fails: 0'],
  ['all 12 are sent', '4', 'all 12 are sent: 4'],
  ['all 12 are sent', '12', 'all 12 are sent'],
])('the step "%s" with the number %s reads "%s"', (description, progressText, expected) => {
  const rows = stepLines([], { description, progressTemplate: '{ok}', progressText }, { columns: 30, isTight: false })
  expect(rows.map(row => plainText(row).trim())).toEqual([expected])
})
