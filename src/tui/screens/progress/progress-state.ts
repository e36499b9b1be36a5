import { type KnownIdea, knowledgeOf } from '../../../course/ideas/knowledge.ts'
import { allMissesOf, type Miss } from '../../../course/review/misses.ts'
import type { Mistake } from '../../../course/review/mistakes.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'

export type ProgressSource = Pick<ScreenContext, 'course' | 'progress' | 'schedule' | 'nowMs'>

export interface ProgressScreenState {
  /** The index of the idea under the cursor. */
  readonly cursor: number
  /** Set while stories, scores and practice take the place of the ideas. */
  readonly record: { readonly scrolledRows: number } | null
  /** Set while a mistake fills the screen. `index` counts in `missesOnOffer`. */
  readonly openMistake: { readonly index: number; readonly scrolledRows: number } | null
  /** Those whose texts have been loaded so far. Loading all of them can take seconds. */
  readonly mistakes: readonly Mistake[]
}

/** The cursor starts on a mistake, or else on an idea that waits to be earned. A course may have no ideas at all. */
export const initialProgressState = ({ course, progress }: ScreenContext): ProgressScreenState => {
  const { ideas, openMisses } = knowledgeOf(course, progress)
  const candidates = [
    ideas.findIndex(idea => idea.openMisses.includes(openMisses[0]!)),
    ...['met', 'unseen'].map(wanted => ideas.findIndex(({ state }) => state === wanted)),
  ]
  const record = ideas.length === 0 ? { scrolledRows: 0 } : null
  return { cursor: candidates.find(index => index >= 0) ?? 0, record, openMistake: null, mistakes: [] }
}

/** Undefined while the record is shown. */
export const litIdeaOf = (state: ProgressScreenState, { course, progress }: ScreenContext): KnownIdea | undefined =>
  state.record === null ? knowledgeOf(course, progress).ideas[state.cursor] : undefined

/** What enter opens: the open mistakes on an idea or, from the record, every mistake. */
export const missesOnOffer = (state: ProgressScreenState, context: ScreenContext): readonly Miss[] =>
  litIdeaOf(state, context)?.openMisses ?? allMissesOf(context.course, context.progress)

/** Undefined unless a mistake fills the screen. `mistake` has its texts, once they are loaded. */
export const openMistakeOf = (state: ProgressScreenState, context: ScreenContext) => {
  const miss = state.openMistake && missesOnOffer(state, context)[state.openMistake.index]
  if (!miss) return undefined
  const loaded = state.mistakes.find(({ id, at }) => id === miss.id && at === miss.attempt.at)
  return { miss, mistake: loaded && { ...loaded, status: miss.status, isRightOnRetry: miss.isRightOnRetry } }
}

/** The mistake that the screen is waiting for, if any. */
export const missToLoad = (state: ProgressScreenState, context: ScreenContext): Miss | undefined => {
  const open = openMistakeOf(state, context)
  return open?.mistake === undefined ? open?.miss : undefined
}
