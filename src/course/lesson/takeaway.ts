import type { Page } from './page.ts'

/** Whether this page sums its lesson up. With the id, it can have any title. */
export const isTakeaway = ({ id, title }: Page): boolean => id === 'to-remember' || title === 'To remember'

/** A takeaway with code or a table takes the place of the stage, unless it does something with the run. */
export const takesWholeWidth = (page: Page): boolean =>
  isTakeaway(page) &&
  page.task.kind === 'read' &&
  page.keys.length === 0 &&
  page.start === null &&
  page.at === null &&
  page.blocks.some(({ kind }) => kind === 'code' || kind === 'table')
