import type { GlossaryEntry } from '../../course/glossary/glossary.ts'
import { textWithStops } from '../../course/lesson/page-text.ts'
import { inlinesOfBlock, type ProseBlock, proseLinkTargetsOf } from '../../course/lesson/prose.ts'
import { currentPageOf } from '../../course/play/page-position.ts'
import { predictionPagesOf } from '../../course/play/prediction-page.ts'
import { blankLine, type Line, line, plainText } from '../line.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { KeyHint } from '../screen/keys.tsx'
import type { Size } from '../size.ts'
import { drawPanelHeading } from '../stage/story-rows.ts'
import type { Theme } from '../theme.ts'
import { wrapText } from '../wrap-text.ts'
import type { LessonState } from './lesson-state.ts'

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
  const known = [
    ...(state.lesson.knownTerms ?? []),
    ...proseLinkTargetsOf(earlierPages.flatMap(({ blocks }) => blocks)),
  ]
  const entries = proseLinkTargetsOf(page.blocks)
    .filter(id => !known.includes(id) && !page.definedTerms?.includes(id))
    .flatMap(id => glossary.find(entry => entry.id === id) ?? [])
  const lines: Line[] = []
  for (const { term, says } of entries) {
    const entry = wrapText([...line(sanitizeLine(term), 'accent'), ...line(`: ${sanitizeLine(says)}`, 'dim')], columns)
    const above = lines.length === 0 ? drawPanelHeading('glossary', '', columns, theme) : blankLine
    if (lines.length + 1 + entry.length <= rows) lines.push(above, ...entry)
  }
  return lines
}

/** The text whose terms the search offers before anything is typed. An answer shows its question too. */
export const textToLookUp = (state: LessonState): readonly ProseBlock[] => {
  const page = currentPageOf(state)
  const question = page.task.kind === 'answer' ? predictionPagesOf(state.lesson, page)?.question : undefined
  return [...textWithStops(page), ...(question?.blocks ?? []), ...(page.task.kind === 'puzzle' ? [] : page.more)]
}

const withoutSpaces = (text: string): string => text.replace(/\s/g, '')

/** Names the page's first term among those that `shown` has in blue. */
export const lookUpHintOf = (state: LessonState, shown: readonly Line[]): KeyHint | null => {
  const blue = withoutSpaces(plainText(shown.flat().filter(({ style }) => style === 'accent')))
  const links = textToLookUp(state)
    .flatMap(inlinesOfBlock)
    .flat()
    .filter(({ style, text }) => style === 'term' && blue.includes(withoutSpaces(text)))
  const link = links.find(({ term }) => term !== undefined) ?? links[0]
  return link === undefined ? null : { key: '/', label: `look up ${sanitizeLine(link.text)}`, short: 'look up' }
}
