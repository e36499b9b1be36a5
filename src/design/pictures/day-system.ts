// The diagram at one moment of a day, with what is known of its faults and of the harm that they did.
import { formatDuration, msToUs } from '#/engine/kernel/time.ts'
import type { SystemPart, SystemPlace, SystemShape, SystemWire } from '#/engine/pictures/shapes/system.ts'
import type { Excerpt } from '../explaining/excerpt.ts'
import { placeNameOf } from '../explaining/names.ts'
import { periodOf } from '../faults/day-cues.ts'
import { SLOWDOWN } from '../faults/slow-acts.ts'
import { type DayFault, isAimed, isDerived, subjectsOf } from '../reading/demands.ts'
import type { Part } from '../reading/parts.ts'
import { partOf } from '../reading/plan.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import type { Span } from '../running/spans.ts'
import { ratesOf } from '../running/traffic.ts'
import { evidenceOf } from './evidence.ts'
import { runningSystemOf } from './running-system.ts'

const isActive = ({ plan, scenario }: DesignRun, fault: DayFault, atUs: number): boolean => {
  const [fromMs, toMs] = periodOf(plan, scenario.day, fault)
  return msToUs(fromMs) <= atUs && atUs < msToUs(toMs)
}

/** Both texts get one width, so that no box moves when one replaces the other. */
const switchableText = (usual: string, unusual: string, isUnusual: boolean): string =>
  (isUnusual ? unusual : usual).padEnd(Math.max(usual.length, unusual.length), '\u00a0')

const withSlowness = (run: DesignRun, box: SystemPart, atUs: number): SystemPart => {
  const { day } = run.scenario
  const fault = day.faults?.find(each => 'slow' in each && each.slow === box.id)
  if (fault === undefined || !('slow' in fault)) return box
  const part = partOf(run.plan, box.id)
  const isSlow = isActive(run, fault, atUs)
  const slowed = `takes ${formatDuration(fault.takesMs)}`
  const facts =
    part.kind === 'provider'
      ? [switchableText(box.facts?.[0] ?? '', slowed, isSlow)]
      : [...(box.facts ?? []), switchableText('', slowed, isSlow)]
  if (!isSlow || part.kind !== 'database' || part.capacity === null) return { ...box, facts }
  const slowdown = isDerived(day) ? SLOWDOWN : (fault.takesMs * part.capacity.perS) / 1000
  return { ...box, facts, load: slowdown * (box.load ?? 0) }
}

const withErrors = (run: DesignRun, box: SystemPart, atUs: number): SystemPart =>
  run.scenario.day.faults?.some(fault => 'error' in fault && fault.error === box.id && isActive(run, fault, atUs))
    ? { ...box, machines: box.machines.map(machine => ({ ...machine, state: 'failing' })) }
    : box

/** A burst comes on top of the clients' steady rate. */
const withBurst = ({ plan, scenario }: DesignRun, box: SystemPart): SystemPart => {
  const { burst } = scenario.day
  const isSender = burst && plan.requests.get(burst.request)?.clients.name === box.id
  return isSender ? { ...box, facts: [...(box.facts ?? []), `+${burst.count} at once`] } : box
}

export const struckPartsOf = ({ plan, scenario }: DesignRun): readonly Part[] =>
  (scenario.day.faults ?? []).flatMap(subjectsOf).flatMap(name => plan.parts.get(name) ?? [])

/** The parts that the diagram is about: those in trouble, or else those that the clients wait for. */
const focusOf = (run: DesignRun, blamed: Part | undefined): readonly Part[] => {
  const troubled = [...struckPartsOf(run), ...(blamed ? [blamed] : [])]
  return troubled.length > 0
    ? troubled
    : [...run.plan.steps.values()].flatMap(step => (step.isAwaited && step.action !== 'enqueue' ? step.target : []))
}

const withIsolation = (run: DesignRun, place: SystemPlace, atUs: number): SystemPlace => {
  const fault = run.scenario.day.faults?.find(each => 'isolate' in each && placeNameOf(each.isolate) === place.name)
  if (fault === undefined) return place
  const isCutOff = isActive(run, fault, atUs)
  return { ...place, note: switchableText(place.note ?? '', 'cut off', isCutOff), isCutOff }
}

/** What the diagram points out. */
interface Highlight {
  readonly excerpt: Excerpt
  /** From when on the blamed part is marked. */
  readonly blamedFromUs: number
  /** Whether to mark the wires over which the excerpt's calls have gone so far. */
  readonly showsPath: boolean
}

const withHighlight = (wire: SystemWire, atUs: number, { excerpt, blamedFromUs, showsPath }: Highlight): SystemWire => {
  const { run, cause, participants } = excerpt
  const evidence =
    wire.to === cause?.part.name ? evidenceOf(excerpt, partOf(run.plan, wire.from), cause.part, atUs) : undefined
  const hasUsedWire = ({ from, to, sent }: Span): boolean =>
    from.part.name === wire.from && to.part.name === wire.to && sent.atUs <= atUs
  return {
    ...wire,
    isOnPath: showsPath && participants.some(({ spans }) => spans.some(hasUsedWire)),
    label: evidence?.label,
    isEvidence: evidence !== undefined && evidence.count > 0 && atUs >= blamedFromUs,
  }
}

export const daySystemOf = (run: DesignRun, atUs: number, highlight: Highlight | undefined): SystemShape => {
  const { plan, scenario } = run
  const { parts, wires, places } = runningSystemOf(plan, run, atUs, ratesOf(plan, scenario.day))
  const blamed = highlight?.excerpt.cause?.part
  // A part that cannot be reached has done nothing wrong.
  const isBeyondCut = wires.some(({ to, trouble }) => to === blamed?.name && trouble === 'cut')
  const isMarked = highlight && atUs >= highlight.blamedFromUs && blamed?.kind !== 'clients' && !isBeyondCut
  return {
    parts: parts.map(box => ({
      ...withSlowness(run, withErrors(run, withBurst(run, box), atUs), atUs),
      ...(isAimed(scenario.day) && { load: undefined, waiting: undefined, facts: [] }),
      mark: isMarked && box.id === blamed?.name ? 'fault' : undefined,
    })),
    wires: highlight ? wires.map(wire => withHighlight(wire, atUs, highlight)) : wires,
    places: places?.map(place => withIsolation(run, place, atUs)),
    focus: focusOf(run, blamed).map(({ name }) => name),
    pathName: highlight?.excerpt.participants
      .map(({ customer, trace }) => `${customer}'s ${trace.request.name}`)
      .join(' and '),
  }
}
