// A design with every name looked up and every default filled in. All later stages work on this.

import type { NodeId } from '#/engine/kernel/ids.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { type App, type Clients, type Machine, ofKind, type Part, type PartWith, type Queue } from './parts.ts'
import type { Design } from './schema.ts'
import { isGroup, type Step, type StepAction, type StepWith, withAction } from './steps.ts'

export interface Request {
  readonly name: string
  readonly clients: Clients
  readonly entry: App
  readonly perS: number
  readonly steps: readonly Step[]
  /** All steps of its tree, each before those within it. */
  readonly allSteps: readonly Step[]
}

export interface Wire {
  readonly from: Part
  readonly to: Part
  /** `optional` and `fallback` only if all the steps that use the wire are. */
  readonly kind: 'call' | 'optional' | 'fallback' | 'job' | 'outbox'
}

export interface DesignPlan {
  readonly design: Design
  readonly parts: ReadonlyMap<string, Part>
  readonly machines: ReadonlyMap<NodeId, Machine>
  readonly requests: ReadonlyMap<string, Request>
  readonly steps: ReadonlyMap<string, Step>
  /** From each caller to what it calls. */
  readonly wires: readonly Wire[]
  readonly places: readonly string[]
}

type Parts = Pick<DesignPlan, 'parts'>

/** `name` must be in the plan. */
export const partOf = ({ parts }: Parts, name: string): Part => parts.get(name) as Part

/** `name` must be in the plan. */
export const requestOf = ({ requests }: DesignPlan, name: string): Request => requests.get(name) as Request

export const partsOfKind = <Kind extends Part['kind']>({ parts }: Parts, kind: Kind): readonly PartWith<Kind>[] =>
  ofKind(kind, parts.values())

export const consumersOf = (plan: Parts, { consumers }: Queue): readonly App[] =>
  consumers.map(name => partOf(plan, name) as App)

/** The database behind a cache, the app behind a balancer or clients, or else the part itself. */
export const behind = (plan: Parts, part: Part): Part => {
  if (part.kind === 'cache') return partOf(plan, part.of)
  return 'to' in part ? behind(plan, partOf(plan, part.to)) : part
}

/** The callers that wait for a step and may retry it: the calls around it and, unless it is in a job, the clients. */
export const layersAbove = (plan: DesignPlan, step: Step): readonly (Step | Clients)[] => {
  const { parent } = step
  if (parent === null) return [requestOf(plan, step.request).clients]
  if (isGroup(parent) || parent.otherwise.includes(step)) return layersAbove(plan, parent)
  return parent.action === 'enqueue' ? [] : [parent, ...layersAbove(plan, parent)]
}

/** The undos of a step: its own, and those within the undo of a call or a transaction around it. */
export const undosOf = ({ steps }: DesignPlan, step: Step): readonly Step[] =>
  [...steps.values()].filter(({ undoes }) => undoes?.step === step)

/** Leaves out undos, which have the action and the name of the step that they take back. */
export const stepsThat = <Action extends StepAction>(
  plan: DesignPlan,
  action: Action,
  name: string,
): readonly StepWith<Action>[] =>
  withAction(plan.steps.values(), action).filter(step => step.name === name && step.undoes === null)

/** The step whose id a message or a note carries, if it carries one. */
export const findStep = ({ steps }: DesignPlan, id: unknown): Step | undefined =>
  typeof id === 'string' ? steps.get(id) : undefined

export const isReadOnly = ({ allSteps }: Request): boolean => allSteps.every(step => step.action === 'read')

export const hasJobs = ({ allSteps }: Request): boolean => allSteps.some(step => step.action === 'enqueue')

/** How long a caller waits over all its attempts, without the pauses between them. */
export const patienceMsOf = ({ timeoutMs, retries }: Pick<Step, 'timeoutMs' | 'retries'>): number =>
  timeoutMs * (1 + retries)

export const priceOf = ({ parts }: Parts): number =>
  sum([...parts.values()].map(({ price, machines }) => price * machines.length))

/** How long a message takes because of the machines' places; 0 within a place. */
export const distanceMsOf = ({ design }: Pick<DesignPlan, 'design'>, from: Machine, to: Machine): number => {
  const { distances } = design
  if (distances === undefined) return 0
  return lookup(distances, `${from.place}|${to.place}`) ?? lookup(distances, `${to.place}|${from.place}`) ?? 0
}

export const longestDistanceMsOf = ({ design }: DesignPlan): number =>
  Math.max(0, ...Object.values(design.distances ?? {}))

export const machinesIn = ({ machines }: DesignPlan, partOrPlace: string): readonly Machine[] =>
  [...machines.values()].filter(({ part, place }) => part.name === partOrPlace || place === partOrPlace)
