import { groupBy } from '../../kernel/group-by.ts'
import { formatCommand } from '../language/command-text.ts'
import type { StoryLine } from '../story/story.ts'
import { singleSentencesOf } from '../story/story-lines.ts'
import { type Replay, storyOf } from './replay.ts'
import { stepsOf } from './steps.ts'

/** A change may cut a series of repeats short, which alters the line's count but tells nothing new. */
const isBeginningOf = (line: StoryLine, old: StoryLine): boolean =>
  line.kind === old.kind && line.atUs === old.atUs && line.end !== undefined && line.end.atUs < (old.end?.atUs ?? 0)

const wordsOf = ({ text }: StoryLine): string => text.replace(/\b\d+/g, '')

const overlap = (a: StoryLine, b: StoryLine): boolean => a.atUs <= (b.end ?? b).atUs && b.atUs <= (a.end ?? a).atUs

/** The moments at which `after` carries out only commands that `before` has then too, perhaps in other words. */
const momentsOfOldStepsIn = (after: Replay, before: Replay): ReadonlySet<number | null | undefined> => {
  const [steps = [], oldSteps = []] = [after, before].map(({ view }) =>
    stepsOf(view).map(({ atUs, command }) => ({ atUs, key: `${atUs} ${formatCommand(command.do)}` })),
  )
  const known = new Set(oldSteps.map(({ key }) => key))
  return new Set(
    [...groupBy(steps, ({ atUs }) => atUs)].flatMap(([atUs, some]) =>
      some.every(({ key }) => known.has(key)) ? [atUs] : [],
    ),
  )
}

/** Those of `lines` that only tell events of `oldLines`, however the two stories have grouped their events. */
const retoldLinesOf = (lines: readonly StoryLine[], oldLines: readonly StoryLine[]): ReadonlySet<StoryLine> => {
  const spare = new Map<string, readonly StoryLine[]>()
  for (const old of oldLines)
    for (const sentence of singleSentencesOf(old)) spare.set(sentence, [...(spare.get(sentence) ?? []), old])
  const retold = new Set<StoryLine>()
  for (const isCandidate of [overlap, (): boolean => true])
    for (const line of lines.filter(one => !retold.has(one))) {
      const rests = [...groupBy(singleSentencesOf(line), sentence => sentence)].map(([sentence, { length }]) => {
        const all = spare.get(sentence) ?? []
        const taken = new Set(all.flatMap((old, index) => (isCandidate(line, old) ? index : [])).slice(0, length))
        return { sentence, isCovered: taken.size === length, rest: all.filter((_, index) => !taken.has(index)) }
      })
      if (!rests.every(({ isCovered }) => isCovered)) continue
      for (const { sentence, rest } of rests) spare.set(sentence, rest)
      retold.add(line)
    }
  return retold
}

/** The lines that tell of something that the story without the change lacks, or has less often. */
export const newLinesOf = (lines: readonly StoryLine[], before: Replay, after: Replay): ReadonlySet<StoryLine> => {
  const [unmatched, open] = [new Set(storyOf(before)), new Set(lines)]
  const pairUp = (matches: (line: StoryLine, old: StoryLine) => boolean): readonly StoryLine[] =>
    [...open].filter(line => {
      const old = [...unmatched].find(candidate => line.atUs === candidate.atUs && matches(line, candidate))
      return old !== undefined && unmatched.delete(old) && open.delete(line)
    })
  pairUp((line, old) => line.text === old.text)
  pairUp(isBeginningOf)
  // The same loss may be told in other words.
  pairUp((line, old) => line.kind === 'lost' && old.kind === 'lost')
  // An event with other figures is news, and its old sentence must not excuse a second event at another time.
  const withOtherFigures = pairUp((line, old) => !line.end && !old.end && wordsOf(line) === wordsOf(old))
  const oldMoments = momentsOfOldStepsIn(after, before)
  const retold = retoldLinesOf([...open], [...unmatched])
  const isOld = (line: StoryLine): boolean => retold.has(line) || (line.kind === 'action' && oldMoments.has(line.atUs))
  return new Set([...[...open].filter(line => !isOld(line)), ...withOtherFigures])
}
