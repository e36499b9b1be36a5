import { groupBy } from '../../kernel/group-by.ts'
import { formatScheduledCommand } from '../language/script-text.ts'
import type { StoryLine } from '../story/story.ts'
import { singleSentencesOf } from '../story/story-lines.ts'
import { type Replay, storyOf } from './replay.ts'
import { hasNoRequests } from './requests.ts'
import { type Step, stepsOf } from './steps.ts'

const wordsOf = ({ text }: StoryLine): string => text.replace(/\b\d+/g, '')

const overlap = (a: StoryLine, b: StoryLine): boolean => a.atUs <= (b.end ?? b).atUs && b.atUs <= (a.end ?? a).atUs

const hasNoNewLink = (line: StoryLine, old: StoryLine): boolean =>
  line.arrows.every(({ from, to }) => old.arrows.some(arrow => arrow.from === from && arrow.to === to))

/** For each moment with commands, those that the learner has added. The others may be told in new words. */
const addedStepsByMoment = (after: Replay, before: Replay): ReadonlyMap<Step['atUs'], readonly Step[]> => {
  const known = new Set(stepsOf(before.view).map(({ command }) => formatScheduledCommand(command)))
  const isAdded = ({ command }: Step): boolean => !known.has(formatScheduledCommand(command))
  return new Map(
    [...groupBy(stepsOf(after.view), ({ atUs }) => atUs)].map(([atUs, all]) => [atUs, all.filter(isAdded)]),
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
  const endUs = Math.max(before.view.nowUs, after.view.nowUs)
  const unmatched = new Set(storyOf(after.sequel ?? before).filter(({ atUs }) => atUs <= endUs))
  const open = new Set(lines)
  const pairUp = (matches: (line: StoryLine, old: StoryLine) => boolean): readonly StoryLine[] =>
    [...open].filter(line => {
      const old = [...unmatched].find(candidate => line.atUs === candidate.atUs && matches(line, candidate))
      return old !== undefined && unmatched.delete(old) && open.delete(line)
    })
  pairUp((line, old) => line.text === old.text)
  // The same loss may be told in other words.
  pairUp((line, old) => line.kind === 'lost' && old.kind === 'lost' && hasNoNewLink(line, old))
  // An event with other figures is news, and its old sentence must not excuse a second event at another time.
  const withOtherFigures = pairUp((line, old) => !line.end && !old.end && wordsOf(line) === wordsOf(old))
  const addedSteps = addedStepsByMoment(after, before)
  const retold = retoldLinesOf([...open], [...unmatched])
  const oldSentences = groupBy(storyOf(before).flatMap(singleSentencesOf), sentence => sentence)
  const recurs = (sentence: string): boolean => (oldSentences.get(sentence)?.length ?? 0) > 2
  const isNew = (line: StoryLine): boolean => {
    const added = addedSteps.get(line.atUs)
    if (line.kind === 'action' && added !== undefined) return added.length > 0
    // A request that the learner has moved is news, although its sentence is not.
    const isRequest = line.kind === 'invocation' || (line.kind === 'machine' && hasNoRequests(before))
    const isMoved = isRequest && !line.end && added?.some(({ command }) => command.do.verb === 'request')
    // Machines that go on as before have more lines merely because this run is longer.
    const goesOn = line.kind === 'machine' && line.atUs > before.view.nowUs && singleSentencesOf(line).every(recurs)
    if (goesOn) return false
    return isMoved || !retold.has(line)
  }
  return new Set([...[...open].filter(isNew), ...withOtherFigures])
}
