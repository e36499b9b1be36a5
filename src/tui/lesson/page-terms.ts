import type { GlossaryEntry } from '../../course/catalogue/glossary.ts'
import type { Page } from '../../course/lesson/page.ts'
import { proseLinkTargetsOf } from '../../course/lesson/prose.ts'
import { blankLine, type Line, line } from '../line.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { Size } from '../screen/layout.ts'
import { drawPanelHeading } from '../stage/story-rows.ts'
import type { Theme } from '../theme.ts'
import { wrapText } from '../wrap-text.ts'

/**
 * Defines as many of the terms that the page links to as fit in `rows`. A page with a prediction or questions gets no
 * definitions, because one could give away the answer.
 */
export const glossaryLines = (
  page: Page,
  glossary: readonly GlossaryEntry[],
  { columns, rows }: Size,
  theme: Theme,
): Line[] => {
  if (theme.screenReader || page.task.kind === 'predict' || page.task.kind === 'questions') return []
  const entries = proseLinkTargetsOf(page.blocks).flatMap(id => glossary.find(entry => entry.id === id) ?? [])
  const lines: Line[] = []
  for (const { term, says } of entries) {
    const entry = wrapText([...line(sanitizeLine(term), 'accent'), ...line(`: ${sanitizeLine(says)}`, 'dim')], columns)
    const above = lines.length === 0 ? drawPanelHeading('glossary', '', columns, theme) : blankLine
    if (lines.length + 1 + entry.length <= rows) lines.push(above, ...entry)
  }
  return lines
}
