import { findLessonOrChapter, type Track } from '../../../course/catalogue/course.ts'
import { knowledgeOf } from '../../../course/ideas/knowledge.ts'
import { isBriefSolved, isExercisePassed } from '../../../course/learner/completion.ts'
import { countPagesOfSubject } from '../../../course/learner/pages-read.ts'
import { headingOf } from '../../../course/lesson/heading.ts'
import { whereQuestionIsTaught } from '../../../course/quiz/scores.ts'
import {
  describeRightLastTime,
  formatNextReview,
  NOTHING_TO_REVIEW,
  nextReviewOf,
  QUESTIONS_PER_REVIEW,
} from '../../../course/review/due.ts'
import { groupBy } from '../../../engine/kernel/group-by.ts'
import { lookup } from '../../../engine/kernel/lookup.ts'
import { formatCount } from '../../../engine/kernel/plural.ts'
import { alignLeftAndRight, fitToWidth, type Line, line } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import { stringWidth } from '../../terminal/width.ts'
import { wrapAfterPrefix, wrapToWidth, wrapWidthOf } from '../../terminal/wrap-text.ts'
import { joinWithBlankRows, type LineBlock } from '../../widgets/prose/line-blocks.ts'
import type { ScreenContext } from '../../widgets/screen/context.ts'
import { layoutOf } from '../../widgets/screen/layout.ts'
import type { DescribedMenuEntry } from '../../widgets/screen/menu.tsx'
import { drawProgressBar } from '../../widgets/screen/progress-bar.ts'
import { describeTrackProgress } from '../../widgets/screen/progress-marks.ts'
import { incidentMenuEntries, suggestedIncident } from '../incident/incident-entries.ts'
import type { LessonState } from '../lesson/lesson-state.ts'
import { allRouteLists, formatRouteLength, whomRouteSuits } from '../route/route-entries.ts'
import { drawContinuePreview } from './continue-preview.ts'
import { initiallyHighlightedExerciseId } from './exercises.ts'
import type { HomeRow } from './home-entries.ts'
import { drawLookBack } from './look-back.ts'
import { homeEntriesForPuzzles } from './puzzles.ts'
import { latestQuizzes } from './quizzes.ts'
import { sandboxMenuEntries } from './sandboxes.ts'

/** A wider table would be hard to read across. */
const MAX_COLUMNS = 60
const BAR_COLUMNS = 10

/** A title with a few words at the right, a sentence, a remark on the row above, or a row that is drawn already. */
type Row = readonly [title: string, summary: string] | string | { readonly aside: string } | { readonly drawn: Line }

interface Preview {
  /** What opens the same from a shell. */
  readonly command: string
  rows(context: ScreenContext, columns: number): readonly Row[]
}

const drawTrack = (track: Track, columns: number, { course, progress, theme }: ScreenContext): Row => {
  const words = describeTrackProgress(track, course, progress)
  if (theme.screenReader) return [track.title, words]
  const { read, total } = countPagesOfSubject(track, progress)
  const longestTitle = Math.max(...course.tracks.map(({ title }) => stringWidth(title)))
  const titleColumns = Math.min(longestTitle + 2, columns - BAR_COLUMNS - '  10 lessons'.length)
  const drawn = [
    ...fitToWidth(line(sanitizeLine(track.title)), titleColumns, theme),
    ...drawProgressBar(read, total, BAR_COLUMNS, theme),
    ...line(`  ${words}`, 'dim'),
  ]
  return { drawn }
}

const reviewRows = ({ course, schedule, nowMs }: ScreenContext): readonly Row[] => {
  const next = nextReviewOf(schedule, nowMs)
  if (next === null) return [NOTHING_TO_REVIEW]
  const topics = next.questions.map(({ ownerId, questionId, isFromOpenedLesson }) => ({
    ...whereQuestionIsTaught(course, { kind: 'hand-written', ownerId, questionId }),
    isFromOpenedLesson,
  }))
  const headingOfTopic = ({ id, title }: (typeof topics)[number]): string =>
    headingOf(findLessonOrChapter(course, id) ?? { title })
  const { questions, inDays } = next
  const later = schedule.length - questions.length
  const remark = [
    describeRightLastTime(questions),
    questions.length > QUESTIONS_PER_REVIEW && `${QUESTIONS_PER_REVIEW} at a time`,
    inDays > 0 && later > 0 && `${later} more later`,
  ]
    .filter(Boolean)
    .join('; ')
  return [
    `${formatNextReview(next)}${remark && ` (${remark})`}:`,
    ...[...groupBy(topics, headingOfTopic)]
      .sort(([, a], [, b]) => Number(b[0].isFromOpenedLesson) - Number(a[0].isFromOpenedLesson) || b.length - a.length)
      .map(([title, { length }]): Row => [title, `${length}`]),
  ]
}

const exerciseRows = (context: ScreenContext): readonly Row[] => {
  const { course, progress } = context
  const isPassed = ({ id }: { readonly id: string }): boolean => isExercisePassed(id, progress)
  const next = course.exercises.find(({ id }) => id === initiallyHighlightedExerciseId(context))
  const projects = groupBy(course.exercises, ({ project }) => project)
  return [
    ...(next === undefined || isPassed(next) ? [] : [[`Next: ${next.title}`, `${next.minutes} min`] as const]),
    ...[...projects].flatMap(([project, stages]): readonly Row[] =>
      project === undefined
        ? []
        : [
            '',
            `${stages.length} of them are "${project}":`,
            ...stages.map((stage): Row => [stage.title, isPassed(stage) ? 'passed' : `${stage.minutes} min`]),
          ],
    ),
  ]
}

const incidentRows = (context: ScreenContext): readonly Row[] => {
  const next = incidentMenuEntries(context).find(({ value }) => value === suggestedIncident(context))
  return next === undefined ? [] : [`Next: ${next.title ?? next.label.trim()}`, next.about]
}

const progressRows = ({ course, progress }: ScreenContext): readonly Row[] => {
  const missed = knowledgeOf(course, progress).ideas.filter(({ state }) => state === 'to-put-right')
  if (missed.length === 0) return []
  return [
    `${formatCount(missed.length, 'idea')} to put right:`,
    ...missed.map(({ name, openMisses }): Row => [name, formatCount(openMisses.length, 'mistake')]),
  ]
}

const PREVIEWS: Readonly<Record<Exclude<HomeRow, 'continue'>, Preview>> = {
  review: { command: 'review', rows: reviewRows },
  routes: {
    command: 'list',
    rows: context =>
      allRouteLists(context).flatMap((list): readonly Row[] => [
        [list.title, formatRouteLength(list)],
        { aside: whomRouteSuits(list) },
      ]),
  },
  tracks: {
    command: 'list',
    rows: (context, columns) => [
      ...context.course.tracks.map(track => drawTrack(track, columns, context)),
      ...homeEntriesForPuzzles(context).map(({ label }) => label),
    ],
  },
  quiz: {
    command: 'quiz',
    rows: context => latestQuizzes(context).map(({ title, right, asked }) => [title, `${right} right of ${asked}`]),
  },
  exercises: { command: 'exercise', rows: exerciseRows },
  design: {
    command: 'design',
    rows: ({ course, progress }) =>
      course.briefs.map(brief => [brief.title, isBriefSolved(brief, progress) ? 'solved' : `${brief.minutes} min`]),
  },
  incidents: { command: 'incident', rows: incidentRows },
  sandbox: {
    command: 'lab',
    rows: context => sandboxMenuEntries(context).map(({ label, suffix = '' }) => [label, suffix]),
  },
  systems: { command: 'atlas', rows: () => [] },
  glossary: { command: 'explain', rows: () => ['Press / to look one up from any screen.'] },
  progress: { command: 'progress', rows: progressRows },
}

/** What the highlighted row of the home screen leads to. */
export const drawHomePane = (
  context: ScreenContext,
  entry: DescribedMenuEntry,
  lastLesson: LessonState | null,
  rows: number,
): LineBlock => {
  const { size, theme } = context
  const columns = Math.min(MAX_COLUMNS, layoutOf(size).stageColumns)
  const wrap = (text: Line | string): LineBlock => wrapToWidth(text, wrapWidthOf(columns, theme))
  const label = sanitizeLine(entry.label).trim()
  // A screen reader cannot see the highlight, so the preview starts by naming the highlighted row.
  const cursor = theme.screenReader ? [line(`${theme.glyph.pointer} ${label}`)] : []
  const preview = lookup(PREVIEWS, entry.value)
  if (preview === undefined)
    return [...cursor, ...drawContinuePreview(context, entry.about, lastLesson, { columns, rows })]
  const drawRow = (row: Row): LineBlock => {
    if (typeof row === 'string') return wrap(sanitizeLine(row))
    if ('drawn' in row) return [row.drawn]
    if ('aside' in row)
      return row.aside === '' ? [] : wrapAfterPrefix(line('  '), line(row.aside, 'dim'), wrapWidthOf(columns, theme))
    const [title, summary] = [sanitizeLine(row[0]), row[1]]
    return theme.screenReader
      ? [line([title, summary].filter(Boolean).join(': '))]
      : [alignLeftAndRight(line(title), line(` ${summary}`, 'dim'), columns, theme)]
  }
  const description = [...(theme.screenReader ? cursor : [line(label, 'title')]), ...wrap(sanitizeLine(entry.about))]
  const command = [line(`In a shell: netsplit ${preview.command}`, 'dim')]
  const table = preview.rows(context, columns).flatMap(drawRow)
  // Home opens on a review that is due, and the learner should still see what they have done.
  const lookBack = entry.value === 'review' ? drawLookBack(context, { columns, rows }) : []
  const whole = joinWithBlankRows([lookBack, description, table, command])
  if (theme.screenReader || whole.length <= rows) return whole
  const ending = lookBack.length > 0 ? [] : command
  const room = Math.max(2, rows - joinWithBlankRows([lookBack, description, ending]).length - 1)
  const shown =
    table.length <= room ? table : [...table.slice(0, room - 1), line(`and ${table.length - room + 1} more`, 'dim')]
  return joinWithBlankRows([lookBack, description, shown, ending])
}
