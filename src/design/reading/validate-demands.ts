// Whether a day or a promise fits a design.
import { type DefinitionPath, LabError } from '#/engine/lab/definition/lab-error.ts'
import type { DataPromise, Day, DayFault, ReadPromise } from './demands.ts'
import { CONFIRMED, isAboutReads, isAboutStep, stepNameOf, subjectsOf } from './demands.ts'
import { isEffect } from './effects.ts'
import { type DesignPlan, requestOf } from './plan.ts'
import { readsOf } from './promised-steps.ts'
import { errorIf, nameErrors, partErrors } from './validate-design.ts'

const SERVERS = ['balancer', 'app', 'cache', 'queue', 'provider', 'database'] as const

const faultErrors = (
  { design, parts, places }: DesignPlan,
  fault: DayFault,
  path: DefinitionPath,
): readonly LabError[] => {
  if ('poison' in fault) return partErrors(design, fault.poison, ['queue'], path)
  if ('lag' in fault) return partErrors(design, fault.lag, ['database'], path)
  if ('slow' in fault) return partErrors(design, fault.slow, SERVERS, path)
  if ('error' in fault) return partErrors(design, fault.error, SERVERS, path)
  if ('isolate' in fault) return nameErrors('place', fault.isolate, places, path)
  if ('outage' in fault) return nameErrors('place', fault.outage, places, path)
  const known = [...parts.keys(), ...('cut' in fault ? places : [])]
  return subjectsOf(fault).flatMap(name => nameErrors('part', name, known, path))
}

export const dayErrorsOf = (
  plan: DesignPlan,
  { perS = {}, served = {}, withinMs, timedTo = {}, burst, faults = [] }: Day,
  path: DefinitionPath,
): readonly LabError[] => [
  ...Object.entries({
    burst: burst ? [burst.request] : [],
    withinMs: typeof withinMs === 'object' ? Object.keys(withinMs) : [],
    timedTo: Object.keys(timedTo),
    perS: Object.keys(perS),
    served: Object.keys(served),
  }).flatMap(([field, names]) =>
    names.flatMap(name => nameErrors('request', name, [...plan.requests.keys()], [...path, field])),
  ),
  ...Object.entries(timedTo).flatMap(([request, step]) => {
    const names = plan.requests.get(request)?.allSteps.map(({ name }) => name)
    return names ? nameErrors('step', step, [CONFIRMED, ...new Set(names)], [...path, 'timedTo', request]) : []
  }),
  ...faults.flatMap((fault, index) => faultErrors(plan, fault, [...path, 'faults', index])),
]

const readPromiseErrors = (plan: DesignPlan, promise: ReadPromise, path: DefinitionPath): readonly LabError[] => {
  const { request } = promise
  const { allSteps } = requestOf(plan, request)
  const values = allSteps.filter(({ action }) => action === 'read').map(({ name }) => name)
  if (values.length === 0)
    return [new LabError(path, `"${request}" reads nothing; name a request that has a step "read".`)]
  if ('freshMs' in promise) return promise.of === undefined ? [] : nameErrors('read of', promise.of, values, path)
  if (readsOf(plan, promise).some(({ record }) => record)) return []
  const writeAt = allSteps.findIndex(({ action, name }) => action === 'write' && name === promise.seesOwn)
  return errorIf(
    writeAt < 0 || !readsOf(plan, promise).some(read => allSteps.indexOf(read) > writeAt),
    path,
    `"${request}" does not read "${promise.seesOwn}" after writing it; give it a "write" and then a "read" of that value.`,
  )
}

export const promiseErrorsOf = (plan: DesignPlan, promise: DataPromise, path: DefinitionPath): readonly LabError[] => {
  const { request } = promise
  if (!plan.requests.has(request)) return nameErrors('request', request, [...plan.requests.keys()], path)
  if (isAboutReads(promise)) return readPromiseErrors(plan, promise, path)
  const { allSteps } = requestOf(plan, request)
  if (isAboutStep(promise))
    return nameErrors('step', stepNameOf(promise), [...new Set(allSteps.map(({ name }) => name))], path)
  if ('keeps' in promise || 'withinStock' in promise) {
    const [action, name] = 'keeps' in promise ? ['add', promise.keeps] : ['take', promise.withinStock]
    return errorIf(
      !allSteps.some(step => step.action === action && step.name === name),
      path,
      `"${request}" has no step "${action}: ${name}"; add one, or correct the promise.`,
    )
  }
  const effects = [...new Set(allSteps.filter(isEffect).map(({ name }) => name))]
  const items = allSteps.filter(({ action }) => action === 'take').map(({ name }) => name)
  const errorsOf = (name: string, others: readonly string[]): readonly LabError[] =>
    nameErrors(others.length > 0 ? 'record, call or item' : 'record or call', name, [...effects, ...others], path)
  if ('once' in promise) return errorsOf(promise.once, [])
  return [...errorsOf(promise.has, []), ...(promise.every === CONFIRMED ? [] : errorsOf(promise.every, items))]
}
