import type { Json, JsonObject } from '../kernel/json.ts'
import { lookup } from '../kernel/lookup.ts'
import type { History } from '../kernel/operation.ts'
import { type CausalVariant, checkCausalInterruptibly } from './causal.ts'
import type { InterruptibleComputation } from './interruptible-computation.ts'
import { checkLinearizableInterruptibly, type LinearizabilityOptions } from './linearizable.ts'
import { type ObjectModel, type ObjectModelName, objectModels } from './model.ts'
import { checkSequentialInterruptibly } from './sequential.ts'
import { checkSessionGuaranteeInterruptibly } from './sessions.ts'
import { splitByObject } from './subhistory.ts'
import { keysOfOperation } from './transaction.ts'
import type { ConsistencyModelName, ConsistencyVerdict } from './verdict.ts'

/** What a history is judged by. An exported history carries these fields, so their names cannot change. */
export interface Specification {
  readonly model: ObjectModelName
  /** The value with which a key starts, if that is not the model's default. */
  readonly initial?: Json
  /** The keys that start with another value than `initial`. */
  readonly preloaded?: JsonObject
  /** The keys whose behaviour the model does not describe, each with the reason. They can prove no violation. */
  readonly unmodelled?: { readonly [key: string]: string }
}

export const objectModelOf = ({ model: name, initial, preloaded = {} }: Specification): ObjectModel => {
  const model = objectModels[name]
  const startOf = (key = ''): Json | undefined => (Object.hasOwn(preloaded, key) ? preloaded[key] : initial)
  return { ...model, init: (override, key) => model.init(override === undefined ? startOf(key) : override) }
}

/** Leaves out the operations on `unmodelled` keys, and on the keys that transactions tie to them. */
export const modelledPartOf = (history: History, unmodelled: Specification['unmodelled']): History => {
  if (unmodelled === undefined) return history
  const leftOut = new Set(
    splitByObject(history, objectModels.mixed)
      .map(({ operations }) => operations)
      .filter(operations => operations.flatMap(keysOfOperation).some(key => lookup(unmodelled, key) !== undefined))
      .flat(),
  )
  return history.filter(op => !leftOut.has(op))
}

type CheckOptions = LinearizabilityOptions & { readonly variant?: CausalVariant }
type Check = InterruptibleComputation<ConsistencyVerdict>

const check = (
  consistency: ConsistencyModelName,
  history: History,
  model: ObjectModel,
  options: CheckOptions,
): Check => {
  if (consistency === 'linearizable') return checkLinearizableInterruptibly(history, model, options)
  if (consistency === 'sequential') return checkSequentialInterruptibly(history, model, options)
  if (consistency === 'causal') return checkCausalInterruptibly(history, model, options)
  return checkSessionGuaranteeInterruptibly(history, model, consistency, options.initial)
}

/**
 * Checks a history against a specification. Only the modelled keys can prove a violation. If they do not, the verdict
 * is `holds` if the other keys too have behaved like plain values, and otherwise `unknown`.
 */
export function* checkAgainst(
  specification: Specification,
  consistency: ConsistencyModelName,
  history: History,
  options: CheckOptions,
): Check {
  const modelled = modelledPartOf(history, specification.unmodelled)
  const verdict = yield* check(consistency, modelled, objectModelOf(specification), options)
  if (modelled.length === history.length || verdict.answer !== 'holds') return verdict
  const [why = ''] = Object.values(specification.unmodelled ?? {})
  const unknown: ConsistencyVerdict = { answer: 'unknown', consistency, steps: verdict.steps, why }
  const plainValues = objectModelOf({ ...specification, model: 'mixed' })
  const whole = check(consistency, history, plainValues, { ...options, findsCounterexample: false })
  let next = whole.next()
  for (; !next.done; next = whole.next()) yield () => unknown
  return next.value.answer === 'holds' ? next.value : unknown
}
