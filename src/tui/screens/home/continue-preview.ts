import { displayedPageCount, displayedPageNumber } from '../../../course/lesson/counted-pages.ts'
import { currentPageOf } from '../../../course/play/page-position.ts'
import { nameOfPage } from '../../../course/play/prediction-page.ts'
import { alignLeftAndRight, line } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import type { Theme } from '../../terminal/theme.ts'
import { stringWidth } from '../../terminal/width.ts'
import { wrapToWidth, wrapWidthOf } from '../../terminal/wrap-text.ts'
import { joinWithBlankRows, type LineBlock } from '../../widgets/prose/line-blocks.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { drawProgressBar } from '../../widgets/screen/progress-bar.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import type { RouteEntry, RouteList } from '../route/route-list.ts'
import {
  countPagesOfList,
  drawInChapters,
  drawRouteEntry,
  formatAmountRead,
  formatTimeLeft,
  windowOfRouteList,
} from '../route/route-list-lines.ts'
import { formatRoutePosition } from '../route/route-position.ts'
import { drawLookBack } from './look-back.ts'
import { hasBegunNextStep, type NextStep, nextStepOf } from './next-step.ts'

const ENTRIES_BEHIND = 2
const ENTRIES_FOR_SCREEN_READER = 3

/** Empty unless "Continue" leads to the lesson that was left last. It does not if that lesson is finished. */
const describePage = (state: LessonState | null, step: NextStep, context: ScreenContext): readonly string[] => {
  const route = step.sideLesson === undefined ? step.list.route : undefined
  if (state === null || !hasBegunNextStep(step, context)) return []
  const { lesson } = state
  if (lesson.route !== route?.id || lesson.id !== (step.sideLesson ?? step.entry)?.id) return []
  const page = currentPageOf(state)
  if (route !== undefined)
    return [
      `You are on ${formatRoutePosition(route, { lesson: lesson.id, page: page.id })}: ${nameOfPage(lesson, page)}`,
    ]
  const place = page.optional
    ? 'Going deeper'
    : `Page ${displayedPageNumber(lesson, page)} of ${displayedPageCount(lesson)}`
  return [`${place}: ${nameOfPage(lesson, page)}`]
}

/** Somebody who has begun the whole course may have come for one subject, so it is that which is measured. */
const partAround = (entry: RouteEntry | undefined, list: RouteList): RouteList => {
  if (entry?.chapter === undefined || countPagesOfList(list).read === 0) return list
  return { ...list, title: entry.chapter, entries: list.entries.filter(({ chapter }) => chapter === entry.chapter) }
}

const drawHeader = (list: RouteList, columns: number, theme: Theme): LineBlock => {
  const title = line(sanitizeLine(list.title), 'title')
  if (theme.screenReader) return [[...title, ...line(`: ${formatAmountRead(list)}, ${formatTimeLeft(list)}`)]]
  const { read, total } = countPagesOfList(list)
  const isQuizLeft = list.entries.some(({ kind, isDone }) => kind === 'closing-quiz' && !isDone)
  return [
    alignLeftAndRight(title, line(` ${formatTimeLeft(list)}`, 'dim'), columns, theme),
    drawProgressBar(read, total + Number(isQuizLeft), columns, theme),
  ]
}

/** What lies behind the learner, where they are on their route, and what "Continue" opens. */
export const drawContinuePreview = (
  context: ScreenContext,
  about: string,
  lastLesson: LessonState | null,
  { columns, rows }: Size,
): LineBlock => {
  const { theme } = context
  const step = nextStepOf(context)
  const { list, entry, sideLesson, suggestion } = step
  const lookBack = drawLookBack(context, { columns, rows })
  const description = [
    ...(sideLesson === undefined ? [] : [`You are in "${sideLesson.title}", beside your route.`]),
    ...describePage(lastLesson, step, context),
    suggestion === undefined ? about : `${about} Or choose a subject under "Lessons".`,
  ].flatMap(text => wrapToWidth(sanitizeLine(text), wrapWidthOf(columns, theme)))
  if (suggestion !== undefined && list.route === undefined)
    return joinWithBlankRows([lookBack, [line(sanitizeLine(suggestion.title), 'title'), ...description]])
  const header = drawHeader(partAround(entry, list), columns, theme)
  if (entry === undefined) return joinWithBlankRows([lookBack, header, description])
  const room = rows - joinWithBlankRows([lookBack, header, description]).length - 1
  const count = theme.screenReader ? ENTRIES_FOR_SCREEN_READER + Number(entry.chapter !== undefined) : Math.max(1, room)
  const behind = theme.screenReader ? 0 : Math.min(ENTRIES_BEHIND, count >> 1)
  const here = theme.screenReader || stringWidth(`  ${entry.title} you are here`) <= columns ? 'you are here' : 'here'
  const remark = (sideLesson ?? suggestion) ? 'next' : here
  const { first, end } = windowOfRouteList(list, entry, count, { behind, scrollsPastEnd: true })
  const entries = drawInChapters(list.entries.slice(first, end), shown =>
    drawRouteEntry(shown, columns, theme, shown === entry ? { remark, isLit: true } : {}),
  ).slice(-count)
  return joinWithBlankRows([lookBack, header, entries, description])
}
