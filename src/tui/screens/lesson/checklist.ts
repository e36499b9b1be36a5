import { formatTrimmedSeconds } from '../../../engine/kernel/time.ts'
import type { Goal, GoalPart } from '../../../engine/lab/definition/tasks.ts'
import type { RunView } from '../../../engine/lab/run/run-view.ts'
import { goalPartStates } from '../../../engine/lab/tasks/goal-parts.ts'
import { blankLine, type Line, line, lineWidth } from '../../terminal/line.ts'
import type { Theme } from '../../terminal/theme.ts'
import { stringWidth } from '../../terminal/width.ts'
import { indentLines, wrapAfterPrefix, wrapToWidth } from '../../terminal/wrap-text.ts'
import { withNoBreakSpaces } from '../../widgets/prose/prose-lines.ts'

/** `holds` is undefined while the condition is undecided. */
export const conditionMark = (holds: boolean | undefined, { glyph }: Theme): Line => {
  if (holds === undefined) return line(`${glyph.open} `)
  return holds ? line(`${glyph.ok} `, 'ok') : line(`${glyph.bad} `, 'bad')
}

export const inSeconds = (text: string): string =>
  text.replace(/\b(\d{4,}) ms\b/g, (_, ms) => formatTrimmedSeconds(Number(ms)))

export interface TaskRoom {
  readonly columns: number
  /** Whether the page has no rows to keep free for numbers that come later. */
  readonly isTight: boolean
}

type Step = Pick<GoalPart, 'description' | 'progressTemplate' | 'denies' | 'total'> & {
  readonly progressText: string | null
}

const isAmountAboveZero = (text: string): boolean => /^(?!0$)[\d.,]+( ?%| m?s)?$/.test(text)

/** The number after a step. A plain colon would give "all 12 are sent: 12", and "no order fails: 3". */
export const progressSuffix = (
  { denies, total }: Pick<Step, 'denies' | 'total'>,
  text: string,
  columns: number,
): string => {
  if (text === total) return ''
  const aside = ` (now ${text})`
  return denies && isAmountAboveZero(text) && stringWidth(aside) <= columns ? aside : `: ${text}`
}

/** One step of a goal. Its number has its place from the start, so that the rows below hold still. */
export const stepLines = (mark: Line, step: Step, { columns, isTight }: TaskRoom): readonly Line[] => {
  const { description, progressTemplate, progressText } = step
  const rows = indentLines(wrapAfterPrefix(mark, line(withNoBreakSpaces(description)), columns - 2), 2)
  if (progressTemplate === null) return rows
  const last = rows.at(-1) ?? []
  const text = progressText && inSeconds(progressText)
  const width = Math.max(stringWidth(text ?? ''), stringWidth(progressTemplate.replace(/\{.*?\}/g, '000')))
  const room = columns - lineWidth(last)
  if (2 + width <= room) return text ? rows.with(-1, [...last, ...line(progressSuffix(step, text, room), 'dim')]) : rows
  if (text) return [...rows, ...wrapAfterPrefix(line('    '), line(text, 'dim'), columns)]
  return isTight ? rows : [...rows, blankLine]
}

export const unbroken = (text: Line): Line => text.map(span => ({ ...span, text: span.text.replaceAll(' ', '\u00a0') }))

/** A goal and its steps as one paragraph. It has their numbers unless those take a further row. */
export const checklistLine = (goal: Goal, isReached: boolean, run: RunView, columns: number, theme: Theme): Line => {
  const parts = goalPartStates(goal, run)
  const checklist = (hasNumbers: boolean): Line => [
    ...conditionMark(isReached || undefined, theme),
    ...line(goal.description, 'strong'),
    ...goal.parts.flatMap((part, index) => {
      const { holds, progressText } = parts[index] ?? {}
      const number = hasNumbers && progressText ? progressSuffix(part, inSeconds(progressText), columns) : ''
      return [
        ...line('\u00a0 '),
        ...unbroken([...conditionMark(holds || undefined, theme), ...line(part.description + number)]),
      ]
    }),
  ]
  const [plain, numbered] = [checklist(false), checklist(true)]
  return wrapToWidth(numbered, columns).length === wrapToWidth(plain, columns).length ? numbered : plain
}
