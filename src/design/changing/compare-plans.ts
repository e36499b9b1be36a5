import { type Clients, isReplicated, servesStaleReads } from '../reading/parts.ts'
import { type DesignPlan, layersAbove, partOf, requestOf } from '../reading/plan.ts'
import { failuresBefore, flatten, makesCalls, type Step } from '../reading/steps.ts'
import { isSamePath } from '../reading/written-steps.ts'

export const callsIn = ({ steps }: DesignPlan): readonly Step[] => [...steps.values()].filter(makesCalls)

/** The step as it was before the change. One that is new, or has moved, counts as unchanged. */
export const formerStepOf = (before: DesignPlan, step: Step): Step =>
  callsIn(before).find(({ id, path }) => id === step.id && isSamePath(path, step.path)) ?? step
const formerOf = (before: DesignPlan, layer: Step | Clients): Step | Clients =>
  'kind' in layer ? (partOf(before, layer.name) as Clients) : formerStepOf(before, layer)

/** A step for which the change adds retries in one layer although another has some, so that they multiply. */
export const findStackedRetries = (before: DesignPlan, after: DesignPlan): Step | undefined =>
  callsIn(after).find(step => {
    const retrying = [step, ...layersAbove(after, step)].filter(({ retries }) => retries > 0)
    return retrying.length > 1 && retrying.some(layer => layer.retries > formerOf(before, layer).retries)
  })

/** Whether some layer of these requests retries less after the change. */
export const dropsRetries = (before: DesignPlan, after: DesignPlan, requests: readonly string[]): boolean =>
  callsIn(after)
    .filter(({ request }) => requests.includes(request))
    .flatMap(step => [step, requestOf(after, step.request).clients])
    .some(layer => layer.retries < formerOf(before, layer).retries)

export const readsReplica = (step: Step): boolean =>
  step.action === 'read' && !step.primary && isReplicated(step.target) && servesStaleReads(step.target)

/** A fallback that the change makes useless, because it now reads from the same machines as the read that failed. */
export const findDefeatedFallback = (before: DesignPlan, after: DesignPlan): Step | undefined => {
  const sourceOf = (step: Step): string => `${step.at.name} ${readsReplica(step)}`
  return callsIn(after).find(
    step =>
      step.action === 'read' &&
      sourceOf(step) !== sourceOf(formerStepOf(before, step)) &&
      flatten(failuresBefore(step)).some(
        failed => failed.action === 'read' && !failed.isFallback && sourceOf(failed) === sourceOf(step),
      ),
  )
}
