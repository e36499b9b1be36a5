import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import type { App, Clients } from './parts.ts'
import { behind, type DesignPlan, partOf, type Request } from './plan.ts'
import { resolveParts } from './resolve-parts.ts'
import { resolveList } from './resolve-steps.ts'
import { wiresFrom } from './resolve-wires.ts'
import type { Design } from './schema.ts'
import { flatten } from './steps.ts'
import { allWrittenSteps, writtenStepsOf } from './written-steps.ts'

const resolvePlan = (design: Design): DesignPlan => {
  const plan = { design, parts: resolveParts(design) }
  const ids = new Set<string>()
  const saved = allWrittenSteps(design).filter(({ verb }) => verb === 'save')
  const records = new Set(saved.map(({ name }) => name))
  const requests = Object.entries(design.requests).map(([name, { from, perS, steps: written }]): Request => {
    const clients = partOf(plan, from) as Clients
    const entry = behind(plan, clients) as App
    const scope = { plan, ids, records, request: name, runner: entry, isAwaited: true, isFallback: false, parent: null }
    const steps = resolveList(scope, writtenStepsOf(written, ['requests', name, 'steps']))
    return { name, clients, entry, perS, steps, allSteps: flatten(steps) }
  })
  const steps = requests.flatMap(({ allSteps }) => [
    ...allSteps,
    ...flatten(allSteps.flatMap(({ undo }) => undo ?? [])),
  ])
  const parts = [...plan.parts.values()]
  return {
    ...plan,
    machines: new Map(parts.flatMap(({ machines }) => machines).map(machine => [machine.id, machine])),
    requests: new Map(requests.map(request => [request.name, request])),
    steps: new Map(steps.map(step => [step.id, step])),
    wires: parts.flatMap(part => wiresFrom(plan, steps, part)),
    places: [...new Set(Object.values(design.parts).flatMap(part => part.in ?? []))],
  }
}

/** The design must be free of `referenceErrorsOf`. The plan is cached, so do not change the design afterwards. */
export const planOf = memoizeWeakly(resolvePlan)
