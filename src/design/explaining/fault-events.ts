// The faults that matter to an excerpt. Its story and its sequence diagram both show exactly these.
import { msToUs } from '#/engine/kernel/time.ts'
import { periodOf } from '../faults/day-cues.ts'
import type { Machine, Part } from '../reading/parts.ts'
import { partOf } from '../reading/plan.ts'
import type { Link, LinkCut, StatusChange } from '../running/machine-events.ts'
import { isPoisonCrash, lackedMajority, primaryAt, wasOutAt } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { type SpanNote, type Stamp, stampOf } from '../running/spans.ts'
import { type Excerpt, firstUsOf } from './excerpt.ts'
import { isLostWrite } from './mechanisms.ts'

/** The machines of a database that are still up, when they are too few for a majority. */
export interface Minority {
  readonly part: Part
  readonly left: number
}

type MachineFault =
  | { readonly kind: 'crash' | 'freeze'; readonly machine: Machine; readonly minority: Minority | null }
  | { readonly kind: 'poison-crash' | 'thaw' | 'restart' | 'replacement'; readonly machine: Machine }
  /** All servers of a place crash at once. `crashes` has those of the excerpt's machines. */
  | { readonly kind: 'place-down'; readonly place: string; readonly crashes: readonly StatusChange[] }
  /** Follows a `place-down`. */
  | { readonly kind: 'majority-lost'; readonly minority: Minority }
  /** In a split brain, the former primary is still at work. */
  | { readonly kind: 'takeover'; readonly machine: Machine; readonly isSplitBrain: boolean }

export type LinkFault = { readonly links: readonly Link[] } & LinkFaultKind

type LinkFaultKind =
  /** In one direction only, and for less time than a replica needs to suspect its primary. */
  | { readonly kind: 'replicas-cut-off'; readonly primary: Machine; readonly replicas: readonly Machine[] }
  /** From the other machines of its database. */
  | { readonly kind: 'machine-cut-off'; readonly machine: Machine }
  | { readonly kind: 'parts-cut' | 'parts-healed'; readonly from: Part; readonly to: Part }
  | { readonly kind: 'partition'; readonly place: string; readonly others: readonly string[] }
  | { readonly kind: 'partition-healed' }

type SpeedFault =
  | { readonly kind: 'slowdown' | 'lag'; readonly part: Part; readonly takesMs: number }
  | { readonly kind: 'slowdown-over' | 'lag-over'; readonly part: Part }

export type FaultEvent = Stamp & (MachineFault | LinkFault | SpeedFault)

const minorityAfter = (run: DesignRun, { machine: { part }, atUs }: StatusChange): Minority | null =>
  lackedMajority(run, part, { fromUs: atUs, toUs: atUs })
    ? { part, left: part.machines.filter(machine => !wasOutAt(run, machine, atUs)).length }
    : null

const faultOfChange = (run: DesignRun, change: StatusChange): MachineFault => {
  const { machine, status, hasLostDisk, index } = change
  if (isPoisonCrash(run, change)) return { kind: 'poison-crash', machine }
  if (status === 'down') return { kind: 'crash', machine, minority: minorityAfter(run, change) }
  if (status === 'paused') return { kind: 'freeze', machine, minority: minorityAfter(run, change) }
  const before = run.statusChanges.findLast(other => other.machine === machine && other.index < index)
  if (before?.status === 'paused') return { kind: 'thaw', machine }
  return { kind: hasLostDisk ? 'replacement' : 'restart', machine }
}

/** The crashes of all the servers in a place, if this change is one of them; otherwise null. */
const placeOutageAround = ({ plan, statusChanges }: DesignRun, change: StatusChange) => {
  const { place } = change.machine
  if (change.status !== 'down' || place === undefined) return null
  const servers = [...plan.machines.values()].filter(each => each.place === place && each.part.kind !== 'clients')
  const crashes = statusChanges.filter(
    ({ status, atUs, machine }) => status === 'down' && atUs === change.atUs && servers.includes(machine),
  )
  const areAllDown = servers.every(server => crashes.some(({ machine }) => machine === server))
  return servers.length > 1 && areAllDown ? { place, crashes } : null
}

const changeMatters = (excerpt: Excerpt, untilUs: number, { machine, status, index, atUs }: StatusChange): boolean => {
  const { run, cause, machines } = excerpt
  const isBlamed = machine.part === cause?.part
  const isStore = machine.part.kind === 'database' || machine.part.kind === 'queue'
  const mayLoseWrite = isBlamed && isStore && isLostWrite(cause.mechanism)
  if (!machines.has(machine) || (atUs > untilUs && !mayLoseWrite)) return false
  const firstUs = firstUsOf(excerpt)
  const later = run.statusChanges.filter(other => other.machine === machine && other.index > index)
  const endUs = status === 'up' ? atUs : (later[0]?.atUs ?? Infinity)
  // The blamed part may still suffer from its latest outage, even if that was over before the first request.
  const isLatest = !later.some(other => other.status !== 'up' && other.atUs < firstUs)
  return endUs >= firstUs || (isBlamed && isLatest)
}

const statusEventsOf = (excerpt: Excerpt, untilUs: number): readonly FaultEvent[] => {
  const { run, machines } = excerpt
  const changes = run.statusChanges.filter(change => changeMatters(excerpt, untilUs, change))
  return changes.flatMap(change => {
    const stamp = stampOf(change)
    const outage = placeOutageAround(run, change)
    if (outage === null) return { ...stamp, ...faultOfChange(run, change) }
    // The outage is one event at its first crash. A database loses its majority at the last crash among its machines.
    const events: FaultEvent[] = []
    const together = outage.crashes.filter(crash => changes.includes(crash))
    const crashes = outage.crashes.filter(({ machine }) => machines.has(machine))
    if (change === together[0]) events.push({ ...stamp, kind: 'place-down', place: outage.place, crashes })
    const isLastOfPart = change === together.findLast(({ machine }) => machine.part === change.machine.part)
    const minority = isLastOfPart && minorityAfter(run, change)
    if (minority) events.push({ ...stamp, kind: 'majority-lost', minority })
    return events
  })
}

/** What a cut separates. Its healing is an event only if it separates whole parts or places. */
const eventsOfCut = (cut: LinkCut): readonly FaultEvent[] => {
  const { links, isOneWay, healed } = cut
  const [from, to] = links[0] as Link
  const ends = new Set(links.flat())
  const event = (stamp: Stamp) => ({ ...stampOf(stamp), links })
  if (ends.isSubsetOf(new Set(from.part.machines)))
    return isOneWay
      ? [{ ...event(cut), kind: 'replicas-cut-off', primary: from, replicas: links.map(([, replica]) => replica) }]
      : [{ ...event(cut), kind: 'machine-cut-off', machine: from }]
  if (ends.symmetricDifference(new Set([...from.part.machines, ...to.part.machines])).size === 0) {
    const parts = { from: from.part, to: to.part }
    const start: FaultEvent = { ...event(cut), kind: 'parts-cut', ...parts }
    return healed ? [start, { ...event(healed), kind: 'parts-healed', ...parts }] : [start]
  }
  const [place, ...others] = new Set([...ends].map(end => end.place))
  if (place === undefined || !others.every(other => other !== undefined)) return []
  const start: FaultEvent = { ...event(cut), kind: 'partition', place, others }
  return healed ? [start, { ...event(healed), kind: 'partition-healed' }] : [start]
}

/** A run does not record when a part becomes slow, so these events come from the day's faults. */
const speedEventsOf = (excerpt: Excerpt): readonly FaultEvent[] => {
  const { run, cause, machines } = excerpt
  return (run.scenario.day.faults ?? []).flatMap((fault): readonly FaultEvent[] => {
    if (!('slow' in fault || 'lag' in fault)) return []
    const [kind, name] = 'slow' in fault ? (['slowdown', fault.slow] as const) : (['lag', fault.lag] as const)
    const part = partOf(run.plan, name)
    const [fromMs, toMs] = periodOf(run.plan, run.scenario.day, fault)
    const wasMet = firstUsOf(excerpt) <= msToUs(toMs) && part.machines.some(machine => machines.has(machine))
    if (!wasMet && part !== cause?.part) return []
    return [
      { atUs: msToUs(fromMs), index: 0, kind, part, takesMs: fault.takesMs },
      { atUs: msToUs(toMs), index: 0, kind: `${kind}-over`, part },
    ]
  })
}

const isSplitBrain = ({ run, cause }: Excerpt, { machine: { part }, atUs, index }: SpanNote): boolean =>
  cause?.mechanism === 'split-brain' &&
  cause.part === part &&
  run.cuts.some(cut => cut.index < index && index < (cut.healed?.index ?? Infinity)) &&
  !wasOutAt(run, primaryAt(run, part, atUs - 1), atUs)

const takeoverEventsOf = (excerpt: Excerpt, untilUs: number): readonly FaultEvent[] => {
  const { run, cause, machines } = excerpt
  // The election at the start of a run is not a failover.
  const firstCut = run.cuts.find(({ atUs }) => atUs <= untilUs)
  const firstFaultIndex = Math.min(run.statusChanges[0]?.index ?? Infinity, firstCut?.index ?? Infinity)
  const mayLoseWrite = cause !== null && isLostWrite(cause.mechanism)
  return run.takeovers.flatMap((takeover): FaultEvent | [] => {
    const { machine, index, atUs } = takeover
    if (!machines.has(machine) || index <= firstFaultIndex || (atUs > untilUs && !mayLoseWrite)) return []
    // A primary that restarts before anybody has taken over carries on as it was.
    const previous = run.takeovers.findLast(other => other.machine.part === machine.part && other.index < index)
    if (previous?.machine === machine) return []
    return { atUs, index, kind: 'takeover', machine, isSplitBrain: isSplitBrain(excerpt, takeover) }
  })
}

/** Events after `untilUs` are included only if they can have lost the write that the story is about. */
export const faultEventsOf = (excerpt: Excerpt, untilUs: number): readonly FaultEvent[] => {
  const cuts = excerpt.run.cuts.filter(({ links }) => links.flat().some(machine => excerpt.machines.has(machine)))
  return [
    ...statusEventsOf(excerpt, untilUs),
    ...[...cuts.flatMap(eventsOfCut), ...speedEventsOf(excerpt)].filter(({ atUs }) => atUs <= untilUs),
    ...takeoverEventsOf(excerpt, untilUs),
  ]
}
