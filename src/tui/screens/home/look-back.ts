import { lessonsAndChapters } from '../../../course/catalogue/course.ts'
import { lessonProgress } from '../../../course/learner/progress.ts'
import { hasFinishedRoute, timeOfClosingQuiz } from '../../../course/learner/route-progress.ts'
import { headingOf } from '../../../course/lesson/heading.ts'
import { compareStrings } from '../../../engine/kernel/compare-strings.ts'
import { alignLeftAndRight, line } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import { wrapToWidth, wrapWidthOf } from '../../terminal/wrap-text.ts'
import { joinWithBlankRows, type LineBlock } from '../../widgets/prose/line-blocks.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { DAYS_UNTIL_REMINDER, daysSince, formatDaysAgo } from '../../widgets/screen/days-ago.ts'
import { drawProgressBar } from '../../widgets/screen/progress-bar.ts'

const MAX_FINISHED_ROUTES = 3
const MIN_ROWS_FOR_BAR_OR_RECAP = 18

const drawFinishedRoutes = ({ course, progress, theme, nowMs }: ScreenContext, { columns, rows }: Size): LineBlock => {
  const finished = course.routes
    .filter(route => hasFinishedRoute(route, progress))
    .slice(-MAX_FINISHED_ROUTES)
    .map(route => {
      const at = timeOfClosingQuiz(route, progress)
      return { title: sanitizeLine(route.title), days: at === undefined ? undefined : daysSince(at, nowMs) }
    })
  const lines = finished.map(({ title, days }) => {
    const status = days === undefined || days >= DAYS_UNTIL_REMINDER ? 'done' : `done ${formatDaysAgo(days)}`
    if (theme.screenReader) return line(`${title}: ${status}`)
    return alignLeftAndRight(line(`${theme.glyph.ok} ${title}`, 'ok'), line(` ${status}`, 'dim'), columns, theme)
  })
  const isNews = finished.length === 1 && (finished[0]!.days ?? DAYS_UNTIL_REMINDER) < DAYS_UNTIL_REMINDER
  const hasBar = isNews && !theme.screenReader && rows >= MIN_ROWS_FOR_BAR_OR_RECAP
  return hasBar ? [...lines, drawProgressBar(1, 1, columns, theme)] : lines
}

/** Leaves out a story's closing chapter, which has no subject of its own. */
const recapOfLastFinished = ({ course, progress }: ScreenContext): string | undefined => {
  const [last] = lessonsAndChapters(course)
    .flatMap(lesson => {
      const { finishedAt } = lessonProgress(progress, lesson.id)
      return finishedAt === null || lesson.subjects?.length === 0 || !lesson.recap ? [] : { lesson, finishedAt }
    })
    .sort((a, b) => compareStrings(b.finishedAt, a.finishedAt))
  return last && sanitizeLine(`To remember from "${headingOf(last.lesson)}": ${last.lesson.recap}`)
}

/** The recap stays until the learner opens a page, so that it is still there after their review. */
const drawReminder = (context: ScreenContext, { columns, rows }: Size): LineBlock => {
  const { progress, nowMs, theme } = context
  const daysSinceLatest = (times: readonly ({ readonly at: string } | null | undefined)[]): number => {
    const days = times.flatMap(time => (time ? daysSince(time.at, nowMs) : []))
    return days.length === 0 ? 0 : Math.min(...days)
  }
  const daysAway = daysSinceLatest([progress.recentEvents.at(-1)])
  const needsRecap = daysSinceLatest([progress.position, ...progress.routes.values()]) >= DAYS_UNTIL_REMINDER
  const recap = needsRecap && rows >= MIN_ROWS_FOR_BAR_OR_RECAP ? recapOfLastFinished(context) : undefined
  return [
    ...(daysAway >= DAYS_UNTIL_REMINDER ? [line(`You were last here ${formatDaysAgo(daysAway)}.`, 'strong')] : []),
    ...(recap === undefined ? [] : wrapToWidth(recap, wrapWidthOf(columns, theme))),
  ]
}

/** A reminder for somebody who has been away, and the routes that they have finished. */
export const drawLookBack = (context: ScreenContext, size: Size): LineBlock => {
  const blocks = [drawReminder(context, size), drawFinishedRoutes(context, size)]
  return size.rows >= MIN_ROWS_FOR_BAR_OR_RECAP ? joinWithBlankRows(blocks) : blocks.flat()
}
