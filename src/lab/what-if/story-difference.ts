import type { StoryLine } from '../story/story.ts'
import { newLinesOf } from './new-lines.ts'
import { linesAfterSetup, type Replay } from './replay.ts'

export interface ComparedLine {
  /** A line that is `gone` comes from the unchanged run, and has its time and its index there. */
  readonly line: StoryLine
  readonly status: 'same' | 'new' | 'gone'
  /** The first consequence of the change, at which the screen points if it has no reason to give. */
  readonly isFirstDifference: boolean
  /** A summary of the story must not drop it. */
  readonly isEssential: boolean
}

/** In the order of time, without the set-up. `played` is the part of the changed run that the stage has shown so far. */
export const compareStories = (
  before: Replay,
  after: Replay,
  played: { readonly story: readonly StoryLine[]; readonly nowUs: number } = after.view,
): readonly ComparedLine[] => {
  const lines = linesAfterSetup(played.story, after.baseline)
  const fresh = newLinesOf(lines, before, after)
  const first = lines.find(line => fresh.has(line) && line.kind !== 'action')
  return lines.map(line => ({
    line,
    status: fresh.has(line) ? 'new' : 'same',
    isFirstDifference: line === first,
    isEssential: line === first || (fresh.has(line) && line.kind === 'finding'),
  }))
}
