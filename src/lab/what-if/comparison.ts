import type { StoryLine } from '../story/story.ts'
import { areDifferent, type Outcome, type Result } from './outcome.ts'
import { outcomesOf } from './outcomes.ts'
import { remarksOn } from './remarks.ts'
import { type Replay, storyOf } from './replay.ts'

export interface ComparedOutcome extends Pick<Outcome, 'kind' | 'label'> {
  readonly before: Result
  readonly after: Result
  readonly differs: boolean
}

export interface Comparison {
  /** The question and the people, and any detail that differs. */
  readonly outcomes: readonly ComparedOutcome[]
  /** Sentences on a run that was cut off or that begins differently, and on steps that no longer happen. */
  readonly remarks: readonly string[]
}

/** A page's measure often restates another outcome, such as how long Alice waits. */
const isNoRepeat = (
  { kind, before, after }: ComparedOutcome,
  index: number,
  all: readonly ComparedOutcome[],
): boolean =>
  kind !== 'detail' ||
  ['yes', 'no'].includes(after.text) ||
  all.findIndex(other => other.before.text === before.text && other.after.text === after.text) === index

const UNJUDGED_GOAL = "The goal's check does not fit this run, so it gives no verdict."

export const compareReplays = (before: Replay, after: Replay): Comparison => {
  const all = outcomesOf([before, after])
  const isGoalUnjudged =
    before.baseline.question?.kind === 'goal' &&
    all.some(({ kind, results: [first, second] }) => kind === 'question' && first && !second)
  const outcomes = all
    .flatMap(({ kind, label, results: [first, second] }) => {
      const differs = areDifferent(first, second)
      return first && second && (differs || kind !== 'detail')
        ? { kind, label, before: first, after: second, differs }
        : []
    })
    .filter(isNoRepeat)
  return { outcomes, remarks: [...remarksOn(before, after), ...(isGoalUnjudged ? [UNJUDGED_GOAL] : [])] }
}

/** A change may cut a series of repeats short, which alters the line's count but tells nothing new. */
const isBeginningOf = (line: StoryLine, old: StoryLine): boolean =>
  line.kind === old.kind && line.atUs === old.atUs && line.end !== undefined && line.end.atUs < (old.end?.atUs ?? 0)

const wordsOf = ({ text }: StoryLine): string => text.replace(/\b\d+/g, '')

/** The lines whose sentence the story without the change lacks, or has less often. */
export const newLinesOf = (lines: readonly StoryLine[], before: Replay): ReadonlySet<StoryLine> => {
  const [unmatched, newLines] = [new Set(storyOf(before)), new Set(lines)]
  const pairUp = (matches: (line: StoryLine, old: StoryLine) => boolean): readonly StoryLine[] =>
    [...newLines].filter(line => {
      const old = [...unmatched].find(candidate => matches(line, candidate))
      return old !== undefined && unmatched.delete(old) && newLines.delete(line)
    })
  pairUp((line, old) => line.text === old.text && line.atUs === old.atUs)
  pairUp(isBeginningOf)
  // The same loss may be told in other words.
  pairUp((line, old) => line.kind === 'lost' && old.kind === 'lost' && line.atUs === old.atUs)
  // An event with other figures is news, and its old sentence must not excuse a second event at another time.
  const withOtherFigures = pairUp((line, old) => line.atUs === old.atUs && wordsOf(line) === wordsOf(old))
  pairUp((line, old) => line.text === old.text)
  return new Set([...newLines, ...withOtherFigures])
}
