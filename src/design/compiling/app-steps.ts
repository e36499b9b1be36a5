// Flattens the tree of a plan into the named lists of steps that the protocol `app` runs.
import type { AppStep } from '#/engine/protocols/services/app-options.ts'
import { type DaySetup, stockOn } from '../reading/demands.ts'
import { failsOver, hasNoPrimary, isReplicated, type Machine, type Part, replicationOf } from '../reading/parts.ts'
import { type DesignPlan, distanceMsOf } from '../reading/plan.ts'
import type { ReadStep, Step } from '../reading/steps.ts'
import { isListStep, readsRecord, savesDuplicates, sendsKey, stockOf, stopsIfDone } from '../reading/steps.ts'

/** Lower is nearer. The caller's own place beats even a place to which the file gives no distance. */
const rankOf = (plan: DesignPlan, from: Machine, to: Machine): number =>
  to.place === from.place ? -1 : distanceMsOf(plan, from, to)

export const nearestFirst = (plan: DesignPlan, from: Machine, part: Part): readonly Machine[] =>
  part.machines.toSorted((a, b) => rankOf(plan, from, a) - rankOf(plan, from, b))

/** How many of a part's machines are equally near, and so share the load of one caller. */
export const countNearest = (plan: DesignPlan, from: Machine, { machines }: Part): number => {
  const ranks = machines.map(to => rankOf(plan, from, to))
  return ranks.filter(rank => rank === Math.min(...ranks)).length
}

export const spreadsReads = (part: Part): boolean =>
  part.kind === 'database' && part.reads === 'any' && isReplicated(part)

/** Only a database with a primary and with places needs this. At any other, reads go to the nearest machine anyway. */
export const readsNearestReplica = (part: Part): boolean =>
  part.kind === 'database' && part.reads === 'nearest' && failsOver(part) && part.machines[0].place !== undefined

// These lists are named after their step, with a sign that no name in a file can have.
const innerListOf = ({ id }: Step): string => `${id}>`
const fallbackListOf = ({ id }: Step): string => `${id}?`
const undoListOf = ({ id }: Step): string => `${id}!`

const listOf = (step: Step): string => {
  const { parent } = step
  if (parent === null) return step.request
  if (parent.undo === step) return undoListOf(parent)
  return parent.otherwise.includes(step) ? fallbackListOf(parent) : innerListOf(parent)
}

const readSourceOf = ({ at, primary }: ReadStep): Pick<AppStep, 'readFrom'> => {
  if (primary) return { readFrom: 'primary' }
  if (spreadsReads(at)) return { readFrom: 'any' }
  return readsNearestReplica(at) ? { readFrom: 'nearest' } : {}
}

const routingOf = (plan: DesignPlan, machine: Machine, { action, at }: Step): Partial<AppStep> => ({
  ...(hasNoPrimary(at) && at.machines[0].place !== undefined && { startOver: true }),
  ...(replicationOf(at) === 'split' && { startOver: true, split: true }),
  ...(action === 'invoke' && { spreadOver: countNearest(plan, machine, at) }),
  ...(replicationOf(at) === 'majority' && { awaitsLeader: true }),
})

export const appStepsOf = (plan: DesignPlan, machine: Machine, day: DaySetup): readonly AppStep[] =>
  [...plan.steps.values()]
    .filter(({ runner }) => runner === machine.part)
    .map(step => {
      const { id, action, name, at, timeoutMs, retries, optional, breaker, undoes } = step
      const stock = stockOf(step)
      const hasList = step.steps.length > 0 || action === 'invoke' || action === 'enqueue'
      return {
        request: listOf(step),
        id,
        do: action,
        name,
        at: at.name,
        timeoutMs,
        retries,
        optional,
        breaker,
        key: sendsKey(step),
        ...(hasList && { steps: innerListOf(step) }),
        ...(step.otherwise.length > 0 && { otherwise: fallbackListOf(step) }),
        ...(isListStep(step) && { atomic: step.atomic }),
        ...(stock !== null && { stock: stockOn(day, { name, stock }) }),
        ...(action === 'take' && step.atomic && { bounded: true }),
        ...(step.undo !== null && { undo: undoListOf(step) }),
        ...(undoes !== null && { undoes: undoes.called }),
        ...(readsRecord(step) && { record: true }),
        ...(stopsIfDone(step) && { stopIfDone: true }),
        ...(savesDuplicates(step) && { duplicates: true }),
        ...(action === 'read' && readSourceOf(step)),
        ...routingOf(plan, machine, step),
      }
    })
