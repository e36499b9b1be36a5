import { groupBy } from '../../kernel/group-by.ts'
import { formatUsAsSeconds } from '../../kernel/time.ts'
import { formatInUnit } from '../../kernel/units.ts'
import { singleSentencesOf } from '../story/story-lines.ts'
import type { Outcome } from './outcome.ts'
import { type Replay, storyOf } from './replay.ts'

const MAX_OTHER_EVENTS = 2
const MIN_TIME_RATIO = 1.1

interface StoryEvent {
  readonly sentence: string
  readonly atUs: number
  readonly time: string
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
        time: `${start === end ? 'at' : 'by'} ${end} s`,
      }))
    })

/** For a story without requests: its last event, and the latest of those whose time or count differs. */
export const storyOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const eventsByRun = replays.map(replay => {
    const dueAnyway = replay.sequel ? eventsOf(replay.sequel).slice(eventsOf(replays[0]!).length) : []
    return eventsOf(replay).filter(
      ({ sentence, atUs }) => !dueAnyway.some(due => due.sentence === sentence && due.atUs === atUs),
    )
  })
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
    results: replays.map(({ end }, run) => {
      const events = occurrencesOf(sentence, run)
      if (end === 'huge') return null
      const isCounted = groupsByRun.some(groups => (groups.get(sentence)?.length ?? 0) > 1)
      const count = ['never', isCounted ? 'once' : events[0]?.time, 'twice'][events.length] ?? `${events.length} times`
      return { text: events.length > 1 && recurs(sentence) ? `${count} in ${formatInUnit(endUs / 1000, 'ms')}` : count }
    }),
  })
  const last = eventsByRun[0]!.at(-1)?.sentence
  const hasMoved = (sentence: string): boolean => {
    const timesUs = replays.map((_, run) => occurrencesOf(sentence, run)[0]!.atUs - replays[0]!.baseline.setupEndUs)
    return Math.max(...timesUs) > MIN_TIME_RATIO * Math.min(...timesUs)
  }
  const differs = (sentence: string): boolean => {
    const [count, other] = new Set(replays.map((_, run) => occurrencesOf(sentence, run).length))
    return other !== undefined || (count === 1 && hasMoved(sentence))
  }
  const others = [...new Set(eventsByRun.flat().map(({ sentence }) => sentence))].filter(
    sentence => sentence !== last && differs(sentence),
  )
  return [
    ...(last === undefined ? [] : [outcomeOf('person', last)]),
    ...others.slice(-MAX_OTHER_EVENTS).map(sentence => outcomeOf('detail', sentence)),
  ]
}
