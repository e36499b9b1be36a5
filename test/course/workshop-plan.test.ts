import { expect, it } from 'vitest'
import { chosenCourse } from '../../src/course/workshop/chosen-course.ts'
import { planWorkshop } from '../../src/course/workshop/plan.ts'
import { bundledCourse } from '../support/bundled-course.ts'

const { index } = bundledCourse
const plan = (name, minutes) => planWorkshop(chosenCourse(name, bundledCourse), index, minutes, [])

it.each(index.tracks.map(({ id }) => id))('plans for %s add up, and leave out nothing that fits the spare time', id => {
  for (let minutes = 20; minutes <= 400; minutes += 7) {
    const { slots, leftOut, spare } = plan(id, minutes)
    let now = 5
    for (const slot of slots) {
      expect(slot.at).toBe(now)
      expect(slot.pages?.at(-1).page.task.kind).not.toBe('predict')
      now += slot.minutes
    }
    expect(spare).toBeGreaterThanOrEqual(0)
    expect(now + spare + 5).toBe(minutes)
    expect(leftOut[0]?.minutes ?? Infinity, `${minutes} minutes`).toBeGreaterThan(spare)
    expect(slots.some(({ kind }) => kind === 'break')).toBe(minutes >= 60)
  }
})

it('any track or lesson fills 90 minutes, with an exercise and no page of less than a minute', () => {
  for (const { id } of index.tracks.flatMap(track => [track, ...track.lessons])) {
    const { slots, spare } = plan(id, 90)
    expect(spare, id).toBeLessThan(10)
    expect(
      slots.map(({ kind }) => kind),
      id,
    ).toContain('exercise')
    expect(slots.flatMap(({ pages = [] }) => pages).filter(({ minutes }) => minutes < 1)).toEqual([])
  }
})
