import type { LabDefinition } from '../../lab/definition/lab-schema.ts'
import type { QuizItem } from '../quiz/quiz-item.ts'
import type { FrontMatter } from './front-matter.ts'
import type { Page } from './page.ts'

/** A parsed and checked lesson. It must be plain JSON, because the build stores it in that form. */
export interface Lesson extends FrontMatter {
  readonly track: string
  /** In reading order: the pages that everybody reads, then the optional pages. */
  readonly pages: readonly Page[]
  readonly lab: LabDefinition
  /** The lab of the lesson's puzzle, from `puzzle.yaml`. */
  readonly puzzle?: LabDefinition
  readonly quiz: readonly QuizItem[]
  /**
   * Whether this copy skips some non-optional pages. Reading it does not mark the lesson as finished, and the learner's
   * place in it is saved separately.
   */
  readonly isShortened?: boolean
  /** Whether the displayed page numbers ignore the pages that a route or workshop skips. `Page.number` is unchanged. */
  readonly isRenumbered?: boolean
  /** Set if this copy holds a route's selection of the lesson's pages: that route's id. */
  readonly route?: string
}

/** The name of the lab of a lesson's puzzle, on the command line and in run codes. `lesson` is the lesson's id. */
export const puzzleLabId = (lesson: string): string => `${lesson}/puzzle`

/** Finds a page by its id or its `Page.number`, which an author may set to differ from the page's position. */
export const findPage = ({ pages }: Lesson, name: number | string): Page | undefined =>
  pages.find(({ number }) => number === Number(name)) ?? pages.find(({ id }) => id === name)

/** Lists pages for an error message: `1 (one-room-left), 2 (the-cut)`. */
export const formatPageChoices = (pages: readonly Page[]): string =>
  pages.map(({ number, id }) => `${number} (${id})`).join(', ')
