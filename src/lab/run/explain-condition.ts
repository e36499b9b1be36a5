import { assertNever } from '../../kernel/assert-never.ts'
import type { Operation } from '../../kernel/operation.ts'
import type { Condition, ConditionOf } from '../language/condition.ts'
import { formatCondition } from '../language/condition-text.ts'
import { formatOperationSelector, matchesOperation } from '../language/operation-selector.ts'
import {
  type ConditionContext,
  conditionHolds,
  createKindAndOrdinalLookup,
  matchingFindings,
} from './condition-holds.ts'

const describeOperation = (op: Operation): string => {
  const gaveUp = op.gaveUpUs !== null && op.gaveUpUs !== undefined
  const status =
    op.outcome === 'unknown' ? (gaveUp ? 'has no answer and gave up' : 'has no answer yet') : `ended ${op.outcome}`
  return `${op.id} (${op.kind} ${op.key}) ${status}`
}

const explainMissingFinding = (c: ConditionOf<'see'>, context: ConditionContext): string => {
  const all = context.findingsOf(c.finding)
  const matchCount = matchingFindings(c, context).length
  const min = c.min ?? 1
  if (all.length === 0) return `no ${c.finding} was seen`
  if (matchCount === 0)
    return `${c.finding} was seen, but not as asked (${formatCondition(c)}): ${all[0]?.evidence ?? ''}`
  return `${c.finding} was seen ${matchCount} of ${min} times`
}

const explainMissingOperation = (c: ConditionOf<'operation'>, context: ConditionContext): string => {
  const lookUpKind = createKindAndOrdinalLookup(context.history)
  const selected = context.history.filter(op => matchesOperation(c.selector, op.id, context, lookUpKind))
  if (selected.length === 0) return `there was no ${formatOperationSelector(c.selector)}`
  return `${selected.slice(0, 3).map(describeOperation).join(', ')}${selected.length > 3 ? `, and ${selected.length - 3} more` : ''}, not ${formatCondition(c)}`
}

/** Explains why the condition does not hold at this moment. Returns an empty string if it holds. */
export const explainUnmetCondition = (c: Condition, context: ConditionContext): string => {
  if (conditionHolds(c, context)) return ''
  switch (c.type) {
    case 'see':
      return explainMissingFinding(c, context)
    case 'operation':
      return explainMissingOperation(c, context)
    case 'all':
      return c.of
        .map(part => explainUnmetCondition(part, context))
        .filter(why => why !== '')
        .join('; ')
    case 'any':
      return c.of.map(part => explainUnmetCondition(part, context)).join(', and ')
    case 'not':
      return `it holds that ${formatCondition(c.of)}`
    case 'measure':
      return `${formatCondition(c)} was expected, but it is ${context.measure(c.measure) ?? 'not measured'}`
    case 'verdict':
      return `the checker says ${context.verdict(c.consistency).answer}, not ${c.answer}, to ${c.consistency}`
    case 'knob':
      return `the knob ${c.knob} is set to ${context.settings[c.knob] ?? 'nothing'}, not ${c.value}`
    case 'did':
      return `no ${c.verb} was carried out`
    case 'is':
    case 'has':
    case 'shows':
    case 'reaches':
    case 'message':
    case 'faulty':
    case 'ended':
      return `${formatCondition(c)} did not hold`
    default:
      return assertNever(c)
  }
}
