// How large a user's design may be. Every part and link adds days, and every step adds work to each of them.
import { fieldsOf } from '#/engine/kernel/fields-of.ts'
import type { DefinitionPath, LabError } from '#/engine/lab/definition/lab-error.ts'
import { MAX_MACHINES } from './defaults.ts'
import type { Part } from './parts.ts'
import type { DesignPlan, Request } from './plan.ts'
import { ancestorsOf, isCall, isGroup, type Step } from './steps.ts'
import { errorIf } from './validate-design.ts'

const MAX_PARTS = 30
const MAX_PLACES = 4
const MAX_REQUESTS = 12
const MAX_STEPS = 40
const MAX_CALL_DEPTH = 6
/** A timer that fires every few milliseconds would fill a day with messages. */
const MIN_INTERVAL_MS = 50

const LEAVE_OUT = 'leave out those that matter least'
const FEWER_MACHINES = 'lower the counts, and give each machine more workers'

const tooMany = (path: DefinitionPath, count: number, max: number, noun: string, remedy: string): readonly LabError[] =>
  errorIf(count > max, path, `there are ${count} ${noun}, and at most ${max} are allowed; ${remedy}.`)

/** Call this first, on the raw file, because the other checks take quadratic time. */
export const sizeErrorsOf = (file: unknown): readonly LabError[] => {
  const countOf = (key: string): number => Object.keys(fieldsOf(fieldsOf(file)[key])).length
  return [
    ...tooMany(['parts'], countOf('parts'), MAX_PARTS, 'parts', LEAVE_OUT),
    ...tooMany(['requests'], countOf('requests'), MAX_REQUESTS, 'kinds of request', LEAVE_OUT),
  ]
}

const callDepthOf = (call: Step): number =>
  1 + ancestorsOf(call).filter(({ runner, action }) => runner !== call.runner && action === 'invoke').length

const requestErrors = ({ name, allSteps }: Request): readonly LabError[] => {
  const path = ['requests', name]
  // One step of the file can become several of the plan, which share its path.
  const written = new Set(allSteps.flatMap(step => (isGroup(step) || step.action === 'commit' ? [] : step.path.join())))
  const depth = Math.max(0, ...allSteps.filter(isCall).map(callDepthOf))
  return [
    ...tooMany(path, written.size, MAX_STEPS, `steps in "${name}"`, LEAVE_OUT),
    ...tooMany(path, depth, MAX_CALL_DEPTH, `calls within one another in "${name}"`, 'make the deepest app a provider'),
  ]
}

const loadErrors = ({ name, perS }: Request): readonly LabError[] =>
  errorIf(perS === 0, ['requests', name, 'perS'], 'this request is never sent; give it a load above 0.')

const intervalErrors = (part: Part): readonly LabError[] => {
  const check = (key: string, ms: number | null): readonly LabError[] =>
    errorIf(
      ms !== null && ms < MIN_INTERVAL_MS,
      ['parts', part.name, key],
      `${key} is too short to simulate; give at least ${MIN_INTERVAL_MS}.`,
    )
  if (part.kind === 'balancer') return check('checkMs', part.checkMs)
  return part.kind === 'queue' ? check('redeliverMs', part.redeliverMs) : []
}

export const limitErrorsOf = ({ design, parts, machines, places, requests }: DesignPlan): readonly LabError[] => [
  ...sizeErrorsOf(design),
  ...tooMany(['parts'], machines.size, MAX_MACHINES, 'machines', FEWER_MACHINES),
  ...tooMany(['parts'], places.length, MAX_PLACES, 'places', 'merge some'),
  ...requests.values().flatMap(requestErrors),
  ...errorIf(requests.size === 0, ['requests'], 'there is no request; add one.'),
  ...requests.values().flatMap(loadErrors),
  ...parts.values().flatMap(intervalErrors),
]
