// What a run records about its machines and links, beside the spans of its requests.
import type { NodeStatus, TraceCause } from '#/engine/kernel/trace.ts'
import type { Machine } from '../reading/parts.ts'
import type { DesignPlan } from '../reading/plan.ts'
import { type RequestTrace, type SpanNote, type Stamp, stampOf } from './spans.ts'

export interface StatusChange extends Stamp {
  readonly machine: Machine
  readonly status: NodeStatus
  readonly hasLostDisk: boolean
  /** If the machine crashed in the instant in which it took a job, the request of that job. */
  readonly job: RequestTrace | null
}

export type Link = readonly [from: Machine, to: Machine]

/** Links that were cut together. Each has a direction. */
export interface LinkCut extends Stamp {
  readonly links: readonly Link[]
  readonly isOneWay: boolean
  healed: Stamp | null
}

/** A message between the machines of one database. */
export interface PeerMessage {
  readonly atUs: number
  readonly from: Machine
  readonly to: Machine
}

const hasLink = (links: readonly Link[], [from, to]: Link): boolean => links.some(([a, b]) => a === from && b === to)

const areSameLinks = (some: readonly Link[], others: readonly Link[]): boolean =>
  some.every(link => hasLink(others, link)) && others.every(link => hasLink(some, link))

export type TraceAct = Extract<TraceCause, { type: 'act' }>

const linksIn = ({ machines }: DesignPlan, act: TraceAct): readonly Link[] =>
  act.links.flatMap((ends): readonly Link[] => {
    const [from, to] = ends.map(id => machines.get(id))
    return from && to ? [[from, to]] : []
  })

export const cutOf = (plan: DesignPlan, event: Stamp, act: TraceAct): LinkCut => {
  const links = linksIn(plan, act)
  const isOneWay = !links.some(([from, to]) => hasLink(links, [to, from]))
  return { ...stampOf(event), links, isOneWay, healed: null }
}

export const cutsHealedBy = (plan: DesignPlan, cuts: readonly LinkCut[], act: TraceAct): readonly LinkCut[] =>
  cuts.filter(({ links }) => areSameLinks(links, linksIn(plan, act)))

/** A primary that restarts announces its old epoch again, even if it has been deposed. That is not a takeover. */
export const isNewTakeover = (earlier: readonly SpanNote[], { machine, data: { epoch } }: SpanNote): boolean => {
  const latestEpoch = earlier.findLast(note => note.machine.part === machine.part)?.data.epoch
  return typeof epoch !== 'number' || typeof latestEpoch !== 'number' || epoch > latestEpoch
}
