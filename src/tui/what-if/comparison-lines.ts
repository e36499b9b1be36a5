import { capitalise } from '../../lab/story/sentence.ts'
import type { ComparedOutcome } from '../../lab/what-if/comparison.ts'
import type { Result } from '../../lab/what-if/outcome.ts'
import { type Line, line, lineWidth, plainText } from '../line.ts'
import type { LineBlock } from '../prose/line-blocks.ts'
import { withUnitsKept } from '../prose/prose-lines.ts'
import { questionEndings } from '../prose/question-endings.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { Size } from '../size.ts'
import type { Theme } from '../theme.ts'
import { indentLines, wrapAfterPrefix, wrapToWidth } from '../wrap-text.ts'
import type { OpenWhatIf } from './what-if-state.ts'

export const resultLine = ({ text, tone }: Result): Line => line(sanitizeLine(text), tone ?? 'strong')

const PRONOUN = /\b(he|she|it|they|his|her|them|that|there)\b/

/** A prediction's question loses its setting, which the change may have made untrue. Some say nothing without it. */
export const labelLine = ({ kind, label }: Pick<ComparedOutcome, 'kind' | 'label'>): Line => {
  if (kind !== 'question' || !label.includes('?')) return line(`${sanitizeLine(label)}:`)
  const question = questionEndings(line(sanitizeLine(label))).at(-1)!
  return PRONOUN.test(plainText(question)) ? line("The answer to the page's question:") : question
}

const outcomeLines = (outcome: ComparedOutcome, hasChange: boolean, columns: number, theme: Theme): LineBlock => {
  const { before, after, differs } = outcome
  const label = labelLine(outcome)
  const results = differs
    ? [
        ...line(`${sanitizeLine(before.text)} ${theme.screenReader ? 'before, now ' : '→\u00a0'}`, 'dim'),
        ...resultLine(after),
      ]
    : [...resultLine(after), ...line(hasChange ? ', as\u00a0before' : '', 'dim')]
  const whole = [...label, ...line(' '), ...results]
  if (lineWidth(whole) <= columns) return [whole]
  const wrap = (text: Line): LineBlock => wrapAfterPrefix([], withUnitsKept(text), columns, 2)
  const apart = [
    ...(lineWidth(label) <= columns ? [label] : wrap(label)),
    ...indentLines(wrapToWidth(withUnitsKept(results), columns - 2), 2),
  ]
  return wrap(whole).length < apart.length ? wrap(whole) : apart
}

/** What has not changed gives way first, then all remarks but one, and then the details, from the last. */
export const comparisonLines = (
  { answer: { key, comparison, refusal, hasNews }, view }: OpenWhatIf,
  { columns, rows }: Size,
  theme: Theme,
): LineBlock => {
  const paragraph = (text: string, style: 'bad' | 'highlight' | 'strong' | 'dim'): LineBlock =>
    wrapToWidth(withUnitsKept(line(sanitizeLine(text), style)), columns)
  if (refusal !== null) return paragraph(`${capitalise(refusal)}.`, 'bad')
  const { summary, outcomes, remarks, unjudgedGoal } = comparison
  const hasChange = key !== ''
  const isSame = hasChange && summary === 'same'
  const matters = ({ kind, differs }: ComparedOutcome): boolean => differs || kind === 'question'
  const byImportance = outcomes.toSorted((a, b) => Number(matters(b)) - Number(matters(a)))
  const formWith = (count: number, told: readonly string[]): LineBlock => {
    const shown = outcomes.filter(outcome => byImportance.indexOf(outcome) < count)
    const hiddenCount = outcomes.length - count + remarks.filter(remark => !told.includes(remark)).length
    return [
      ...(isSame
        ? paragraph(hasNews ? 'The story changes, but these results do not.' : 'The outcome does not change.', 'strong')
        : []),
      ...shown.flatMap(outcome => outcomeLines(outcome, hasChange && !isSame, columns, theme)),
      ...told.flatMap(remark => paragraph(remark, 'highlight')),
      ...(hiddenCount > 0
        ? paragraph(`${hiddenCount} more ${view === 'story' ? 'on a taller screen' : 'with tab'}`, 'dim')
        : []),
    ]
  }
  const importantCount = outcomes.filter(matters).length
  // A verdict needs the outcome that explains it, even if the list has to do with fewer rows.
  const minCount = Math.min(outcomes.length, byImportance[0]?.kind === 'question' && importantCount > 1 ? 2 : 1)
  const counts = Array.from({ length: outcomes.length - minCount + 1 }, (_, dropped) => outcomes.length - dropped)
  const brief = remarks.slice(0, 1).map(remark => (remark === unjudgedGoal ? 'The goal is not judged here.' : remark))
  const forms = [
    ...counts.filter(count => count >= importantCount).map(count => formWith(count, remarks)),
    ...counts.map(count => formWith(count, brief)),
  ]
  return forms.find(({ length }) => length <= rows) ?? forms.at(-1)!
}
