import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { allLessons } from '../../../../src/course/catalogue/course.ts'
import { EVENT_VERSIONS } from '../../../../src/course/events/progress-event.ts'
import { lessonProgress } from '../../../../src/course/learner/progress.ts'
import { statusOfRoute } from '../../../../src/course/learner/route-progress.ts'
import { mainPath } from '../../../../src/course/lesson/main-path.ts'
import { readArchive } from '../../../../src/course/migrations/archive.ts'
import { changedQuestionIdsOf, indexWithDroppedQuestions } from '../../../../src/course/migrations/dropped-questions.ts'
import { progressOfJournal } from '../../../../src/course/migrations/progress/convert-journal.ts'
import { currentPageOf } from '../../../../src/course/play/page-position.ts'
import { allMissesOf } from '../../../../src/course/review/misses.ts'
import { reviewScheduleOf } from '../../../../src/course/review/schedule.ts'
import { findRoute, pagesOfRoute } from '../../../../src/course/route/route.ts'
import { runToCompletion } from '../../../../src/engine/kernel/sliced.ts'
import { loadMistakes } from '../../../../src/tui/app/effects/load-question.ts'
import { sectionsOfRecord } from '../../../../src/tui/screens/progress/record-lines.ts'
import { bundledCourse } from '../../../support/bundled-course.ts'
import { Trial } from '../../../tui/app/trial.ts'

const { index } = bundledCourse
const essentials = findRoute(index, 'essentials')

const journalOf = name =>
  readFileSync(`test/course/migrations/progress/journals/${name}.jsonl`, 'utf8')
    .split('\n')
    .flatMap(line => (line.trim() ? JSON.parse(line) : []))
    .filter(({ kind }) => kind !== 'epoch')
const learner = name => new Trial(bundledCourse).withJournal(journalOf(name))
const placeOf = ({ lesson }) => ({ lesson: lesson.lesson.id, page: currentPageOf(lesson).id })
const isUnreadBy =
  ({ model }) =>
  ({ lesson, page }) =>
    !lessonProgress(model.progress, lesson).pagesRead.includes(page)
const stamped = (events, versions) =>
  events.map((event, at) => ({ ...event, id: `${at}`, at: new Date(at * 1000).toISOString(), ...versions }))

describe('a place that an earlier release saved', () => {
  it('is kept if the journal says only which pages were opened', () => {
    const lesson = 'start/one-click'
    const events = ['alice-pays', 'be-the-shop'].map(page => ({ kind: 'position', lesson, page }))
    const progress = progressOfJournal(stamped(events, { v: 1 }), bundledCourse)
    expect(lessonProgress(progress, lesson).page).toBe('be-the-shop')
  })

  it('in a lesson whose pages have moved goes on at the first unread one', () => {
    const lesson = 'pacelc/four-quadrants'
    const trial = learner('quad')
    const unread = mainPath(bundledCourse.lesson(lesson).pages)
      .map(({ id }) => ({ lesson, page: id }))
      .find(isUnreadBy(trial))
    expect(placeOf(trial.choose('continue'))).toEqual(unread)
    expect(trial.model.notice).toBeNull()
  })

  it.each([
    ['tour', 'eight-fallacies'],
    ['switched', 'essentials'],
  ])("on a route goes on at the first unread page of today's story (%s)", (name, id) => {
    const trial = learner(name)
    const unread = pagesOfRoute(findRoute(index, id)).find(isUnreadBy(trial))
    expect(placeOf(trial.choose('continue'))).toEqual(unread)
  })

  it('is replaced by one that this release saves, wherever that is', () => {
    const lesson = 'pacelc/four-quadrants'
    const page = bundledCourse.lesson(lesson).pages[5].id
    const later = { kind: 'position', lesson, page, id: 'new', at: '2030-01-01T00:00:00.000Z', ...EVENT_VERSIONS }
    expect(lessonProgress(progressOfJournal([...journalOf('quad'), later], bundledCourse), lesson).page).toBe(page)
  })
})

it.each(['essentials-finished', 'last-page-only'])('a finished story has one row, with its score (%s)', name => {
  const { model } = learner(name)
  const rows = sectionsOfRecord(model).flatMap(section => section.rows.filter(row => row.startsWith(essentials.title)))
  expect(rows).toEqual([`${essentials.title}: done; last quiz 1 of 6 right`])
})

it('a journal that only this release wrote needs nothing of an earlier course', () => {
  const events = stamped(journalOf('essentials-finished'), EVENT_VERSIONS)
  const course = { index, former: () => expect.unreachable() }
  expect(statusOfRoute(essentials, progressOfJournal(events, course))).toBe('started')
})

describe('a mistake of an earlier release', () => {
  const LESSON = 'cap/cp-or-ap'
  const { questions } = readArchive()[0]
  const archived = Object.values(questions[LESSON])
  const [question] = archived.find(({ traits }) => traits?.kind === 'single').variants
  const {
    variants: [prediction],
    optionIds,
  } = archived.find(({ variants }) => variants[0].id.startsWith('prediction:'))
  const indexOf = ({ options }, right) => options.findIndex(option => Boolean(option.right) === right)
  const answered = right => {
    const answer = { kind: 'choices', choices: [indexOf(question, right)] }
    return { kind: 'answered', lesson: LESSON, item: question.id, answer, right, certainty: 2, attempt: 1 }
  }
  const predicted = {
    lesson: LESSON,
    prediction: prediction.id.split(':')[1],
    option: optionIds[indexOf(prediction, false)],
  }
  const events = stamped(
    [
      answered(false),
      { kind: 'predicted', ...predicted, certainty: 2 },
      { kind: 'observed', ...predicted, truth: optionIds[indexOf(prediction, true)] },
    ],
    { v: 1 },
  )

  /** The course as the build would compile it, had a writer given the lesson these questions. */
  const courseWith = (quiz, predictions) => {
    const lesson = { ...bundledCourse.lesson(LESSON), quiz }
    const rewritten = { ...lesson, lab: { ...lesson.lab, predictions } }
    const summary = { questionIds: quiz.map(({ id }) => id), predictionIds: predictions.map(({ id }) => id) }
    const tracks = [{ id: 'cap', lessons: [{ ...allLessons(index).find(({ id }) => id === LESSON), ...summary }] }]
    const course = {
      ...bundledCourse,
      index: { ...index, tracks, chapterGroups: [] },
      lesson: id => (id === LESSON ? rewritten : bundledCourse.lesson(id)),
    }
    const former = { ...bundledCourse.former(), changedQuestionIds: changedQuestionIdsOf(course, questions) }
    return { ...course, index: indexWithDroppedQuestions(course, questions), former: () => former }
  }
  const dropped = courseWith([], [])
  const changed = courseWith(
    [{ ...question, stem: 'Something else?', options: question.options.toReversed() }],
    [{ id: predicted.prediction, ask: 'Something else?', options: [] }],
  )

  it.each([
    ['dropped', dropped],
    ['changed', changed],
  ])('keeps its text when the question is %s', (_, course) => {
    const misses = allMissesOf(course.index, progressOfJournal(events, course))
    expect(runToCompletion(loadMistakes(course, misses))).toMatchObject(
      [prediction, question].map(asked => ({
        question: asked.stem,
        wrongAnswer: asked.options[indexOf(asked, false)].say,
        topic: { id: LESSON },
      })),
    )
  })

  it('comes back in the review after its question is dropped, but only until it is put right', () => {
    const inReview = journal =>
      reviewScheduleOf(dropped.index, progressOfJournal(journal, dropped)).map(({ questionId }) => questionId)
    const later = { ...answered(true), quiz: 'review', id: 'new', at: '2030-01-01T00:00:00.000Z', ...EVENT_VERSIONS }
    expect(inReview(events)).toEqual([prediction.id, question.id])
    expect(inReview([...events, later])).toEqual([prediction.id])
  })
})
