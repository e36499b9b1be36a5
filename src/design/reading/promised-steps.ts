// The steps that a promise is about.

import { groupBy } from '#/engine/kernel/group-by.ts'
import { type DataPromise, isAboutReads, isAboutStep, type ReadPromise, stepNameOf } from './demands.ts'
import { isEffect } from './effects.ts'
import { type DesignPlan, requestOf, stepsThat } from './plan.ts'
import { flatten, type ReadStep, type SaveStep, type Step, type WriteStep, withAction } from './steps.ts'

export interface ReadAndWrite {
  readonly promise: ReadPromise
  readonly read: ReadStep
  readonly write: WriteStep | SaveStep
}

/** The saves and calls with this name. If a call to an app contains a step of the same name, only that step counts. */
export const effectsNamed = (plan: DesignPlan, request: string, name: string): readonly Step[] => {
  const isNamed = (step: Step): boolean => isEffect(step) && step.name === name
  return requestOf(plan, request).allSteps.filter(step => isNamed(step) && !flatten(step.steps).some(isNamed))
}

/** The saves with this name, and the calls with this name. A promise has to hold for each group by itself. */
export const effectGroupsNamed = (plan: DesignPlan, request: string, name: string): readonly (readonly Step[])[] => [
  ...groupBy(effectsNamed(plan, request, name), ({ action }) => action === 'save').values(),
]

/** The steps that write what a read returns. */
export const writesOf = (plan: DesignPlan, { name, record }: ReadStep): readonly (WriteStep | SaveStep)[] =>
  stepsThat(plan, record ? 'save' : 'write', name)

/** Leaves out the reads that only check for a repeat or an empty stock. */
export const readsOf = (plan: DesignPlan, promise: ReadPromise): readonly ReadStep[] => {
  const reads = withAction(requestOf(plan, promise.request).allSteps, 'read').filter(
    ({ stopIfDone, stock }) => !stopIfDone && stock === null,
  )
  const name = 'seesOwn' in promise ? promise.seesOwn : promise.of
  return reads.filter(step => (name === undefined ? writesOf(plan, step).length > 0 : step.name === name))
}

/** Each read that a promise is about, with each write that it has to see. */
export const readsAndWritesOf = (plan: DesignPlan, promise: ReadPromise): readonly ReadAndWrite[] =>
  readsOf(plan, promise).flatMap(read =>
    writesOf(plan, read)
      .filter(write => 'freshMs' in promise || write.action === 'save' || write.request === promise.request)
      .map(write => ({ promise, read, write })),
  )

export const readsOwnWrite = ({ promise, read, write }: ReadAndWrite): boolean =>
  'seesOwn' in promise && read.request === write.request

/** The names of the values, records, calls and lists in a promise's rule. */
export const namesIn = (plan: DesignPlan, promise: DataPromise): readonly string[] => {
  if (isAboutReads(promise)) return readsOf(plan, promise).map(({ name }) => name)
  if ('every' in promise) return [promise.every, promise.has]
  if ('once' in promise) return [promise.once]
  if (isAboutStep(promise)) return [stepNameOf(promise)]
  return ['keeps' in promise ? promise.keeps : promise.withinStock]
}
