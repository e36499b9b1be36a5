import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import type { QuizItem } from '../quiz/quiz-item.ts'
import type { FrontMatter } from './front-matter.ts'
import type { Page } from './page.ts'

/** A lesson, parsed and checked; plain JSON, as the build compiles it. */
export interface Lesson extends FrontMatter {
  readonly track: string
  /** In reading order: the pages that everybody reads, then the optional pages. */
  readonly pages: readonly Page[]
  readonly lab: LabDefinition
  /** The lab of the lesson's puzzle, from `puzzle.yaml`. */
  readonly puzzle?: LabDefinition
  readonly quiz: readonly QuizItem[]
  /**
   * Whether this is a copy of the lesson that skips some non-optional pages. Reading it never finishes the lesson, and
   * the learner's place in it is saved separately.
   */
  readonly isShortened?: boolean
  /**
   * Whether pages marked `skipped` are left out of the page numbers that the learner sees, so that these have no gaps.
   * `Page.number` does not change.
   */
  readonly isRenumbered?: boolean
  /** Set if this is a copy of the lesson made for a route: that route's id. */
  readonly route?: string
}

/** The name of the lab of a lesson's puzzle, on the command line and in run codes. `lesson` is the lesson's id. */
export const puzzleLabId = (lesson: string): string => `${lesson}/puzzle`

/**
 * The page that a workshop file or `--page` names, by its `Page.number` (which need not be its position) or by its id.
 */
export const findPage = ({ pages }: Lesson, name: number | string): Page | undefined =>
  pages.find(({ number }) => number === Number(name)) ?? pages.find(({ id }) => id === name)

/** Lists pages for an error message: `1 (one-room-left), 2 (the-cut)`. */
export const formatPageChoices = (pages: readonly Page[]): string =>
  pages.map(({ number, id }) => `${number} (${id})`).join(', ')
