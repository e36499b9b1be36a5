import type { Page } from './page.ts'

/** Whether this is the page that sums up the lesson, usually titled "To remember". */
export const isToRememberPage = ({ id, title }: Page): boolean => id === 'to-remember' || title === 'To remember'

/** Whether the page says `show: nothing` itself, rather than inheriting an empty stage. */
const showsNothing = ({ showList, lineOfShowSetting }: Page): boolean =>
  showList.length === 0 && lineOfShowSetting !== undefined

/** Whether the page is drawn without a stage, so that its prose fills the whole width of the screen. */
export const takesWholeWidth = (page: Page): boolean => {
  const { task, offeredKeys, startScript, jumpToCondition, blocks } = page
  const needsStage = task.kind !== 'read' || offeredKeys.length > 0 || startScript !== null || jumpToCondition !== null
  if (needsStage) return false
  if (showsNothing(page)) return true
  // Give the lesson's summary page the whole width if it has code or a table, which need more room than plain text.
  return isToRememberPage(page) && blocks.some(({ kind }) => kind === 'code' || kind === 'table')
}
