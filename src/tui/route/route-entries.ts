import { allLessons } from '../../course/catalogue/course.ts'
import type { Progress } from '../../course/learner/progress.ts'
import { findRoute, positionOnRoute, type Route, type RoutePageRef } from '../../course/route/route.ts'
import { isQuizDone, routePageToContinue, statusOfRoute } from '../../course/route/route-progress.ts'
import { formatCount } from '../../kernel/plural.ts'
import { sum } from '../../kernel/sum.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenContext } from '../screen/context.ts'
import type { DescribedMenuEntries } from '../screen/menu.tsx'
import { menuValueOf } from '../screen/menu-value.ts'
import { padEndToWidth, stringWidth } from '../width.ts'
import { describeRouteLength } from './route-overview.ts'

export const formatRoutePosition = (route: Route, page: RoutePageRef): string => {
  const { position, count } = positionOnRoute(route, page)
  return `page ${position} of ${count}`
}

export const describeRoute = (route: Route, { progress }: ScreenContext): string => {
  const page = routePageToContinue(route, progress)
  const status = statusOfRoute(route, progress)
  const progressText =
    page !== null
      ? `You are on ${formatRoutePosition(route, page)}.`
      : status === 'finished'
        ? 'You have finished it.'
        : 'Only the quiz is left.'
  return [
    sanitizeLine(route.about),
    describeRouteLength(route),
    status === 'new' ? 'You can stop at any time and continue later.' : progressText,
  ].join('\n\n')
}

export const enterKeyLabelAtRouteEnd = (route: Route, { progress }: ScreenContext): string =>
  isQuizDone(route, progress) ? 'where to go' : 'a short quiz'

const formatShortDuration = (minutes: number): string => (minutes % 60 === 0 ? `${minutes / 60} h` : `${minutes} min`)

/** Undefined if the learner has not begun, or has read every page. */
const routeFractionOf = (route: Route, progress: Progress): string | undefined => {
  const page = statusOfRoute(route, progress) === 'started' ? routePageToContinue(route, progress) : null
  if (page === null) return undefined
  const { position, count } = positionOnRoute(route, page)
  return `${position}/${count}`
}

export const menuEntriesOfRoutes = (context: ScreenContext): DescribedMenuEntries => {
  const { course, progress, theme } = context
  return course.routes.map(route => {
    const status = statusOfRoute(route, progress)
    const state = { new: formatShortDuration(route.minutes), started: 'quiz', finished: `${theme.glyph.ok} done` }
    return {
      value: menuValueOf('route', route.id),
      label: padEndToWidth(
        sanitizeLine(route.title),
        Math.max(...course.routes.map(({ title }) => stringWidth(title))),
      ),
      suffix: routeFractionOf(route, progress) ?? state[status],
      about: describeRoute(route, context),
    }
  })
}

/** What a first-time user is offered after their first page. */
export const wayOnEntries = (context: ScreenContext): DescribedMenuEntries => {
  const lessons = allLessons(context.course)
  const minutes = sum(lessons.map(lesson => lesson.minutes))
  const route = context.course.routes[0]!
  const label = 'Go on with the course'
  return [
    {
      value: 'course',
      label,
      suffix: formatShortDuration(lessons[0]!.minutes),
      about: `Finish this lesson. The whole course has ${formatCount(lessons.length, 'lesson')} of about ${Math.round(minutes / lessons.length)} minutes each.\n\nYour place is saved. At any time, esc leads to the home screen, which also has the shorter routes.`,
    },
    {
      value: route.id,
      label: padEndToWidth(sanitizeLine(route.title), label.length),
      suffix: formatShortDuration(route.minutes),
      about: describeRoute(route, context),
    },
  ]
}

const KIND_DESCRIPTIONS = {
  route: 'another route',
  track: 'a whole track',
  lesson: 'one lesson',
  exercise: 'a coding exercise',
}

export const menuEntriesAtRouteEnd = ({ course, progress }: ScreenContext, id: string): DescribedMenuEntries => {
  const route = findRoute(course, id)
  if (route === undefined) return []
  const quiz = {
    value: 'quiz',
    label: isQuizDone(route, progress) ? 'Take the quiz again' : 'Finish the quiz',
    about: `${formatCount(route.questions.length, 'question')} about the pages of this route.`,
  }
  return [
    ...route.next.map(({ kind, id, title, why }, index) => ({
      value: menuValueOf(kind, id),
      label: sanitizeLine(title),
      about: `${sanitizeLine(why)}\n\nThis is ${KIND_DESCRIPTIONS[kind]}.`,
      endsGroup: index === route.next.length - 1,
    })),
    ...(route.questions.length > 0 ? [quiz] : []),
    { value: 'again', label: 'Start the route again', about: 'Read it from the first page. Your answers are kept.' },
    { value: 'home', label: 'All lessons', about: 'Go to the home screen.' },
  ]
}
