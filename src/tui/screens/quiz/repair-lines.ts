import type { OptionFeedback } from '../../../course/questions/grade.ts'
import { type Line, line } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import type { Theme } from '../../terminal/theme.ts'
import { wrapAfterPrefix, wrapToWidth } from '../../terminal/wrap-text.ts'
import { joinWithBlankRows } from '../../widgets/prose/line-blocks.ts'

const headingOf = ({ chosen, right }: OptionFeedback, hasEnded: boolean): string => {
  if (!hasEnded) return chosen ? 'Your choice' : right ? 'What works' : 'Another choice'
  if (chosen) return right ? 'Your choice works' : 'Your choice fails'
  return right ? 'This one works' : 'This one fails'
}

/** For a screen that has room only for the picture. */
export const repairCaption = (repair: OptionFeedback, hasEnded: boolean): string =>
  `${headingOf(repair, hasEnded)}: ${sanitizeLine(repair.say)}`

/** The words beside the run of a repair. The verdict waits for the end of the run, and its rows are kept free. */
export const repairLines = (
  stem: string,
  repair: OptionFeedback,
  hasEnded: boolean,
  { columns, rows }: Size,
  theme: Theme,
): readonly Line[] => {
  const style = !hasEnded ? 'dim' : repair.right ? 'ok' : 'bad'
  const mark = !hasEnded ? theme.glyph.open : repair.right ? theme.glyph.ok : theme.glyph.bad
  const choice = [
    line(headingOf(repair, hasEnded), style),
    ...wrapAfterPrefix(line(`${mark} `, style), line(sanitizeLine(repair.say), 'strong'), columns),
  ]
  const reason = wrapToWidth(line(sanitizeLine(repair.why)), columns)
  const question = wrapToWidth(line(sanitizeLine(stem)), columns)
  const blocks = [question, choice, hasEnded ? reason : []]
  const hasRoomForGaps = theme.screenReader || joinWithBlankRows([question, choice, reason]).length <= rows
  if (!hasRoomForGaps && [question, choice, reason].flat().length > rows) return joinWithBlankRows(blocks.slice(1))
  return hasRoomForGaps ? joinWithBlankRows(blocks) : blocks.flat()
}
