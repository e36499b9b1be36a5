import { allLessons, type CourseIndex, type LessonSummary, type Track } from '../../course/catalogue/course.ts'
import { dateOf } from '../../course/incidents/incident.ts'
import { lessonProgress, type Progress } from '../../course/learner/progress.ts'
import { linkedTerms } from '../../course/lesson/prose.ts'
import { quizTopics } from '../../course/quiz/quiz-topic.ts'
import { layoutOf } from '../app/layout.ts'
import type { MenuEntry } from '../app/menu.tsx'
import { type Model, type Screen, shownScreen } from '../app/model.ts'
import { glossaryRows } from '../glossary/glossary-rows.ts'
import { savedResult } from '../incident/incident-state.ts'
import { keymap, type Scope, scopesOf, shownKey } from '../keymap.ts'
import { pageOf } from '../lesson/lesson-state.ts'
import { lookBackEntries } from '../review/look-back.ts'
import { reviewEntries } from '../review/review.ts'
import type { Theme } from '../theme.ts'
import { type Hit, search, searchable } from './search.ts'

/** A screen that is a list to choose from; what the cursor stands on is explained on the stage. */
export interface MenuView {
  readonly title: string
  readonly entries: readonly (MenuEntry & { readonly about: string })[]
}

const SIGNS = { finished: 'event', started: 'half', new: 'open' } as const

const signOf = (lesson: LessonSummary, progress: Progress, { glyph }: Theme): string =>
  glyph[SIGNS[lessonProgress(progress, lesson.id).status]]

const isOpen = (progress: Progress, { id }: LessonSummary): boolean =>
  lessonProgress(progress, id).status !== 'finished'

/** The first lesson after this one that is not finished; from the end of the course it goes on at its beginning. */
export const lessonAfter = (course: CourseIndex, progress: Progress, id: string): LessonSummary | undefined => {
  const lessons = allLessons(course)
  const at = lessons.findIndex(lesson => lesson.id === id)
  return [...lessons.slice(at + 1), ...lessons.slice(0, Math.max(0, at))].find(lesson => isOpen(progress, lesson))
}

/** The lesson that comes next: the one that was left, otherwise the one after it. */
export const nextLesson = (course: CourseIndex, progress: Progress): LessonSummary | undefined => {
  const left = allLessons(course).find(({ id }) => id === progress.position?.lesson)
  return left !== undefined && isOpen(progress, left) ? left : lessonAfter(course, progress, left?.id ?? '')
}

const aboutOf = ({ about, minutes }: LessonSummary): string => `${about} About ${minutes} minutes.`

const lessonEntry = (lesson: LessonSummary, { progress, theme }: Model): MenuView['entries'][number] => ({
  value: lesson.id,
  label: `${signOf(lesson, progress, theme)} ${lesson.title}`,
  about: aboutOf(lesson),
})

/** The lesson to go on with, in one row of the list: a long title stands alone. */
const continueLabel = (lesson: LessonSummary, { progress, theme, size }: Model): string => {
  const isNew = lessonProgress(progress, lesson.id).status === 'new'
  const label = `${isNew ? 'Next:' : 'Continue'} ${lesson.title}`
  return label.length <= layoutOf(size).wordColumns - 2 ? label : `${signOf(lesson, progress, theme)} ${lesson.title}`
}

type Entries = MenuView['entries']

/** The last group on home: what there is besides the course. */
const PLACES: Entries = [
  {
    value: 'sandbox',
    label: 'Sandbox',
    about: 'A cluster of your choice, and every fault there is. Nothing is asked of you.',
  },
  { value: 'gallery', label: 'Gallery', about: 'Runs worth seeing. They play by themselves, and you can step in.' },
  {
    value: 'systems',
    label: 'Real systems',
    about:
      'What MongoDB, PostgreSQL, etcd, Cassandra and others do when the network breaks. Run one, or compare two under the same cut.',
  },
  { value: 'quiz', label: 'Quiz', about: 'Questions about a track, or about fresh runs without end.' },
  { value: 'glossary', label: 'Words', about: 'The words of the field, each in a sentence or two.' },
]

const trackEntry = ({ course, progress, theme }: Model, { id, title, lessons }: Track): Entries[number] => ({
  value: `track ${id}`,
  label: title.padEnd(Math.max(...course.tracks.map(track => track.title.length))),
  mark: lessons.map(lesson => signOf(lesson, progress, theme)).join(''),
  about: lessons.map(({ title, minutes }) => `${title} (${minutes} min)`).join(' · '),
})

const todayEntry = ({ progress, nowMs, theme }: Model): Entries[number] => {
  const isSolved = savedResult(progress, dateOf(nowMs)) !== undefined
  return {
    value: 'today',
    label: `Today's incident${isSolved ? ` ${theme.glyph.ok}` : ''}`,
    about: isSolved
      ? 'You have solved it. There is a new one tomorrow.'
      : 'A shop is in trouble, and you are on call. Find the cause in its logs, metrics and traces. Everybody gets the same incident today. About 5 minutes.',
  }
}

/** The first group on home: what there is to do today. */
const dailyEntries = (model: Model): Entries => {
  const next = nextLesson(model.course, model.progress)
  return [
    ...(next === undefined ? [] : [{ value: 'continue', label: continueLabel(next, model), about: aboutOf(next) }]),
    ...reviewEntries(model),
    todayEntry(model),
  ]
}

const grouped = (...groups: readonly Entries[]): Entries =>
  groups.flatMap((group, index) =>
    group.map((entry, at) => ({ ...entry, last: at === group.length - 1 && index < groups.length - 1 })),
  )

/** Three groups. Where there is no room to unfold a track among them, the rest makes way for its lessons. */
const homeEntries = (model: Model, unfolded: string | null): Entries => {
  const { tracks } = model.course
  const { rows, beside } = layoutOf(model.size)
  const entriesOf = (track: Track): Entries => [
    trackEntry(model, track),
    ...(track.id === unfolded
      ? [...track.lessons.map(lesson => lessonEntry(lesson, model)), ...lookBackEntries(model, track)]
      : []),
  ]
  const places = PLACES.filter(({ value }) => value !== 'gallery' || model.course.gallery.length > 0)
  const daily = dailyEntries(model)
  const all = grouped(daily, tracks.flatMap(entriesOf), places)
  const open = tracks.find(({ id }) => id === unfolded)
  // The glossary is behind `?` as well, so it can spare its row.
  if (open === undefined) return all.length > rows + 1 ? all.filter(({ value }) => value !== 'glossary') : all
  // The longest track decides, so that all tracks unfold in the same way.
  const longest = Math.max(...tracks.map(({ lessons }) => lessons.length)) + 1
  if (daily.length + tracks.length + longest + places.length < rows) return all
  return beside ? grouped(entriesOf(open), places) : entriesOf(open)
}

/** What the search finds: lessons, real systems and words. */
export const hitsOf = (model: Model, query: string): readonly Hit[] => {
  const below = model.screens.at(-2)
  const blocks = below?.kind === 'lesson' ? pageOf(below.state).blocks : []
  const near = [...linkedTerms(blocks), ...linkedTerms(blocks, 'system')]
  return search(searchable(model.course, glossaryRows(model.glossary), model.atlas), query, near)
}

/** Everything else that can be done on the screen below: its text, the lab's other keys, the fixed keys. */
const moreMenu = (model: Model): MenuView => {
  const below = model.screens.at(-2)
  const lesson = below?.kind === 'lesson' ? below.state : null
  const running = below?.kind === 'lesson' || below?.kind === 'sandbox' ? below.state.running : null
  const page = lesson === null ? null : pageOf(lesson)
  const lab = running?.session.lab
  const offered = page?.keys ?? []
  // A question and a prediction are answered before anything is done to a run.
  const isAsked = lesson?.task.kind === 'questions' || lesson?.task.kind === 'predict'
  const letters = [
    ...(lab?.keys ?? []),
    ...(lab?.knobs ?? []).flatMap(knob => (knob.key === null ? [] : [{ letter: knob.key, label: knob.label }])),
  ].filter(({ letter }) => !isAsked && !offered.includes(letter))
  const named = page === null ? [] : linkedTerms([...page.blocks, ...page.more], 'system')
  return {
    title: 'More',
    entries: [
      ...(page !== null && page.more.length > 0
        ? [
            {
              value: 'about',
              label: 'More about this',
              about: 'What this page leaves out. Nobody needs it in order to go on.',
              last: true,
            },
          ]
        : []),
      ...(model.workshop.role === 'alone'
        ? []
        : [{ value: 'go-to', label: '@ go to a lesson and page', about: 'Catch up with the group.' }]),
      ...model.atlas
        .filter(({ id }) => named.includes(id))
        .map(({ id, name, about }) => ({ value: `system ${id}`, label: `About ${name}`, about })),
      ...letters.map(({ letter, label }) => ({
        value: `letter ${letter}`,
        label: `${letter} ${label}`,
        about: 'A key of this lab that the page does not need.',
      })),
      ...(lesson === null
        ? []
        : [{ value: 'sources', label: 'Sources', about: 'Where the facts of this lesson come from.' }]),
      { value: 'glossary', label: 'Words', about: 'The words of the field, each in a sentence or two.' },
      // Where there is no room for them beside the list, the fixed keys are part of it.
      ...(layoutOf(model.size).beside
        ? []
        : keyRows(scopesOf(below ?? shownScreen(model))).map(({ keys, says }) => ({
            value: `key ${keys}`,
            label: `${keys.padEnd(9)} ${says}`,
            about: '',
          }))),
    ],
  }
}

/** The keys that mean the same everywhere. Two that belong together share a row. */
export const keyRows = (scopes: readonly Scope[]): readonly { readonly keys: string; readonly says: string }[] => {
  const rows = new Map<string, readonly string[]>()
  for (const { keys, scope, says } of keymap)
    if (scopes.includes(scope)) rows.set(says, [...(rows.get(says) ?? []), ...keys.slice(0, 1).map(shownKey)])
  return [...rows].map(([says, keys]) => ({ keys: keys.join(' '), says }))
}

/** The list of a screen that is one, or null. */
export const menuOf = (model: Model, screen: Screen): MenuView | null => {
  switch (screen.kind) {
    case 'home':
      return { title: 'netsplit', entries: homeEntries(model, screen.track) }
    case 'labs':
      return {
        title: 'Sandbox',
        entries: model.labs.map(({ name, title, about }) => ({ value: name, label: title, about })),
      }
    case 'gallery':
      return {
        title: 'Gallery',
        entries: model.course.gallery.map(({ id, title, about }) => ({ value: id, label: title, about })),
      }
    case 'systems':
    case 'compare-with':
      return {
        title: screen.kind === 'systems' ? 'Real systems' : `Compare ${screen.first.system.name} with`,
        entries: model.atlas.map(({ id, name, about }) => ({ value: id, label: name, about })),
      }
    case 'topics':
      return {
        title: 'Quiz',
        entries: quizTopics(model.course).map(({ id, title, about }) => ({ value: id, label: title, about })),
      }
    case 'glossary':
      return {
        title: 'Words',
        entries: glossaryRows(model.glossary).map(({ id, term, says }) => ({ value: id, label: term, about: says })),
      }
    case 'search':
      return {
        title: 'Search',
        entries: hitsOf(model, screen.query).map(hit => ({
          value: `${hit.kind} ${'id' in hit ? hit.id : hit.title}`,
          label: hit.title,
          about: hit.says,
        })),
      }
    case 'more':
      return screen.reads === null ? moreMenu(model) : null
    default:
      return null
  }
}
