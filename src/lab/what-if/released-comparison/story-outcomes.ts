import { groupBy } from '../../../kernel/group-by.ts'
import { formatUsAsSeconds } from '../../../kernel/time.ts'
import { formatInUnit } from '../../../kernel/units.ts'
import { eventsOfLine, lineOfEvents } from '../../story/story-lines.ts'
import { type Replay, storyOf } from '../replay.ts'
import type { Outcome } from './outcome.ts'

const MAX_OTHER_EVENTS = 2
const MIN_TIME_RATIO = 1.1

interface StoryEvent {
  /** What happened, who did it, and the values that its line shows. */
  readonly key: string
  /** The same for events that differ only in their figures. */
  readonly family: string
  readonly label: string
  readonly atUs: number
  /** Such as `at 1.20 s`. */
  readonly time: string
  readonly isBelated: boolean
  /** Those that `label` leaves out, because they differ between the runs. */
  readonly figures?: string
}

/** Also a timestamp such as `[4,2,0]`, but not the digit of a name such as `n1`. */
const FIGURES = /(?<![\p{L}\d])(\[\d[^\]]*\]|\(\d[^)]*\)|\$?\d+(\.\d+)?( ?m?s\b)?)/gu

const withoutFigures = (text: string): string => text.replace(FIGURES, '…')

const eventsOf = (replay: Replay): readonly StoryEvent[] =>
  storyOf(replay)
    // Copies can look alike without the finding that they agree, so its absence proves nothing.
    .filter(({ kind, good }) => kind !== 'action' && !good)
    .flatMap(eventsOfLine)
    .flatMap(event => {
      const { line, key, details, times } = event
      const [start, end] = [line, line.end ?? line].map(({ atUs }) => formatUsAsSeconds(atUs))
      return Array<StoryEvent>(times).fill({
        key: JSON.stringify([key, ...details.values()]),
        family: JSON.stringify([key, ...[...details.values()].map(withoutFigures)]),
        label: lineOfEvents([{ ...event, times: 1 }]).text,
        atUs: line.atUs,
        isBelated: line.isBelated ?? false,
        time: line.isBelated ? 'once' : `${start === end ? 'at' : 'by'} ${end} s`,
      })
    })

/** If "silent for 2 s" becomes "silent for 1 s", the alarm still rings, so it must not count as `never`. */
const withSharedKeys = (eventsByRun: readonly (readonly StoryEvent[])[]): readonly (readonly StoryEvent[])[] => {
  const familiesByRun = eventsByRun.map(events => groupBy(events, ({ family }) => family))
  const hasOtherFigures = (family: string): boolean => {
    const sets = familiesByRun.map(families => new Set(families.get(family)?.map(({ key }) => key)))
    const exceeds = (a: Set<string>, b: Set<string>): boolean => [...a].some(key => !b.has(key))
    return sets.some(a => sets.some(b => exceeds(a, b) && exceeds(b, a)))
  }
  const varying = new Set(familiesByRun.flatMap(families => [...families.keys()]).filter(hasOtherFigures))
  return eventsByRun.map(events =>
    events.map(event => {
      const { family, label } = event
      return varying.has(family)
        ? { ...event, key: family, label: withoutFigures(label), figures: label.match(FIGURES)?.join(', ') ?? '' }
        : event
    }),
  )
}

/** For a story without requests: its last event, and the latest of those whose time or count differs. */
export const storyOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const ownEventsByRun = replays.map(replay => {
    const dueAnyway = replay.sequel ? eventsOf(replay.sequel).slice(eventsOf(replays[0]!).length) : []
    return eventsOf(replay).filter(({ key, atUs }) => !dueAnyway.some(due => due.key === key && due.atUs === atUs))
  })
  const eventsByRun = withSharedKeys(ownEventsByRun)
  const groupsByRun = eventsByRun.map(events => groupBy(events, ({ key }) => key))
  // What recurs in the unchanged story would otherwise differ merely because a changed run goes on for longer.
  const recurs = (key: string): boolean => (groupsByRun[0]!.get(key)?.length ?? 0) > 2
  const endUs = replays[0]!.view.nowUs
  const occurrencesOf = (key: string, run: number): readonly StoryEvent[] =>
    (groupsByRun[run]!.get(key) ?? []).filter(({ atUs }, index) => !recurs(key) || index === 0 || atUs <= endUs)
  const outcomeOf = (kind: Outcome['kind'], key: string): Outcome => ({
    kind,
    label: `"${eventsByRun.flat().find(event => event.key === key)!.label}"`,
    results: replays.map(({ end, view }, run) => {
      const events = occurrencesOf(key, run)
      const awaitsRepair = view.faulty && groupsByRun.some(groups => groups.get(key)?.[0].isBelated)
      if (end === 'huge' || (awaitsRepair && events.length === 0)) return null
      const isCounted = groupsByRun.some(groups => (groups.get(key)?.length ?? 0) > 1)
      const count = ['never', isCounted ? 'once' : events[0]?.time, 'twice'][events.length] ?? `${events.length} times`
      const figures = events.at(-1)?.figures
      const isAtSameTime = groupsByRun.every(groups => groups.get(key)?.[0].time === count)
      if (figures && !isCounted) return { text: isAtSameTime ? figures : `${figures}, ${count}` }
      const hasSameCount = replays.every((_, other) => occurrencesOf(key, other).length === events.length)
      if (figures && hasSameCount) return { text: `${count}, the last with ${figures}` }
      const hasPeriod = recurs(key) ? events.length > 1 : events.length > 2 && view.nowUs > endUs
      const periodUs = recurs(key) ? endUs : view.nowUs
      return { text: hasPeriod ? `${count} in ${formatInUnit(periodUs / 1000, 'ms')}` : count }
    }),
  })
  const last = eventsByRun[0]!.at(-1)?.key
  const hasMoved = (key: string): boolean => {
    const timesUs = replays.map((_, run) => occurrencesOf(key, run)[0]!.atUs - replays[0]!.baseline.setupEndUs)
    return Math.max(...timesUs) > MIN_TIME_RATIO * Math.min(...timesUs)
  }
  const differs = (key: string): boolean => {
    const [count, other] = new Set(replays.map((_, run) => occurrencesOf(key, run).length))
    return other !== undefined || (count === 1 && hasMoved(key)) || Boolean(occurrencesOf(key, 0)[0]?.figures)
  }
  const others = [...new Set(eventsByRun.flat().map(({ key }) => key))].filter(key => key !== last && differs(key))
  return [
    ...(last === undefined ? [] : [outcomeOf('person', last)]),
    ...others.slice(-MAX_OTHER_EVENTS).map(key => outcomeOf('detail', key)),
  ]
}
