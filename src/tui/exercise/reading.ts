import { blankLine, type Line, line } from '../line.ts'
import { sanitizeLine } from '../plain.ts'
import type { Context } from '../screen/context.ts'
import type { Style } from '../theme.ts'
import { wrap } from '../wrap.ts'
import type { ExerciseState } from './exercise-state.ts'

const hanging = (first: string, rest: string, text: string, columns: number, style: Style = 'plain'): Line[] =>
  text === ''
    ? [blankLine]
    : wrap(line(text, style), columns - rest.length, 100).map((row, index) => [
        { text: index === 0 ? first : rest },
        ...row,
      ])

const proseLines = (text: string, columns: number): Line[] =>
  text
    .split('\n')
    .map(sanitizeLine)
    .flatMap(one => (one.startsWith('- ') ? hanging('- ', '  ', one.slice(2), columns) : hanging('', '', one, columns)))

const codeLines = (code: string, columns: number): Line[] =>
  code
    .replace(/^import type .*\n/gm, '')
    .trim()
    .split('\n')
    .flatMap(one => {
      const indent = ' '.repeat(Math.min(20, one.length - one.trimStart().length))
      const style = /^\s*(\/\/|\/?\*)/.test(one) ? 'old' : 'accent'
      return hanging(indent, one.length > columns ? `${indent}    ` : indent, sanitizeLine(one.trim()), columns, style)
    })

/** The task, or our solution with its reasons, over the whole width. */
export const readingLines = ({ assignment: { exercise, file }, view }: ExerciseState, { size }: Context): Line[] => {
  const columns = size.columns - 2
  if (view === 'task') return proseLines(`${exercise.task}\n\nYour code is in ${file}.`, columns)
  return [...proseLines(exercise.reasons, columns), blankLine, ...codeLines(exercise.files.solution.text, columns)]
}
