import { partOf, requestOf } from '#/design/reading/plan.ts'
import { type DesignRecording, Recorder } from '#/design/running/recorder.ts'
import type { Span } from '#/design/running/spans.ts'
import { nodeId } from '#/engine/kernel/ids.ts'
import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import { isReplicaFar } from './hard-incident.ts'
import { backgroundClientsOf, type HardSimulation } from './simulation.ts'
import { CUSTOMERS, nodeOf, ticketShopPlanOf } from './ticket-shop.ts'

/** The recorder ends only one of the two calls when a balancer or a cache gives up on one that it has passed on. */
const closeIfGivenUp = (span: Span): void => {
  const { from, parent, returned } = span
  if (parent === null || (from.part.kind !== 'balancer' && from.part.kind !== 'cache')) return
  if (parent.answer && parent.answer.sent.index < (returned?.index ?? Infinity)) span.timedOut ??= parent.answer.sent
  parent.finished ??= span.timedOut
}

/** The spans of the run so far, from which its logs, metrics and traces are built. */
export const recordingOf = memoizeWeakly(({ incident, events }: HardSimulation): DesignRecording => {
  const plan = ticketShopPlanOf(incident, isReplicaFar(incident))
  // Scripts and exports are no part of the design, but their reads count in the metrics.
  const phone = partOf(plan, CUSTOMERS).machines[0]
  const scripts = [...backgroundClientsOf(incident).keys()].map(nodeId).map(id => [id, { ...phone, id }] as const)
  // The key of a page is its concert, and a reminder leaves a job as an order does.
  const recorder = new Recorder({ ...plan, machines: new Map([...plan.machines, ...scripts]) }, ({ kind }) =>
    requestOf(plan, kind === 'read' ? 'page' : 'order'),
  )
  for (const event of events) recorder.observe(event)
  for (const spans of recorder.spansTo.values()) spans.forEach(closeIfGivenUp)
  return recorder
})

/** `machine` is named as monitoring names it. */
export const spansToMachine = (simulation: HardSimulation, machine: string): readonly Span[] =>
  [...recordingOf(simulation).spansTo].find(([{ id }]) => id === nodeOf(machine))?.[1] ?? []

/** Whether a caller lived until `toUs`. One that has crashed meanwhile reports nothing of its call. */
export const hasCallerLived = (simulation: HardSimulation, { from, sent }: Span, toUs: number): boolean =>
  !recordingOf(simulation).statusChanges.some(
    ({ machine, status, atUs }) => machine === from && status === 'down' && atUs >= sent.atUs && atUs <= toUs,
  )
