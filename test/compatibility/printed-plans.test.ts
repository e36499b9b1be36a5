import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { allLessons } from '../../src/course/catalogue/course.ts'
import { corePagesOf } from '../../src/course/lesson/core-pages.ts'
import { findPage } from '../../src/course/lesson/lesson.ts'
import { findRoute } from '../../src/course/route/route.ts'
import { resolveChosenCourse } from '../../src/course/workshop/chosen-course.ts'
import { temporary } from '../e2e/tutor.ts'
import { builtCourse } from './built-course.ts'
import { samplesOf } from './samples.ts'

const idsOf = items => items.map(({ id }) => id)

describe.each(samplesOf('plans'))('the plan %s of %s', (name, _release, before) => {
  it('opens the same lessons and exercises, with every page that it had', () => {
    const plan = resolveChosenCourse(name, builtCourse)
    expect(idsOf(allLessons(plan.index))).toEqual(Object.keys(before.lessons))
    expect(idsOf(plan.listedExercises)).toEqual(before.exercises)
    for (const [id, pages] of Object.entries(before.lessons)) {
      const shown = plan.lesson(id).pages.filter(({ skipped }) => !skipped)
      expect(idsOf(shown), id).toEqual(expect.arrayContaining(pages))
    }
  })
})

it.each(samplesOf('cores'))('the lesson %s of %s keeps its core', (id, _release, pages) => {
  expect(corePagesOf(builtCourse.lesson(id)).map(({ pageId }) => pageId)).toEqual(pages)
})

it.each(samplesOf('routes'))('the route %s of %s keeps its stops, their pages and its quiz', (id, _release, before) => {
  const { stops, questions } = findRoute(builtCourse.index, id)
  for (const { number, lesson, pages } of before.stops) {
    expect(stops[number - 1]?.lesson).toBe(lesson)
    const shown = stops[number - 1].shownPages.map(({ pageId }) => pageId)
    expect(shown, lesson).toEqual(pages)
  }
  // A route is finished once all its questions are answered, so a new question would undo that.
  expect(questions.map(({ ownerId, questionId }) => `${ownerId} ${questionId}`)).toEqual(before.questions)
})

it.each(samplesOf('lock-codes'))('the lesson %s of %s keeps the lock code of each page', (id, _release, before) => {
  const pages = Object.keys(before)
  const file = join(temporary(), 'locked.yaml')
  writeFileSync(file, JSON.stringify({ title: 'Locked', lessons: [{ lesson: id, locked: pages }] }))
  const lesson = resolveChosenCourse(file, builtCourse).lesson(id)
  expect(Object.fromEntries(pages.map(page => [page, findPage(lesson, page).unlockCode]))).toEqual(before)
})
