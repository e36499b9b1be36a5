import { groupBy } from '../../../kernel/group-by.ts'
import { formatUsAsSeconds } from '../../../kernel/time.ts'
import { formatInUnit } from '../../../kernel/units.ts'
import { singleSentencesOf } from '../../story/story-lines.ts'
import type { Outcome } from '../outcome.ts'
import { type Replay, storyOf } from '../replay.ts'

const MAX_OTHER_EVENTS = 2
const MIN_TIME_RATIO = 1.1

interface StoryEvent {
  readonly sentence: string
  readonly atUs: number
  /** Such as `at 1.20 s`. */
  readonly time: string
  readonly isBelated: boolean
  /** Those that `sentence` leaves out, because they differ between the runs. */
  readonly figures?: string
}

const eventsOf = (replay: Replay): readonly StoryEvent[] =>
  storyOf(replay)
    // Copies can look alike without the finding that they agree, so its absence proves nothing.
    .filter(({ kind, good }) => kind !== 'action' && !good)
    .flatMap(line => {
      const [start, end] = [line, line.end ?? line].map(({ atUs }) => formatUsAsSeconds(atUs))
      return singleSentencesOf(line).map(sentence => ({
        sentence,
        atUs: line.atUs,
        isBelated: line.isBelated ?? false,
        time: line.isBelated ? 'once' : `${start === end ? 'at' : 'by'} ${end} s`,
      }))
    })

/** Also a timestamp such as `[4,2,0]`, but not the digit of a name such as `n1`. */
const FIGURES = /(?<![\p{L}\d])(\[\d[^\]]*\]|\(\d[^)]*\)|\$?\d+(\.\d+)?( ?m?s\b)?)/gu

const wordsOf = (sentence: string): string => sentence.replace(FIGURES, '…')

/** If "silent for 2 s" becomes "silent for 1 s", the alarm still rings, so it must not count as `never`. */
const withSharedSentences = (eventsByRun: readonly (readonly StoryEvent[])[]): readonly (readonly StoryEvent[])[] => {
  const wordingsByRun = eventsByRun.map(events => groupBy(events, ({ sentence }) => wordsOf(sentence)))
  const hasOtherFigures = (words: string): boolean => {
    const sets = wordingsByRun.map(wordings => new Set(wordings.get(words)?.map(({ sentence }) => sentence)))
    const exceeds = (a: Set<string>, b: Set<string>): boolean => [...a].some(sentence => !b.has(sentence))
    return sets.some(a => sets.some(b => exceeds(a, b) && exceeds(b, a)))
  }
  const varying = new Set([...new Set(wordingsByRun.flatMap(wordings => [...wordings.keys()]))].filter(hasOtherFigures))
  return eventsByRun.map(events =>
    events.map(event => {
      const words = wordsOf(event.sentence)
      return varying.has(words)
        ? { ...event, sentence: words, figures: event.sentence.match(FIGURES)?.join(', ') ?? '' }
        : event
    }),
  )
}

/** For a story without requests: its last event, and the latest of those whose time or count differs. */
export const storyOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const ownEventsByRun = replays.map(replay => {
    const dueAnyway = replay.sequel ? eventsOf(replay.sequel).slice(eventsOf(replays[0]!).length) : []
    return eventsOf(replay).filter(
      ({ sentence, atUs }) => !dueAnyway.some(due => due.sentence === sentence && due.atUs === atUs),
    )
  })
  const eventsByRun = withSharedSentences(ownEventsByRun)
  const groupsByRun = eventsByRun.map(events => groupBy(events, ({ sentence }) => sentence))
  // What recurs in the unchanged story would otherwise differ merely because a changed run goes on for longer.
  const recurs = (sentence: string): boolean => (groupsByRun[0]!.get(sentence)?.length ?? 0) > 2
  const endUs = replays[0]!.view.nowUs
  const occurrencesOf = (sentence: string, run: number): readonly StoryEvent[] =>
    (groupsByRun[run]!.get(sentence) ?? []).filter(
      ({ atUs }, index) => !recurs(sentence) || index === 0 || atUs <= endUs,
    )
  const outcomeOf = (kind: Outcome['kind'], sentence: string): Outcome => ({
    kind,
    label: `"${sentence}"`,
    results: replays.map(({ end, view }, run) => {
      const events = occurrencesOf(sentence, run)
      const awaitsRepair = view.faulty && groupsByRun.some(groups => groups.get(sentence)?.[0].isBelated)
      if (end === 'huge' || (awaitsRepair && events.length === 0)) return null
      const isCounted = groupsByRun.some(groups => (groups.get(sentence)?.length ?? 0) > 1)
      const count = ['never', isCounted ? 'once' : events[0]?.time, 'twice'][events.length] ?? `${events.length} times`
      const figures = events.at(-1)?.figures
      const isAtSameTime = groupsByRun.every(groups => groups.get(sentence)?.[0].time === count)
      if (figures && !isCounted) return { text: isAtSameTime ? figures : `${figures}, ${count}` }
      const hasSameCount = replays.every((_, other) => occurrencesOf(sentence, other).length === events.length)
      if (figures && hasSameCount) return { text: `${count}, the last with ${figures}` }
      const hasPeriod = recurs(sentence) ? events.length > 1 : events.length > 2 && view.nowUs > endUs
      const periodUs = recurs(sentence) ? endUs : view.nowUs
      return { text: hasPeriod ? `${count} in ${formatInUnit(periodUs / 1000, 'ms')}` : count }
    }),
  })
  const last = eventsByRun[0]!.at(-1)?.sentence
  const hasMoved = (sentence: string): boolean => {
    const timesUs = replays.map((_, run) => occurrencesOf(sentence, run)[0]!.atUs - replays[0]!.baseline.setupEndUs)
    return Math.max(...timesUs) > MIN_TIME_RATIO * Math.min(...timesUs)
  }
  const differs = (sentence: string): boolean => {
    const [count, other] = new Set(replays.map((_, run) => occurrencesOf(sentence, run).length))
    return other !== undefined || (count === 1 && hasMoved(sentence)) || Boolean(occurrencesOf(sentence, 0)[0]?.figures)
  }
  const others = [...new Set(eventsByRun.flat().map(({ sentence }) => sentence))].filter(
    sentence => sentence !== last && differs(sentence),
  )
  return [
    ...(last === undefined ? [] : [outcomeOf('person', last)]),
    ...others.slice(-MAX_OTHER_EVENTS).map(sentence => outcomeOf('detail', sentence)),
  ]
}
