import type { TraceEvent } from '../../kernel/trace.ts'
import { type DefinitionPath, parseAt } from '../definition/lab-error.ts'
import type { GaugeAmountDefinition, GaugeOperandDefinition } from '../definition/panels/gauges-schema.ts'
import type { Condition } from '../language/condition.ts'
import { parseCondition } from '../language/condition-text.ts'
import type { LabNames } from '../language/lab-names.ts'
import { parseMeasure } from '../language/measure-selector.ts'
import { conditionHolds } from '../run/condition-holds.ts'
import type { RunView } from '../run/run-view.ts'

/** Computes one of a gauge's numbers, or null while there is nothing to measure. For `totals`, see `increments`. */
export type AmountEvaluator = (run: RunView, totals: readonly number[]) => number | null

/** A function that gives what an event adds to a running total, such as the size of the message that it delivered. */
export type EventIncrement = (event: TraceEvent, run: RunView) => number

/** The inputs and the output list for turning a gauge's expressions in the lab file into functions. */
export interface GaugeCompileContext {
  readonly names: LabNames
  /** The node that `*` stands for, as in `calls of *`, in a gauge that is repeated per node. Otherwise `*` itself. */
  readonly wildcardValue: string
  /**
   * An output list. An expression such as `{ bytes: CONDITION }` is a running total over the run's events, and
   * compiling it appends a function here. The panel must sum `increments[i]` over all events, and pass that sum to the
   * `AmountEvaluator` as `totals[i]`.
   */
  readonly increments: EventIncrement[]
}

const parseGaugeCondition = (
  text: string,
  { names, wildcardValue }: GaugeCompileContext,
  path: DefinitionPath,
): Condition => parseAt(path, () => parseCondition(text.replaceAll('*', wildcardValue), names))

const deliveredBytes = ({ cause }: TraceEvent): number => (cause.type === 'deliver' ? cause.message.info.bytes : 0)

const compileIncrement = (
  operand: Exclude<GaugeOperandDefinition, number | string>,
  context: GaugeCompileContext,
  path: DefinitionPath,
): EventIncrement => {
  const [key, text] = 'events' in operand ? ['events', operand.events] : ['bytes', operand.bytes]
  const condition = parseGaugeCondition(text, context, [...path, key])
  return (event, run) => {
    if (!conditionHolds(condition, run)) return 0
    return 'events' in operand ? 1 : deliveredBytes(event)
  }
}

const compileOperand = (
  operand: GaugeOperandDefinition,
  context: GaugeCompileContext,
  path: DefinitionPath,
): AmountEvaluator => {
  if (typeof operand === 'number') return () => operand
  if (typeof operand === 'string') {
    const selector = parseAt(path, () => parseMeasure(operand.replaceAll('*', context.wildcardValue), context.names))
    return run => run.measure(selector)
  }
  const index = context.increments.push(compileIncrement(operand, context, path)) - 1
  return (_, totals) => totals[index] ?? 0
}

/**
 * Compiles the lab file's expression for one of a gauge's numbers into a function of the run. The expression is one of:
 * - an operand: a constant, a measure such as `calls of n1`, or a running total (see `context.increments`).
 * - a map `{ of, per, minus, when }`, meaning `max(0, of / per - minus)`. It has no value while `per` is 0 or the
 *   condition `when` is false.
 * - a list of alternatives, of which the first with a value is used.
 *
 * Throws LabError.
 */
export const compileGaugeAmount = (
  amount: GaugeAmountDefinition | undefined,
  context: GaugeCompileContext,
  path: DefinitionPath,
): AmountEvaluator => {
  if (amount === undefined) return () => null
  if (typeof amount !== 'object' || 'events' in amount || 'bytes' in amount)
    return compileOperand(amount, context, path)
  if (!('of' in amount)) {
    const alternatives = amount.map((alternative, index) => compileGaugeAmount(alternative, context, [...path, index]))
    return (run, totals) =>
      alternatives.reduce<number | null>((found, alternative) => found ?? alternative(run, totals), null)
  }
  const when = amount.when === undefined ? null : parseGaugeCondition(amount.when, context, [...path, 'when'])
  const of = compileOperand(amount.of, context, [...path, 'of'])
  const per = compileOperand(amount.per ?? 1, context, [...path, 'per'])
  const minus = compileOperand(amount.minus ?? 0, context, [...path, 'minus'])
  return (run, totals) => {
    if (when !== null && !conditionHolds(when, run)) return null
    const [dividend, divisor] = [of(run, totals), per(run, totals)]
    return dividend === null || !divisor ? null : Math.max(0, dividend / divisor - (minus(run, totals) ?? 0))
  }
}
