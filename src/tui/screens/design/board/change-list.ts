// The changes of the selected step or part, and what the selected one means.

import { costOf, idleChoicesOf } from '#/design/briefs/brief.ts'
import type { Decision } from '#/design/briefs/brief-schema.ts'
import { chosenValue } from '#/design/briefs/choices.ts'
import { labelOfChoice } from '#/design/briefs/open/positions.ts'
import { type BoardRow, ROW_LABELS } from '#/design/briefs/open/subject.ts'
import { describePartInFull } from '#/design/explaining/describe-design.ts'
import type { DesignPlan } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { usualMsOf } from '#/design/reading/step-times.ts'
import type { Step } from '#/design/reading/steps.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { capitalise } from '#/engine/lab/story/sentence.ts'
import { alignLeftAndRight, type Line, line, lineWidth } from '#/tui/terminal/line.ts'
import type { Size } from '#/tui/terminal/size.ts'
import type { Theme } from '#/tui/terminal/theme.ts'
import { type DesignState, decisionAt, focusedRowOf, valueIdsOf } from '../design-state.ts'
import { boardDesignOf } from './board-parts.ts'
import { rowsInView } from './decision-list.ts'
import { focusedEntryOf, tagsOf } from './subject-list.ts'

const LABEL_COLUMNS = 14

const idleReasonOf = ({ challenge, choices }: DesignState, { id }: Decision): string | undefined =>
  idleChoicesOf(challenge.brief, choices).get(id)

const valuesOf = (state: DesignState, row: BoardRow) => {
  const { challenge, choices } = state
  const decision = decisionAt(state, row) as Decision
  return {
    labels: valueIdsOf(state, decision, row).map(id =>
      labelOfChoice(challenge.brief, decision, { ...choices, [decision.id]: id }),
    ),
    chosen: labelOfChoice(challenge.brief, decision, choices),
    isIdle: idleReasonOf(state, decision) !== undefined,
  }
}

/** The values of `when` differ in price, and bring parts with them. */
const priceOfRow = (state: DesignState, row: BoardRow & { readonly priceTag?: string }): string | undefined => {
  const { challenge, choices } = state
  const { id } = decisionAt(state, row) as Decision
  if (row.kind !== 'when' || lookup(choices, id) === undefined) return row.priceTag
  return `$${costOf(challenge.brief, choices) - costOf(challenge.brief, { ...choices, [id]: '' })}`
}

const readRow = (state: DesignState, row: BoardRow, isFocused: boolean): Line => {
  const start = `${isFocused ? 'Selected: ' : ''}${ROW_LABELS[row.kind]}:`
  if ('whyNot' in row) return line(`${start} does not apply.`)
  const { labels, chosen, isIdle } = valuesOf(state, row)
  const price = priceOfRow(state, row)
  const offer = isFocused ? ` The values are ${labels.join(', ')}.${price ? ` Price: ${price}.` : ''}` : ''
  return line(`${start} ${chosen}${isIdle ? ', which has no effect here' : ''}.${offer}`)
}

/** All values stand in the row if they fit, and otherwise only the chosen one. */
const drawRow = (
  state: DesignState,
  row: BoardRow,
  margin: string,
  isFocused: boolean,
  columns: number,
  theme: Theme,
): Line => {
  const tone = isFocused ? 'accent' : 'plain'
  const start = `${margin} ${ROW_LABELS[row.kind]} `.padEnd(LABEL_COLUMNS)
  if ('whyNot' in row) return [...line(start, isFocused ? 'accent' : 'dim'), ...line(' does not apply', 'dim')]
  const { labels, chosen, isIdle } = valuesOf(state, row)
  const [opening, closing] = isIdle ? '()' : '[]'
  const style = isIdle ? 'highlight' : ([tone, 'strong'] as const)
  const all = labels.flatMap(label =>
    label === chosen ? line(`${opening}${label}${closing}`, style) : line(` ${label} `, 'dim'),
  )
  const price = line(priceOfRow(state, row) ?? '', 'dim')
  const gap = start.length + `‹ ${chosen} ›`.length + lineWidth(price) < columns ? ' ' : ''
  const one = line(isIdle ? `‹(${chosen})›` : `‹${gap}${chosen}${gap}›`, style)
  const left = [...line(start, tone), ...(start.length + lineWidth(all) <= columns ? all : one)]
  return alignLeftAndRight(left, lineWidth(left) + lineWidth(price) < columns ? price : [], columns, theme)
}

const titleOf = (state: DesignState): string => {
  const entry = focusedEntryOf(state)
  const { label } = entry.subject
  return 'step' in entry ? `${label}: ${entry.step.runner.name} to ${entry.step.at.name}` : label
}

export const drawChangeList = (state: DesignState, { columns, rows }: Size, theme: Theme): readonly Line[] => {
  const all = focusedEntryOf(state).subject.rows
  const cursor = state.focus.row
  if (theme.screenReader)
    return [
      line(`The changes of ${titleOf(state)}.`),
      ...all.map((row, index) => readRow(state, row, index === cursor)),
    ]
  const title = `${titleOf(state)} `
  return [
    [...line(title, 'title'), ...line(theme.glyph.horizontal.repeat(Math.max(0, columns - title.length)), 'dim')],
    ...rowsInView(all, cursor, rows - 1, theme).map(({ row, margin, isSelected }) =>
      drawRow(state, row, margin, isSelected, columns, theme),
    ),
  ]
}

const describeStep = (plan: DesignPlan, step: Step): string => {
  const { action, name, runner, at } = step
  const verbs = { read: `reads the ${name} from`, enqueue: 'puts a job into', call: 'calls', invoke: 'calls' }
  const verb = lookup<string>(verbs, action) ?? `${action}s the ${name} in`
  const ms = usualMsOf(plan, step, () => 0)
  return `${runner.name} ${verb} ${at.called}, which takes about ${formatDuration(ms < 20 ? Math.round(ms) : 10 * Math.round(ms / 10))}.`
}

/** In two rows of 78 columns: the selected row, or else the selected step or part. */
export const describeFocus = (state: DesignState): Line => {
  const [row, entry, plan] = [focusedRowOf(state), focusedEntryOf(state), planOf(boardDesignOf(state))]
  if (row === undefined)
    return line(
      'step' in entry
        ? `${describeStep(plan, entry.step)} Settings: timeout ${tagsOf(entry).join(', ')}.`
        : `${capitalise(entry.part.called)}: ${describePartInFull(plan, entry.part).replace(/\.( .*)?$/, '')}.`,
    )
  if ('whyNot' in row) return line(row.whyNot)
  const decision = decisionAt(state, row) as Decision
  const reason = idleReasonOf(state, decision)
  return reason
    ? line(`No effect yet. ${reason}`, 'highlight')
    : line(chosenValue(decision, state.choices).about ?? decision.about)
}
