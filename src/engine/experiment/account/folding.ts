// Folding shortens an account. Each step replaces several entries by one that stands for them all.

import type { Cause, FailedRequest } from '#/engine/faults/reasons/causes.ts'
import type { Flight } from '#/engine/faults/reasons/traffic.ts'
import { groupBy } from '#/engine/kernel/group-by.ts'
import type { NodeId } from '#/engine/kernel/ids.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { NOTE_TEXTS, TAKEOVER_NOTES } from '#/engine/kernel/trace-texts.ts'
import { hasWorkload } from '#/engine/lab/definition/has-workload.ts'
import type { Lab } from '#/engine/lab/definition/lab.ts'
import type { RunView } from '#/engine/lab/run/run-view.ts'
import type { StoryLine } from '#/engine/lab/story/story.ts'
import { eventsOfLine, repeatKeyOf, sumUpRepeats } from '#/engine/lab/story/story-lines.ts'
import { isAboutCrowd } from '../moments.ts'
import type { EffectFact } from './effects/effect.ts'
import { type AccountFact, eventAt } from './fact.ts'

/** Why the requests of a line failed. All `causes` have the same `keyOfCause`. */
export interface SharedCause {
  readonly causes: readonly [Cause, ...Cause[]]
  readonly isOfCrowd: boolean
  readonly share: 'all' | 'most' | 'some' | 'one' | 'other' | 'others'
}

interface Told {
  readonly kind: 'line'
  readonly line: StoryLine
  readonly reasons?: readonly SharedCause[]
}

/** An effect is told as a remark on the line before it, unless it `standsAlone`. */
export type Entry = { readonly times?: number; readonly standsAlone?: boolean } & (
  | Told
  | Exclude<AccountFact, { readonly kind: 'failed' | 'deposed' }>
  | { readonly kind: 'elections'; readonly candidates: readonly string[]; readonly count: number }
  | { readonly kind: 'lead regained'; readonly leader: string; readonly by?: NodeId; readonly takeovers: number }
  | { readonly kind: 'and so on' }
)

const lineOf = (entry: Entry | undefined): StoryLine | undefined => (entry?.kind === 'line' ? entry.line : undefined)

/** The names of the machines that act in the entry's line. */
const actorsOf = (entry: Entry): readonly string[] => lineOf(entry)?.entry?.values.node ?? []

const isOfCrowd = (entry: Entry | undefined, lab: Lab): entry is Told =>
  entry?.kind === 'line' && isAboutCrowd(entry.line, lab)

const isNamed = (entry: Entry, ...names: readonly string[]): boolean => names.includes(lineOf(entry)?.entry?.name ?? '')

const isTakeover = (entry: Entry): boolean => isNamed(entry, ...TAKEOVER_NOTES)

const countOf = (entries: readonly Entry[]): number =>
  sum(entries.flatMap(entry => eventsOfLine(lineOf(entry)!)).map(({ times }) => times))

/** For each entry, how many up to and including it pass the test. */
const runningCountOf = (entries: readonly Entry[], test: (entry: Entry, at: number) => boolean): readonly number[] => {
  let count = 0
  return entries.map((entry, at) => (test(entry, at) ? ++count : count))
}

/** Splits `entries` into the longest runs in which `isPart` holds of all or of none. */
const runsOf = (entries: readonly Entry[], isPart: (entry: Entry) => boolean): readonly (readonly Entry[])[] => {
  const runs = runningCountOf(entries, (entry, at) => at > 0 && isPart(entry) !== isPart(entries[at - 1]!))
  return [...groupBy(entries.keys(), at => runs[at]).values()].map(run => run.map(at => entries[at]!))
}

/** Tells in one entry that a leader stepped down and won again. Two lines would read as if it took over from itself. */
const foldRegainedLeads = (entries: readonly Entry[], facts: readonly AccountFact[]): readonly Entry[] =>
  runsOf(entries, entry => isTakeover(entry) || isNamed(entry, NOTE_TEXTS.stepsDown)).flatMap(run => {
    const [first, takeovers] = [run[0]!, run.filter(isTakeover)]
    if (!isNamed(first, NOTE_TEXTS.stepsDown)) return run
    const leads = (name: string): boolean => isTakeover(run.findLast(entry => actorsOf(entry).includes(name))!)
    const [leader, ...others] = [...new Set(run.flatMap(actorsOf))].filter(leads)
    if (leader !== `${actorsOf(first)}` || others.length > 0) return run
    const deposed = facts.find(({ kind, index }) => kind === 'deposed' && index === lineOf(first)!.index)
    const by = deposed?.kind === 'deposed' ? { by: deposed.by } : {}
    return { kind: 'lead regained', leader, takeovers: countOf(takeovers), ...by } as const
  })

const MAX_SINGLE_ELECTIONS = 3

/** Replaces a series of elections that nobody wins by their count. */
const foldElections = (entries: readonly Entry[]): readonly Entry[] =>
  runsOf(entries, entry => isTakeover(entry) || lineOf(entry)?.kind === 'action').flatMap(run => {
    const tries = run.filter(entry => isNamed(entry, NOTE_TEXTS.startsElection))
    const count = countOf(tries)
    if (count <= MAX_SINGLE_ELECTIONS || tries.length < 2) return run
    const candidates = [...new Set(tries.flatMap(actorsOf))].sort()
    return run.flatMap((entry): Entry | [] =>
      entry === tries.at(-1) ? { kind: 'elections', candidates, count } : tries.includes(entry) ? [] : entry,
    )
  })

const MIN_SERIES = 5

/** Keeps only the first and the last of a crowd's lines that differ in nothing but a number. */
const foldSeries = (entries: readonly Entry[], lab: Lab): readonly Entry[] => {
  const valuesOf = ({ line }: Told): readonly string[] => [...(eventsOfLine(line)[0]?.details.values() ?? [])]
  const series = groupBy(
    entries.filter(entry => isOfCrowd(entry, lab)),
    entry => `${entry.line.entry?.name} ${valuesOf(entry).filter(value => Number.isNaN(Number(value)))}`,
  )
  const middles = new Set<Entry>(
    [...series.values()].flatMap(alike => {
      const steps = [...groupBy(alike, entry => `${valuesOf(entry)}`).values()]
      return steps.length < MIN_SERIES ? [] : steps.slice(1, -1).flat()
    }),
  )
  const first = entries.find(entry => middles.has(entry))
  return entries.flatMap((entry): Entry | [] =>
    entry === first ? { kind: 'and so on' } : middles.has(entry) ? [] : entry,
  )
}

/** With at most this many lines about machines, a crowd's outcomes are counted separately before and after each. */
const MAX_TURNING_POINTS = 4

const isDeed = (line: StoryLine | undefined, lab: Lab): boolean => line?.kind === 'machine' && !isAboutCrowd(line, lab)

/** Groups the entries that repeat each other. A person's request or a fault is never grouped, so it keeps its place. */
const groupRepeats = (entries: readonly Entry[], lab: Lab): readonly (readonly Entry[])[] => {
  const deeds = entries.filter(entry => isDeed(lineOf(entry), lab))
  const lines = runningCountOf(entries, ({ kind }) => kind === 'line')
  // Nothing folds across a fault of the story, or it would seem to have happened before that fault.
  const faults = runningCountOf(entries, entry => lineOf(entry)?.kind === 'action')
  const turns = runningCountOf(entries, entry => deeds.length <= MAX_TURNING_POINTS && deeds.includes(entry))
  const keyAt = (at: number): unknown => {
    const entry = entries[at]!
    if (entry.kind !== 'line')
      return 'message' in entry ? `${lines[at]} ${entry.kind} ${entry.message.from} ${entry.message.to}` : entry
    const { line } = entry
    const phase = line.kind === 'completion' ? `${faults[at]} ${turns[at]}` : faults[at]
    const mayFold = isAboutCrowd(line, lab) || ['lost', 'machine', 'finding'].includes(line.kind)
    return mayFold ? `${phase} ${repeatKeyOf(line)}` : entry
  }
  return [...groupBy(entries.keys(), keyAt).values()].map(group => group.map(at => entries[at]!))
}

/** Whether the line tells what a machine does as a crowd's request arrives, such as a cache's miss. */
const reactsToCrowd = ({ index, end }: StoryLine, run: RunView): boolean => {
  const cause = eventAt(end?.index ?? index, run)?.cause
  return cause?.type === 'deliver' && hasWorkload(run.lab, cause.message.from)
}

/** Replaces each group of repeats by one entry with a count. What a machine does only twice is told twice. */
const foldRepeats = (entries: readonly Entry[], failures: readonly FailedRequest[], run: RunView): readonly Entry[] => {
  const { lab } = run
  const placed = groupRepeats(entries, lab).flatMap(repeats => {
    const first = repeats[0]!
    const at = (entry: Entry, place = entries.indexOf(first)) => ({ entry, place, isEarly: false })
    if (first.kind !== 'line') return at({ ...first, times: repeats.length })
    if (repeats.length === 1) return at(first)
    const all = repeats.map(entry => lineOf(entry)!)
    const requestIds = all.flatMap(line => line.requestIds ?? [])
    // The tries of a failed request are told before its failure, even if some of them come later.
    const areTries =
      new Set(requestIds).size === 1 && failures.some(({ requestId, cause }) => cause && requestId === requestIds[0])
    const isAboutState = isDeed(first.line, lab) && !areTries
    if (repeats.length === 2 && isAboutState) return repeats.map(entry => at(entry, entries.indexOf(entry)))
    const total: Entry = { kind: 'line', line: sumUpRepeats([first.line, ...all.slice(1)]) }
    if (isAboutState && reactsToCrowd(all.at(-1)!, run)) return at(total)
    // A total of findings, or of a machine's changes of state, is true only after the last, and so is told there.
    const before = entries.slice(0, entries.indexOf(first))
    if (isAboutState || (first.line.kind === 'finding' && !isOfCrowd(before.at(-1), lab)))
      return at(total, entries.indexOf(repeats.at(-1)!))
    if (first.line.kind !== 'invocation') return at(total)
    // A crowd's requests stand before their effects, even if the first of those belongs to an earlier request.
    const place = before.findLastIndex(entry => !isOfCrowd(entry, lab)) + 1
    return { entry: total, place, isEarly: true }
  })
  return placed.sort((a, b) => a.place - b.place || Number(b.isEarly) - Number(a.isEarly)).map(({ entry }) => entry)
}

/** Causes with the same key are told in one sentence. */
const keyOfCause = (cause: Cause): string => {
  // Suspicions are left out of the key, because they change from one moment to the next.
  if ('absences' in cause)
    return `${cause.absences.flatMap(({ node, state }) => (state === 'suspected' ? [] : `${node} ${state}`)).sort()}`
  if (cause.kind === 'dead' || cause.kind === 'crashed') return 'dead'
  if (cause.kind === 'cut' || (cause.kind === 'lost' && cause.message.loss?.reason === 'cut')) return 'cut'
  return 'message' in cause ? `${cause.kind} ${cause.message.to} ${cause.message.loss?.reason}` : cause.kind
}

/**
 * The cause that most of a line's failed requests share, and a second one if that accounts for all the others. A rarer
 * one would be mistaken for the cause of all.
 */
const reasonsOf = ({ kind, requestIds }: StoryLine, failures: readonly FailedRequest[]): readonly SharedCause[] => {
  const ids = new Set(kind === 'completion' ? requestIds : [])
  const examined = failures.flatMap(({ cause, standsFor, isOfCrowd }) => {
    const count = standsFor.filter(id => ids.has(id)).length
    return count > 0 ? { cause, count, isOfCrowd } : []
  })
  const total = sum(examined.map(({ count }) => count))
  const explained = examined.flatMap(({ cause, ...rest }) => (cause ? { cause, ...rest } : []))
  const [first, second] = [...groupBy(explained, ({ cause }) => keyOfCause(cause)).values()]
    // The first cause is the one that is told. An outage also covers the requests that were under way when it began.
    .map(alike => alike.sort((a, b) => Number('isOver' in b.cause) - Number('isOver' in a.cause)))
    .map(([{ cause, isOfCrowd }, ...others], at, all) => ({
      causes: [cause, ...others.map(one => one.cause)] as const,
      isOfCrowd,
      count: sum(all[at]!.map(({ count }) => count)),
    }))
    .sort((a, b) => b.count - a.count)
  if (!first) return []
  if (first.count === total) return [{ ...first, share: 'all' }]
  const isMost = 2 * first.count > total
  if (!second || first.count + second.count < total) return isMost ? [{ ...first, share: 'most' }] : []
  return [
    { ...first, share: isMost ? 'most' : total === 2 ? 'one' : 'some' },
    { ...second, share: second.count === 1 ? 'other' : 'others' },
  ]
}

const tellsLoss = (cause: Cause, { id, from, to }: Pick<Flight, 'id' | 'from' | 'to'>): boolean => {
  if ('absences' in cause) return cause.absences.some(({ node, state }) => node === to && state !== 'suspected')
  if (cause.kind === 'dead') return cause.nodes.includes(to)
  if (cause.kind === 'meanwhile' && cause.message.loss?.reason === 'receiver-down') return cause.message.to === to
  if (cause.kind === 'cut' || cause.kind === 'meanwhile') return cause.message.from === from && cause.message.to === to
  return cause.kind === 'lost' && cause.message.id === id && cause.message.loss?.reason === 'dropped'
}

/** Leaves out a lost message if the reason for a failure already tells of it. */
const foldLossesIntoReasons = (entries: readonly Entry[]): readonly Entry[] => {
  const causes = entries.flatMap(entry => (entry.kind === 'line' && entry.reasons?.flatMap(one => one.causes)) || [])
  const lossesOf = (entry: Entry) => {
    if (entry.kind === 'dropped') return [entry.message]
    return entry.kind === 'line' && entry.line.kind === 'lost' ? entry.line.arrows.map(({ message }) => message) : []
  }
  return entries.filter(entry => {
    const losses = lossesOf(entry)
    return losses.length === 0 || !losses.every(loss => causes.some(cause => tellsLoss(cause, loss)))
  })
}

const placeOf = (entry: Entry): number => lineOf(entry)?.index ?? ('index' in entry ? entry.index : 0)

/** What the story does anyway is said under the line that tells it, if it holds of all that the line tells. */
const withAnyway = (entry: Entry, effects: readonly EffectFact[]): readonly Entry[] => {
  const line = lineOf(entry)
  const all = effects.flatMap(fact => (fact.effect.kind === 'anyway' ? { ...fact, effect: fact.effect } : []))
  const ids = line?.kind === 'completion' ? (line.requestIds ?? []) : []
  const own = all.filter(({ effect: { subject } }) =>
    line?.kind === 'finding' ? subject === line.entry?.name : ids.some(id => id === subject),
  )
  const fact = own.find(({ effect }) => effect.isTouched) ?? own[0]
  if (!fact || own.length < ids.length) return [entry]
  const { usualFailure, ...common } = fact.effect
  const effect = own.every(one => one.effect.usualFailure === usualFailure) ? fact.effect : common
  return [entry, { ...fact, effect, index: placeOf(entry), times: ids.length }]
}

/** A story may be full of failures, and the reader soon knows that. */
const MAX_ACQUITTALS = 2

const withoutLaterAcquittals = (entries: readonly Entry[]): readonly Entry[] => {
  const later = entries.filter(entry => entry.kind === 'effect' && entry.effect.impact === 'none').slice(MAX_ACQUITTALS)
  return entries.filter(entry => !later.includes(entry))
}

/** Effects join the entries last, because one that stood between repeats would keep them from folding. */
const withEffects = (entries: readonly Entry[], effects: readonly EffectFact[]): readonly Entry[] =>
  effects
    .filter(({ effect }) => effect.kind !== 'anyway')
    .reduce(
      (all, fact) => {
        // These explain a machine's line or a request's, from which a finding would part them.
        const comesEarly =
          fact.effect.kind === 'survived' ||
          (fact.effect.kind === 'silence' && ['takeover', 'later takeover'].includes(fact.effect.result))
        const next = all.findIndex(
          entry => placeOf(entry) > fact.index - Number(comesEarly && lineOf(entry)?.kind === 'finding'),
        )
        const place = next < 0 ? all.length : next
        // Under a line that the learner's faults have no part in, a lack would read as that line's reason.
        const previous = all[place - 1]
        const standsAlone =
          fact.effect.kind === 'lacks' && previous?.kind === 'effect' && previous.effect.kind === 'anyway'
        return all.toSpliced(place, 0, { ...fact, standsAlone })
      },
      withoutLaterAcquittals(
        entries.flatMap((entry, at) => (entries[at + 1]?.kind === 'late report' ? entry : withAnyway(entry, effects))),
      ),
    )

/** `lines` and `facts` are those of one section. */
export const fold = (lines: readonly StoryLine[], facts: readonly AccountFact[], run: RunView): readonly Entry[] => {
  const failures = facts.filter(fact => fact.kind === 'failed')
  const entries: readonly Entry[] = [
    ...lines.map(line => ({ kind: 'line', line, index: line.index }) as const),
    ...facts.filter(fact => fact.kind !== 'failed' && fact.kind !== 'deposed' && fact.kind !== 'effect'),
  ].sort((a, b) => a.index - b.index)
  const folded = foldRepeats(foldSeries(foldElections(foldRegainedLeads(entries, facts)), run.lab), failures, run)
  const explained = folded.map(entry =>
    entry.kind === 'line' ? { ...entry, reasons: reasonsOf(entry.line, failures) } : entry,
  )
  return foldLossesIntoReasons(
    withEffects(
      explained,
      facts.filter(fact => fact.kind === 'effect'),
    ),
  )
}
