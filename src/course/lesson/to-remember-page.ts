import type { Page } from './page.ts'

/** Whether this is the page that sums up the lesson, usually titled "To remember". */
export const isToRememberPage = ({ id, title }: Page): boolean => id === 'to-remember' || title === 'To remember'

/** Whether the page says `show: nothing` itself, rather than inheriting an empty stage. */
const showsNothing = ({ showList, lineOfShowSetting }: Page): boolean =>
  showList.length === 0 && lineOfShowSetting !== undefined

/**
 * Whether the page's prose fills the whole width of the screen, leaving no stage. The page must not use the lab: it has
 * no task, offers no keys, and neither starts nor advances a run. It must also either say `show: nothing`, or be the
 * page titled "To remember" and contain code or a table.
 */
export const takesWholeWidth = (page: Page): boolean =>
  page.task.kind === 'read' &&
  page.offeredKeys.length === 0 &&
  page.startScript === null &&
  page.jumpToCondition === null &&
  (showsNothing(page) ||
    (isToRememberPage(page) && page.blocks.some(({ kind }) => kind === 'code' || kind === 'table')))
