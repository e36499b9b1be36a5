import { sum } from '../kernel/sum.ts'

/** A point in a run. Several events can share a time, so it also counts the events that have happened. */
export interface Moment {
  readonly us: number
  readonly count: number
}

/** An event that the learner can see. */
export interface Beat extends Moment {
  /** The kind of sentence that the event adds to the story, by which repeats are recognised. */
  readonly sentence: string | null
  /** When the message that arrives with this event was sent. Without a message, the time of the event. */
  readonly sentUs: number
}

export interface Pacing {
  /** Whether the picture draws messages, which then need time to travel. */
  readonly followsMessages: boolean
  /** Set if clients keep sending requests. Time then passes evenly, at this pace or faster. */
  readonly steadyUsPerMs?: number
  /** The learner has already seen this many events of the run. */
  readonly seenCount?: number
  readonly maxMs?: number
}

/** A moment, and the playing time at which it is on the screen. */
export interface Keyframe extends Moment {
  readonly ms: number
  /** Whether the run only waits on the way to this keyframe. */
  readonly skips: boolean
}

/** Keyframes in playing order. Between two of them, simulated time passes evenly. */
export type Schedule = readonly [Keyframe, ...Keyframe[]]

const SENTENCE_MS = 550
const REPEAT_FACTOR = 0.6
/** However many repeats there are, together they take as long as this many more, so that they do not flash by. */
const REPEATS_SHARE = 2
/** For each of the last two sentences. The margin above 0.8 s and below 1 s allows for a frame. */
const CLOSING_SENTENCE_MS = 880
/** A passage in which nothing may be moving. */
const MAX_STILL_MS = 900
const MAX_MOVING_PASSAGE_MS = 1800
const FLIGHT_MS = 400
const LONG_EXCHANGE = 50
const WAIT_MS = 300
const MAX_SEEN_MS = 900
const MAX_STEADY_MS = 2500
const DEFAULT_MAX_MS = 5500

/** The way from one beat to the next. */
interface Stretch {
  readonly to: Moment
  readonly ms: number
  readonly skips: boolean
}

/** The stretches from one sentence to the next. */
interface Passage {
  readonly sentence: string | null
  readonly from: Moment
  readonly stretches: Stretch[]
}

export const isBefore = (a: Moment, b: Moment): boolean => a.count < b.count || (a.count === b.count && a.us < b.us)

const stretchesOf = (beats: readonly Beat[], from: Moment, pacing: Pacing): readonly Stretch[] => {
  const lengthUs = (beats.at(-1)?.us ?? from.us) - from.us
  const steadyUsPerMs = pacing.steadyUsPerMs && Math.max(pacing.steadyUsPerMs, lengthUs / MAX_STEADY_MS)
  const stretches: Stretch[] = []
  let earliestSentUs = Number.POSITIVE_INFINITY
  for (let index = beats.length - 1; index >= 0; index--) {
    const to = beats[index]!
    const startUs = (beats[index - 1] ?? from).us
    const us = to.us - startUs
    earliestSentUs = Math.min(earliestSentUs, to.sentUs)
    if (steadyUsPerMs) {
      const ms = us / steadyUsPerMs
      stretches.push({ to, ms: Math.min(ms, WAIT_MS), skips: ms > WAIT_MS })
    } else if (us > 0 && earliestSentUs <= startUs) {
      const shareOfFlight = us / (to.us - earliestSentUs)
      stretches.push({ to, ms: FLIGHT_MS * shareOfFlight, skips: false })
    } else {
      const isLong = us > lengthUs / 20
      stretches.push({ to, ms: isLong ? WAIT_MS : 0, skips: isLong })
    }
  }
  return stretches.reverse()
}

const passagesOf = (beats: readonly Beat[], from: Moment, pacing: Pacing): readonly Passage[] => {
  const passages: Passage[] = [{ sentence: null, from, stretches: [] }]
  for (const [index, stretch] of stretchesOf(beats, from, pacing).entries()) {
    const beat = beats[index]!
    passages.at(-1)?.stretches.push(stretch)
    if (beat.sentence !== null && index < beats.length - 1)
      passages.push({ sentence: beat.sentence, from: beat, stretches: [] })
  }
  return passages
}

const decayAfter = (repeats: number): number => Math.exp(repeats * Math.log(REPEAT_FACTOR))

/** The weight of the `nth` of `total` repeats, counting from 0. */
const repeatFactor = (nth: number, total: number): number =>
  Math.max(decayAfter(nth), Math.min(decayAfter(3), REPEATS_SHARE / total))

/** A long exchange of messages starts slowly, like repeated sentences. */
const withEasing = (passage: Passage): Passage => ({
  ...passage,
  stretches: passage.stretches.map((stretch, index, { length }) =>
    length > LONG_EXCHANGE ? { ...stretch, ms: stretch.ms * repeatFactor(index, length) } : stretch,
  ),
})

const travelMsOf = ({ stretches }: Passage): number => sum(stretches.map(({ ms }) => ms))

/** How long each passage lasts: its sentence has to be read, and its messages have to arrive. */
const durationsOf = (passages: readonly Passage[], pacing: Pacing): readonly number[] => {
  const { followsMessages, steadyUsPerMs, seenCount = 0, maxMs = DEFAULT_MAX_MS } = pacing
  const occurrences = new Map<string | null, number>()
  const totals = new Map<string | null, number>()
  for (const { sentence } of passages) totals.set(sentence, (totals.get(sentence) ?? 0) + 1)
  const planned = passages.map((passage, index) => {
    const repeats = occurrences.get(passage.sentence) ?? 0
    occurrences.set(passage.sentence, repeats + 1)
    const isClosing = passage.sentence !== null && index >= passages.length - 2
    const factor = isClosing ? 1 : repeatFactor(repeats, totals.get(passage.sentence)!)
    const readingMs = isClosing ? CLOSING_SENTENCE_MS : passage.sentence === null ? 0 : SENTENCE_MS * factor
    const isMoving = followsMessages && passage.stretches.every(({ skips }) => !skips)
    const travelMs = steadyUsPerMs
      ? travelMsOf(passage)
      : Math.min(travelMsOf(passage) * factor, isMoving ? MAX_MOVING_PASSAGE_MS : MAX_STILL_MS)
    const part = isClosing ? 'closing' : passage.from.count < seenCount ? 'seen' : 'new'
    return { part, ms: Math.max(readingMs, travelMs) }
  })
  const totalMs = (wanted: string): number => sum(planned.flatMap(({ part, ms }) => (part === wanted ? ms : [])))
  const seenMs = Math.min(totalMs('seen'), MAX_SEEN_MS)
  const newMs = Math.min(totalMs('new'), Math.max(MAX_STILL_MS, maxMs - seenMs - totalMs('closing')))
  const scales: Record<string, number> = { closing: 1, seen: seenMs / totalMs('seen'), new: newMs / totalMs('new') }
  return planned.map(({ part, ms }) => ms && ms * scales[part]!)
}

/**
 * Decides when each moment between `from` and `to` is on the screen. Waiting is skipped, repeats get faster, and the
 * last two sentences get the most time.
 */
export const scheduleOf = (allBeats: readonly Beat[], from: Moment, to: Moment, pacing: Pacing): Schedule => {
  const beats = allBeats.filter(beat => beat.count > from.count && beat.count <= to.count)
  if (isBefore(beats.at(-1) ?? from, to)) beats.push({ ...to, sentence: null, sentUs: to.us })
  const passages = passagesOf(beats, from, pacing).map(passage =>
    pacing.steadyUsPerMs ? passage : withEasing(passage),
  )
  const durations = durationsOf(passages, pacing)
  const keyframes: [Keyframe, ...Keyframe[]] = [{ us: from.us, count: from.count, ms: 0, skips: false }]
  let ms = 0
  for (const [index, passage] of passages.entries()) {
    const [durationMs, travelMs] = [durations[index]!, travelMsOf(passage)]
    // Messages in flight fill the time for reading in slow motion. Otherwise the picture holds until it has been read.
    const isInFlight = travelMs > 0 && !pacing.steadyUsPerMs && passage.stretches.every(({ skips }) => !skips)
    const scale = travelMs && (isInFlight ? durationMs / travelMs : Math.min(1, durationMs / travelMs))
    ms += Math.max(0, durationMs - travelMs * scale)
    keyframes.push({ us: passage.from.us, count: passage.from.count, ms, skips: false })
    for (const { to: next, skips, ms: stretchMs } of passage.stretches) {
      ms += stretchMs * scale
      keyframes.push({ us: next.us, count: next.count, ms, skips })
    }
  }
  return keyframes
}

export const lastKeyframeOf = (schedule: Schedule): Keyframe => schedule.at(-1)!

/**
 * What is on the screen after playing for `ms`. Between two keyframes, `count` is that of the earlier one: the events
 * that nobody sees follow from the time.
 */
export const frameAt = (schedule: Schedule, ms: number): Keyframe => {
  const index = schedule.findLastIndex(keyframe => keyframe.ms <= ms)
  const [before = schedule[0], after] = [schedule[index], schedule[index + 1]]
  if (after === undefined) return before
  const us = before.us + Math.floor(((after.us - before.us) * (ms - before.ms)) / (after.ms - before.ms))
  return { us, count: before.count, ms, skips: after.skips }
}
