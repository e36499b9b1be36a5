import type { LessonSummary, Track } from '../../course/catalogue/course.ts'
import { localDateOf } from '../../course/incidents/incident.ts'
import { lessonProgress } from '../../course/learner/progress.ts'
import { routeToContinue } from '../../course/route/route-progress.ts'
import { formatCount } from '../../kernel/plural.ts'
import { sum } from '../../kernel/sum.ts'
import { savedIncidentShareText } from '../incident/incident-state.ts'
import { homeEntriesForReview } from '../review/review.ts'
import { homeEntriesForTrackRecap } from '../review/track-recap.ts'
import { describeRoute, menuEntriesOfRoutes } from '../route/route-entries.ts'
import { sanitizeLine } from '../sanitize.ts'
import type { ScreenContext } from '../screen/context.ts'
import { layoutOf, paneLayoutOf } from '../screen/layout.ts'
import { type DescribedMenuEntries, heightOfMenu } from '../screen/menu.tsx'
import { menuValueOf } from '../screen/menu-value.ts'
import { padEndToWidth, stringWidth } from '../width.ts'
import { homeEntriesForCodingProjects, homeEntriesForExercises } from './exercises.ts'
import { lessonToContinue } from './next-lesson.ts'
import { lessonProgressGlyph, progressLegend, roundUpToFiveMinutes } from './progress-marks.ts'
import { homeEntriesForPuzzles } from './puzzles.ts'

const describeLesson = ({ about, minutes }: LessonSummary): string =>
  `${about} About ${formatCount(minutes, 'minute')}.`

const lessonEntry = (lesson: LessonSummary, { progress, theme }: ScreenContext): DescribedMenuEntries[number] => ({
  value: lesson.id,
  label: `${lessonProgressGlyph(lesson, progress, theme)} ${lesson.title}`,
  about: describeLesson(lesson),
})

const labelIfFits = (label: string, fallback: string, { size }: ScreenContext): string =>
  stringWidth(label) <= layoutOf(size).proseColumns - 2 ? label : fallback

const continueEntries = (context: ScreenContext): DescribedMenuEntries => {
  const { course, progress, theme } = context
  const route = routeToContinue(course, progress)
  if (route !== undefined) {
    const label = labelIfFits(`Continue ${sanitizeLine(route.title)}`, 'Continue your route', context)
    return [{ value: 'continue', label, about: describeRoute(route, context) }]
  }
  const lesson = lessonToContinue(course, progress)
  if (lesson === undefined) return []
  const isNew = lessonProgress(progress, lesson.id).status === 'new'
  const label = labelIfFits(
    `${isNew ? 'Next:' : 'Continue'} ${lesson.title.replace(/: .*/, '')}`,
    `${lessonProgressGlyph(lesson, progress, theme)} ${lesson.title}`,
    context,
  )
  return [{ value: 'continue', label, about: describeLesson(lesson) }]
}

const QUIZ_ENTRY: DescribedMenuEntries[number] = {
  value: 'quiz',
  label: 'Quiz',
  about: 'Ten questions that show where you stand, or endless questions about fresh runs.',
}

const SANDBOX_ENTRY: DescribedMenuEntries[number] = {
  value: 'sandbox',
  label: 'Sandbox',
  about: 'A cluster of your choice, with experiments to try and every kind of fault.',
}

const REFERENCE_ENTRIES: DescribedMenuEntries = [
  {
    value: 'systems',
    label: 'Real systems',
    about:
      'What MongoDB, PostgreSQL, etcd, Cassandra and others do when the network breaks. Run one, or compare two under the same cut.',
  },
  { value: 'gallery', label: 'Gallery', about: 'Runs worth seeing. They play by themselves, and you can step in.' },
  { value: 'glossary', label: 'Glossary', about: 'The terms of the field, each in a sentence or two.' },
]

const DURATION_COLUMNS = '120 min'.length

const trackEntry = ({ course, progress, theme, size }: ScreenContext, track: Track): DescribedMenuEntries[number] => {
  const { id, title, about, lessons } = track
  const label = padEndToWidth(title, Math.max(...course.tracks.map(candidate => stringWidth(candidate.title))))
  const minutes = roundUpToFiveMinutes(sum(lessons.map(lesson => lesson.minutes)))
  const duration = `${minutes} min`.padStart(DURATION_COLUMNS)
  const marks = lessons.map(lesson => lessonProgressGlyph(lesson, progress, theme)).join('')
  const maxLessons = Math.max(...course.tracks.map(candidate => candidate.lessons.length))
  const hasRoom = stringWidth(`> ${label} ${duration} `) + maxLessons <= layoutOf(size).proseColumns
  const isStarted = lessons.some(lesson => lessonProgress(progress, lesson.id).status !== 'new')
  return {
    value: menuValueOf('track', id),
    label,
    suffix: hasRoom ? `${duration} ${marks}` : isStarted ? marks : duration,
    about: [
      ...(about ? [sanitizeLine(about), ''] : []),
      `About ${formatCount(minutes, 'minute')} in all:`,
      ...lessons.map(
        lesson => `${lessonProgressGlyph(lesson, progress, theme)} ${lesson.title} (${lesson.minutes} min)`,
      ),
      ...(isStarted ? ['', progressLegend(theme)] : []),
    ].join('\n'),
  }
}

const todayEntry = ({ progress, nowMs, theme }: ScreenContext): DescribedMenuEntries[number] => {
  const isSolved = savedIncidentShareText(progress, localDateOf(nowMs)) !== undefined
  return {
    value: 'today',
    label: `Today's incident${isSolved ? ` ${theme.glyph.ok}` : ''}`,
    about: isSolved
      ? 'You have solved it. There is a new one tomorrow.'
      : 'A shop is in trouble, and you are on call. Find the cause in its logs, metrics and traces. Everybody gets the same incident today. About 5 minutes.',
  }
}

const headed = (heading: string, entries: DescribedMenuEntries): DescribedMenuEntries =>
  entries.map((entry, index) => (index === 0 ? { ...entry, heading } : entry))

/** The "More" entry expands like a track, so it needs an id that no real track can have. */
export const OVERFLOW_GROUP_ID = '+'

/** Activities that do not fit go under "More". `expandedId` is a track's id, or `OVERFLOW_GROUP_ID`. */
export const homeEntries = (context: ScreenContext, expandedId: string | null): DescribedMenuEntries => {
  const { tracks, gallery } = context.course
  const { rows, isSideBySide } = paneLayoutOf(context.size)
  const expanded = tracks.find(({ id }) => id === expandedId)
  if (expanded !== undefined)
    return [
      trackEntry(context, expanded),
      ...expanded.lessons.map(lesson => lessonEntry(lesson, context)),
      ...homeEntriesForTrackRecap(context, expanded),
    ]
  const activities = [
    QUIZ_ENTRY,
    ...homeEntriesForExercises(context),
    SANDBOX_ENTRY,
    ...homeEntriesForPuzzles(context),
    ...homeEntriesForCodingProjects(context),
    todayEntry(context),
    ...REFERENCE_ENTRIES,
  ].filter(({ value }) => value !== 'gallery' || gallery.length > 0)
  const next = [...continueEntries(context), ...homeEntriesForReview(context)]
  const above = [
    ...next.map((entry, index) => ({ ...entry, endsGroup: index === next.length - 1 })),
    ...headed('Short on time', menuEntriesOfRoutes(context)),
    ...headed(
      'The course',
      tracks.map(track => trackEntry(context, track)),
    ),
  ]
  // A small screen has no room for headings. Elsewhere one more row goes to the heading of the activities.
  const freeRows = rows - (isSideBySide ? heightOfMenu(above) + 1 : above.length)
  const shownCount = activities.length <= freeRows ? activities.length : Math.max(0, freeRows - 1)
  const overflow = activities.slice(shownCount)
  const more = {
    value: menuValueOf('track', OVERFLOW_GROUP_ID),
    label: 'More',
    about: overflow.map(({ label }) => label).join('\n'),
  }
  if (expandedId === OVERFLOW_GROUP_ID && overflow.length > 0) return [more, ...overflow]
  // Lessons refer the learner to entries "on the home screen", so the label suggests what is hidden.
  const hidesSandbox = overflow.includes(SANDBOX_ENTRY)
  const label = labelIfFits(`${overflow.at(hidesSandbox ? 0 : -1)?.label} and more`, more.label, context)
  const shown = [...activities.slice(0, shownCount), ...(overflow.length > 0 ? [{ ...more, label }] : [])]
  return [...above, ...headed('On your own', shown)]
}
