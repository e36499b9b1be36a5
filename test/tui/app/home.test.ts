import { stripVTControlCharacters } from 'node:util'
import { expect, test } from 'vitest'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from './trial.ts'

const course = bundledCourse

test('every lesson of a track can be read on home, in its own row', () => {
  const trial = new Trial(course).press('escape')
  for (const { id, lessons } of course.index.tracks) {
    trial.choose(`track ${id}`)
    const rows = trial.rows.map(row => stripVTControlCharacters(row).slice(0, 32).trim())
    const shown = lessons.filter(({ title }) => rows.some(row => row.endsWith(title)))
    expect(shown.map(({ title }) => title)).toEqual(lessons.map(({ title }) => title))
    expect(rows).toEqual(expect.arrayContaining(['Sandbox', 'Quiz', 'Words']))
    trial.choose(`track ${id}`)
  }
})

test('home says what each track is about', () => {
  const trial = new Trial(course)
  for (const { id, about } of course.index.tracks)
    expect(trial.send({ type: 'highlighted', value: `track ${id}` }).rows.join()).toContain(about!.slice(0, 30))
})

test('on a small screen the last places are one step further', () => {
  const trial = new Trial(course, { columns: 60, rows: 18 })
  expect(trial.rows.join()).toMatch(/Exercises.*Sandbox.*More/)
  expect(trial.choose('track +').rows.join()).toMatch(/Gallery.*Real systems.*Quiz.*Words/)
})
