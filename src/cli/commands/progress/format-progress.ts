import type { Progress } from '../../../course/learner/progress.ts'
import type { Route } from '../../../course/route/route.ts'
import { routePageToContinue, statusOfRoute } from '../../../course/route/route-progress.ts'
import { formatCount } from '../../../kernel/plural.ts'
import { formatRoutePosition } from '../../../tui/route/route-entries.ts'
import { sanitizeLine } from '../../../tui/sanitize.ts'
import { lessonsOption } from '../../command-lines.ts'
import { formatTable } from '../../format-table.ts'
import type { TrackRow } from '../../tracks.ts'
import type { ProgressRecommendations } from './recommendations.ts'

export interface ProgressReport {
  readonly progress: Progress
  readonly recommendations: ProgressRecommendations
  readonly routes: readonly Route[]
  readonly tracks: readonly TrackRow[]
  readonly progressFile: string
  readonly eventCount: number
  readonly courseFolder: string | null
}

const CERTAINTY_LABELS = [
  [3, 'sure'],
  [2, 'not marked'],
  [1, 'a guess'],
] as const

const positionLines = ({ position, currentRoute }: Progress, { next }: ProgressRecommendations): readonly string[] => {
  const name = next && sanitizeLine(`${next.id}  ${next.title}`)
  if (name === null) return ['Every lesson is finished.']
  if (position === null && currentRoute === null) return [`Nothing started yet. Start with  ${name}`]
  const last =
    position === null || currentRoute !== null || position.lesson === next?.id
      ? []
      : [`Last opened    ${sanitizeLine(position.lesson)}`]
  return [`Continue with  ${name}`, ...last]
}

const weakLessonLines = ({ weakTopics }: ProgressRecommendations, courseFolder: string | null): readonly string[] => {
  const rows = weakTopics.map(({ id, title, right, asked, page }) => [
    `  ${sanitizeLine(title)}: ${right} of ${asked} right`,
    `    netsplit ${sanitizeLine(page === null ? `quiz ${id}` : `learn ${id} --page ${page}`)}${lessonsOption(courseFolder)}`,
  ])
  return rows.length === 0 ? [] : ['Weak topics (latest answers, without retries)', ...rows.flat(), '']
}

const routeLines = (routes: readonly Route[], progress: Progress): readonly string[] => {
  const rows = routes.flatMap(route => {
    const status = statusOfRoute(route, progress)
    const page = routePageToContinue(route, progress)
    const place = page === null ? 'only the quiz is left' : formatRoutePosition(route, page)
    return status === 'new' ? [] : [[sanitizeLine(route.title), status === 'finished' ? 'finished' : place]]
  })
  return rows.length === 0 ? [] : ['Routes', ...formatTable(rows, ['left', 'left']), '']
}

export const formatProgress = ({
  progress,
  recommendations,
  routes,
  tracks,
  progressFile,
  eventCount,
  courseFolder,
}: ProgressReport): string => {
  const tracksTable = tracks.map(({ title, lessons: rows }) => [
    sanitizeLine(title),
    `${rows.filter(row => row.status === 'finished').length} of ${rows.length} finished`,
    `${rows.filter(row => row.status === 'started').length} started`,
  ])
  const calibration = CERTAINTY_LABELS.map(([certainty, label]) => {
    const { asked, right } = progress.calibration[certainty]
    return [label, asked === 0 ? 'no answers' : `${right} of ${asked} right`]
  })
  const exercises = [...progress.exercises].map(([id, { passed }]) => [sanitizeLine(id), passed ? 'passed' : 'started'])
  const solved = [...progress.lessons.values()].filter(({ puzzleMoves }) => puzzleMoves !== null)
  const alone = solved.filter(({ solvedUnaided }) => solvedUnaided).length
  const puzzles = [
    [`${alone}`, 'solved on your own'],
    [`${solved.length - alone}`, 'solved after watching the solution'],
  ]
  const later =
    progress.unsupportedEventCount === 0
      ? ''
      : `, ${progress.unsupportedEventCount} of them kept for a later version of netsplit`
  return [
    ...positionLines(progress, recommendations),
    '',
    ...weakLessonLines(recommendations, courseFolder),
    ...routeLines(routes, progress),
    'Tracks',
    ...formatTable(tracksTable, ['left', 'right', 'right']),
    '',
    ...(solved.length === 0 ? [] : ['Puzzles', ...formatTable(puzzles, ['right', 'left']), '']),
    ...(exercises.length === 0 ? [] : ['Exercises', ...formatTable(exercises, ['left', 'left']), '']),
    'Confidence (first answers)',
    ...formatTable(calibration, ['left', 'left']),
    '',
    `${formatCount(eventCount, 'event')} in ${sanitizeLine(progressFile)}${later}`,
    '',
  ].join('\n')
}
