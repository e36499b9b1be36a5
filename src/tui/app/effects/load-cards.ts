import type { Course } from '../../../course/catalogue/course-content.ts'
import type { CardRef } from '../../../course/lesson/card.ts'
import { explaining } from '../../screens/explain/explain-state.ts'
import type { AppMessage } from '../app-message.ts'

export const loadCards = (course: Course, refs: readonly CardRef[]): AppMessage => {
  const state = explaining(
    refs.flatMap(({ lesson, id }) => course.lesson(lesson).cards?.find(card => card.id === id) ?? []),
  )
  return state ? { type: 'cards-loaded', state } : { type: 'notice', sentence: 'That card no longer exists.' }
}
