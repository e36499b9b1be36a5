// What a run shows about its machines.
import type { Machine, MachineGroup, Part } from '../reading/parts.ts'
import { hasNoPrimary, replicationOf, takeoverNeedsMajority } from '../reading/parts.ts'
import { findStep } from '../reading/plan.ts'
import type { Step } from '../reading/steps.ts'
import type { StatusChange } from './machine-events.ts'
import type { DesignRecording } from './recorder.ts'
import type { DesignRun } from './run-scenario.ts'
import type { RequestTrace, Span } from './spans.ts'

export interface Period {
  readonly fromUs: number
  readonly toUs: number
}

/** The latest crash or freeze of a machine that overlaps the period. */
export const outageOf = (
  run: DesignRecording,
  machine: Machine,
  { fromUs, toUs }: Period,
): StatusChange | undefined => {
  if (run.statusChanges.length === 0) return undefined
  const changes = run.statusChanges.filter(change => change.machine === machine)
  return changes.findLast(
    ({ status, atUs }, index) => status !== 'up' && atUs <= toUs && (changes[index + 1]?.atUs ?? Infinity) >= fromUs,
  )
}

export const wasOut = (run: DesignRecording, machine: Machine, period: Period): boolean =>
  outageOf(run, machine, period) !== undefined

export const wasOutAt = (run: DesignRecording, machine: Machine, atUs: number): boolean =>
  wasOut(run, machine, { fromUs: atUs, toUs: atUs })

/** Whether a machine crashed on taking a job of this request. A poison job does that, but so can an aimed fault. */
export const hasCrashedConsumer = (run: DesignRecording, trace: RequestTrace): boolean =>
  run.statusChanges.some(({ job }) => job === trace)

/** One crash may be a coincidence, so a job counts as poison only after its second. */
export const isPoisonJob = (run: DesignRecording, trace: RequestTrace): boolean =>
  run.statusChanges.filter(({ job }) => job === trace).length > 1

export const isPoisonCrash = (run: DesignRecording, { job }: StatusChange): boolean =>
  job !== null && isPoisonJob(run, job)

/** Whether a database that needs a majority had too few machines for one at any time in a period. */
export const lackedMajority = (run: DesignRecording, part: Part, { fromUs, toUs }: Period): boolean => {
  const needsOne = replicationOf(part) === 'majority' || replicationOf(part) === 'leaderless'
  if (!needsOne && !takeoverNeedsMajority(part)) return false
  const changesUs = run.statusChanges.map(({ atUs }) => atUs).filter(atUs => atUs > fromUs && atUs <= toUs)
  const countOutAt = (atUs: number): number => part.machines.filter(machine => wasOutAt(run, machine, atUs)).length
  // If only a takeover needs a majority, its lack matters only while the primary is out.
  const isNeededAt = (atUs: number): boolean => needsOne || wasOutAt(run, primaryAt(run, part, atUs), atUs)
  return [fromUs, ...changesUs].some(atUs => isNeededAt(atUs) && 2 * countOutAt(atUs) >= part.machines.length)
}

/** The machine that had last become a database's primary by then, even if it is down. */
export const primaryAt = ({ takeovers }: DesignRecording, part: Part, atUs: number): Machine =>
  takeovers.findLast(note => note.machine.part === part && note.atUs <= atUs)?.machine ?? part.machines[0]

/** The machines whose data counts at the end of a run: the latest primary, or all if the part has no primary. */
export const authoritativeMachines = (run: DesignRun, part: Part): readonly Machine[] => {
  if (part.machines.length === 1 || hasNoPrimary(part)) return part.machines
  const termOf = ({ id }: Machine): number => run.view(id).authority?.term ?? -1
  const highest = Math.max(...part.machines.map(termOf))
  return part.machines.filter(machine => termOf(machine) === highest)
}

/** In the order in which they were sent. */
export const tracesOf = ({ traces }: DesignRecording, request: string): readonly RequestTrace[] =>
  [...traces.values()].filter(trace => trace.request.name === request)

export const spansToPart = ({ spansTo }: DesignRecording, { machines }: MachineGroup): readonly Span[] =>
  machines.flatMap(machine => spansTo.get(machine) ?? [])

/** The steps that a request's notes with these texts are about. */
export const notedSteps = (
  { plan }: DesignRun,
  { notes }: RequestTrace,
  ...texts: readonly string[]
): readonly Step[] => notes.flatMap(({ text, data }) => (texts.includes(text) ? (findStep(plan, data.step) ?? []) : []))
