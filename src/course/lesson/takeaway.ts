import type { Page } from './page.ts'

/**
 * Whether this is the lesson's summary page (its "takeaway"), recognised by the title "To remember" or by the id
 * `to-remember`.
 */
export const isTakeaway = ({ id, title }: Page): boolean => id === 'to-remember' || title === 'To remember'

/** Whether the page says `show: nothing` itself, rather than inheriting an empty stage. */
const showsNothing = ({ views, showSettingLine }: Page): boolean => views.length === 0 && showSettingLine !== undefined

/**
 * Whether the page's prose also takes up the stage's space. The page must not use the run: it has no task, offers no
 * keys, and neither starts a run nor jumps in one. In addition, it must either ask for an empty stage, or be the
 * summary page and contain code or a table.
 */
export const takesWholeWidth = (page: Page): boolean =>
  page.task.kind === 'read' &&
  page.keys.length === 0 &&
  page.start === null &&
  page.at === null &&
  (showsNothing(page) || (isTakeaway(page) && page.blocks.some(({ kind }) => kind === 'code' || kind === 'table')))
