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
import { indentLines, wrapToWidth } from '../wrap-text.ts'
import type { Answer } from './what-if-state.ts'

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
  const old = line(`${sanitizeLine(before.text)}${theme.screenReader ? ' before, now' : ' →'}`, 'dim')
  const results = differs
    ? [old, resultLine(after)]
    : [[...resultLine(after), ...line(hasChange ? ', as before' : '', 'dim')]]
  const joined = (parts: readonly Line[]): Line =>
    parts.flatMap((part, index) => (index === 0 ? part : [...line(' '), ...part]))
  const hanging = (parts: readonly Line[]): LineBlock =>
    indentLines(wrapToWidth(withUnitsKept(joined(parts)), columns - 2), 2)
  if (lineWidth(joined([label, ...results])) <= columns) return [joined([label, ...results])]
  if (differs && lineWidth(joined([label, old])) <= columns && lineWidth(joined(results)) > columns - 2)
    return [joined([label, old]), ...hanging([resultLine(after)])]
  const staysTogether = lineWidth(joined(results)) <= columns - 2 || lineWidth(old) < columns / 2
  return [
    ...wrapToWidth(label, columns),
    ...(staysTogether ? hanging(results) : results.flatMap(one => hanging([one]))),
  ]
}

/** What has not changed gives way first, and then the details, from the last. */
export const comparisonLines = (
  { key, comparison, refusal }: Answer,
  { columns, rows }: Size,
  theme: Theme,
): LineBlock => {
  const paragraph = (text: string, style: 'bad' | 'highlight' | 'strong' | 'dim'): LineBlock =>
    wrapToWidth(withUnitsKept(line(sanitizeLine(text), style)), columns)
  if (refusal !== null) return paragraph(`${capitalise(refusal)}.`, 'bad')
  const { outcomes, remarks } = comparison
  const hasChange = key !== ''
  const isSame = hasChange && outcomes.every(({ differs }) => !differs)
  const byImportance = outcomes.toSorted((a, b) => Number(b.differs) - Number(a.differs))
  const formWith = (count: number, remarkCount: number): LineBlock => {
    const shown = outcomes.filter(outcome => byImportance.indexOf(outcome) < count)
    const hiddenCount = byImportance.slice(count).filter(({ differs }) => differs).length
    return [
      ...(isSame
        ? paragraph(
            outcomes.length > 0 ? 'The outcome does not change.' : 'Nothing that is compared changes.',
            'strong',
          )
        : []),
      ...shown.flatMap(outcome => outcomeLines(outcome, hasChange && !isSame, columns, theme)),
      ...(hiddenCount > 0 ? paragraph(`and ${hiddenCount} more (tab)`, 'dim') : []),
      ...remarks.slice(0, remarkCount).flatMap(remark => paragraph(remark, 'highlight')),
    ]
  }
  const forms = [
    formWith(outcomes.length, remarks.length),
    ...outcomes.map((_, dropped) => formWith(outcomes.length - dropped, 1)),
  ]
  return forms.find(({ length }) => length <= rows) ?? forms.at(-1)!
}
