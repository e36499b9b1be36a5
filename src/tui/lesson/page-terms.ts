import type { GlossaryEntry } from '../../course/catalogue/glossary.ts'
import type { Page } from '../../course/lesson/page.ts'
import { inlinesOfBlock, proseLinkTargetsOf } from '../../course/lesson/prose.ts'
import { blankLine, type Line, line } from '../line.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { Size } from '../screen/layout.ts'
import { drawPanelHeading } from '../stage/story-rows.ts'
import type { Theme } from '../theme.ts'
import { wrapText } from '../wrap-text.ts'
import { currentPageOf, type LessonState } from './lesson-state.ts'

/** Whether a text explains its term, as in "A quorum is a majority" or "which is called a retry". */
const defines = ({ blocks }: Page, id: string): boolean =>
  blocks.flatMap(inlinesOfBlock).some(inlines =>
    inlines.some(({ term }, index) => {
      const [before = '', after = ''] = [inlines[index - 1]?.text, inlines[index + 1]?.text]
      return (
        term === id && (/(called|is|are|[:,])( an?| the| its)? $/.test(before) || /^(:| is| are| \w+s\b)/.test(after))
      )
    }),
  )

/** A prediction or a question gets no definitions, because one could give away the answer. */
export const glossaryLines = (
  state: LessonState,
  glossary: readonly GlossaryEntry[],
  { columns, rows }: Size,
  theme: Theme,
): Line[] => {
  const page = currentPageOf(state)
  if (theme.screenReader || page.task.kind === 'predict' || page.task.kind === 'questions') return []
  const earlierPages = state.lesson.pages.slice(0, state.page).filter(({ skipped }) => !skipped)
  const known = proseLinkTargetsOf(earlierPages.flatMap(({ blocks }) => blocks))
  const entries = proseLinkTargetsOf(page.blocks)
    .filter(id => !known.includes(id) && !defines(page, id))
    .flatMap(id => glossary.find(entry => entry.id === id) ?? [])
  const lines: Line[] = []
  for (const { term, says } of entries) {
    const entry = wrapText([...line(sanitizeLine(term), 'accent'), ...line(`: ${sanitizeLine(says)}`, 'dim')], columns)
    const above = lines.length === 0 ? drawPanelHeading('glossary', '', columns, theme) : blankLine
    if (lines.length + 1 + entry.length <= rows) lines.push(above, ...entry)
  }
  return lines
}
