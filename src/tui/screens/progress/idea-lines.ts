import { storyOf } from '../../../course/catalogue/course.ts'
import { type KnownIdea, knowledgeOf } from '../../../course/ideas/knowledge.ts'
import { questionOnIdea } from '../../../course/ideas/question-on-idea.ts'
import { isChapter } from '../../../course/lesson/lesson.ts'
import { formatReviewDay, reviewDayOf } from '../../../course/review/due.ts'
import { joinWithAnd } from '../../../engine/kernel/join-words.ts'
import { formatCount } from '../../../engine/kernel/plural.ts'
import { type Line, line, lineWidth, truncateLine, truncateRows } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import { stringWidth } from '../../terminal/width.ts'
import { wrapToWidth } from '../../terminal/wrap-text.ts'
import { type LineBlock, padded } from '../../widgets/prose/line-blocks.ts'
import { centredWindowOfList, describeHiddenEntries } from '../../widgets/prose/list-window.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { bodyColumnsOf } from '../../widgets/screen/layout.ts'
import { drawGrid, type Grid, layOutGrid, rowOfIdea } from './idea-grid.ts'
import { formsOfWhatIsLeft, LOOKS } from './idea-wording.ts'
import { describeThingToDo, nextThingsToDo } from './things-to-do.ts'

export const NEXT_KEY = 'n'
export const TEST_KEY = 't'

const MAX_COLUMNS = 102
/** The title, what is next, and the keys. */
const FRAME_ROWS = 3
/** Below this width, what an idea says and where the learner stands may each take a second row. */
const WIDE_COLUMNS = 78

/** Every idea gets the same room, so that the grid stays still under the cursor. */
const roomOf = ({ course, progress, size }: ScreenContext) => {
  const columns = Math.min(bodyColumnsOf(size), MAX_COLUMNS)
  const saysRows = knowledgeOf(course, progress).ideas.some(({ says }) => stringWidth(says) > columns) ? 2 : 1
  const standingRows = columns < WIDE_COLUMNS ? 2 : 1
  return { columns, saysRows, standingRows, rows: size.rows - FRAME_ROWS - 1 - saysRows - standingRows }
}

export const gridOf = (context: ScreenContext): Grid =>
  layOutGrid(knowledgeOf(context.course, context.progress).ideas, context.course.tracks, roomOf(context))

const describeMistakes = ({ openMisses }: KnownIdea, { schedule, nowMs }: ScreenContext): string => {
  const mistakes = `${formatCount(openMisses.length, 'mistake')} to put right.`
  if (openMisses.some(({ kind }) => kind === 'generated')) return `${mistakes} Press ${TEST_KEY} for a new question.`
  const days = schedule.flatMap(({ ownerId, questionId, dueDay }) =>
    openMisses.some(({ id }) => id === `${ownerId} ${questionId}`) ? dueDay - reviewDayOf(nowMs) : [],
  )
  if (days.length === 0) return mistakes
  return `${mistakes} The review asks again ${formatReviewDay(Math.max(0, Math.min(...days)))}.`
}

const describeStanding = (idea: KnownIdea, context: ScreenContext): string => {
  const { state, pagesWon, rightAnswers, metIn, lesson } = idea
  if (state === 'to-put-right') return describeMistakes(idea, context)
  if (state === 'unseen') return `You have not met it yet. Its lesson takes ${formatCount(lesson.minutes, 'minute')}.`
  if (state === 'met') {
    const story = metIn && isChapter(metIn) ? storyOf(context.course, [metIn]) : undefined
    const way =
      questionOnIdea(idea, context).kind === 'ready'
        ? ` To earn it, press ${TEST_KEY} for a question.`
        : ' It is not earned yet.'
    return `You met it in ${story ? `"${story.title}"` : 'a lesson'}.${way}`
  }
  const deeds = [
    ...(pagesWon > 0 ? [`won ${formatCount(pagesWon, 'page')} on it`] : []),
    ...(rightAnswers > 0 ? [`got ${formatCount(rightAnswers, 'question')} right at the first try`] : []),
  ]
  return `You ${joinWithAnd(deeds)}.`
}

/** `hidden` says how much of the grid is out of view. */
const drawRule = ({ name, lesson }: KnownIdea, hidden: string, columns: number, { theme }: ScreenContext): Line => {
  const title = line(`${sanitizeLine(name)} `, 'strong')
  const end = line(hidden && `   ${hidden}`, 'dim')
  const source = line(name.includes(lesson.title) ? '' : ` taught in "${sanitizeLine(lesson.title)}"`, 'dim')
  const right = lineWidth([...title, ...source, ...end]) < columns ? [...source, ...end] : end
  const rule = theme.glyph.horizontal.repeat(Math.max(0, columns - lineWidth([...title, ...right])))
  return truncateLine([...title, ...line(rule, 'dim'), ...right], columns, theme)
}

const inRows = (text: Line, size: Size, { theme }: ScreenContext): LineBlock =>
  padded(truncateRows(wrapToWidth(text, size.columns), size, theme), size.rows)

const describeIdeas = (lit: KnownIdea, context: ScreenContext): LineBlock => {
  const { course, progress, theme } = context
  const describe = ({ name, state }: KnownIdea): string => `${name}: ${LOOKS[state].word}`
  const subjects = course.tracks.map(track => {
    const ideas = knowledgeOf(course, progress).ideas.filter(({ lesson }) => track.lessons.includes(lesson))
    return `${track.title}, ${formsOfWhatIsLeft(track, progress)[0]}. ${ideas.map(describe).join('; ')}`
  })
  const cursor = `${theme.glyph.pointer} ${describe(lit)}`
  return [...subjects, cursor, lit.says, describeStanding(lit, context)].map(text => line(sanitizeLine(text)))
}

/** Empty if nothing is left to do. */
export const drawNext = (context: ScreenContext): Line => {
  const [first, second] = nextThingsToDo(context)
  if (first === undefined) return []
  const { columns } = roomOf(context)
  const lead = [...line('Next (', 'strong'), ...line(NEXT_KEY, 'key'), ...line('): ', 'strong')]
  const then = line(second ? `. Then: ${second.label}` : '', 'dim')
  const forms = [describeThingToDo(first), first.label].map(text => [...lead, ...line(text), ...then])
  return (
    forms.find(form => lineWidth(form) <= columns) ??
    truncateLine([...lead, ...line(first.label)], columns, context.theme)
  )
}

/** Every idea, and below them the one under the cursor. */
export const drawIdeas = (lit: KnownIdea, context: ScreenContext): LineBlock => {
  const { theme } = context
  if (theme.screenReader) return describeIdeas(lit, context)
  const { columns, rows, saysRows, standingRows } = roomOf(context)
  const grid = gridOf(context)
  const lines = drawGrid(grid, context, theme, lit)
  const window = centredWindowOfList(lines.length, rowOfIdea(grid, lit), rows)
  const gapIfSpare = (spareRows: number): LineBlock => (rows - lines.length >= spareRows ? [[]] : [])
  const { glyph, style } = LOOKS[lit.state]
  const standing = line(`${theme.glyph[glyph]} ${sanitizeLine(describeStanding(lit, context))}`, style)
  return [
    ...gapIfSpare(2),
    ...lines.slice(window.first, window.end),
    ...gapIfSpare(1),
    drawRule(lit, describeHiddenEntries(lines.length, window), columns, context),
    ...inRows(line(sanitizeLine(lit.says)), { columns, rows: saysRows }, context),
    ...inRows(standing, { columns, rows: standingRows }, context),
  ]
}
