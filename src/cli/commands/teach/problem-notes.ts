import type { Exercise } from '../../../course/exercises/exercise.ts'
import { hintsOf, incidentOf } from '../../../course/incidents/incident.ts'
import { about } from '../../../course/incidents/shop.ts'
import { labelled, type Note, tipNotes } from './note.ts'

export const exerciseNotes = (exercise: Exercise): readonly Note[] => {
  const broken = exercise.rules[exercise.starter.breaks]
  return [
    ['Say', exercise.about],
    ...labelled('Starter', broken ? [`It breaks the rule "${broken}".`] : []),
    ...tipNotes(exercise.tips),
    ...labelled('Solution', exercise.reasons.split('\n').filter(Boolean)),
  ]
}

export const incidentNotes = (id: string): readonly Note[] => {
  const incident = incidentOf(id)
  const { cause, db } = incident
  return [
    [`Cause ${id}`, about(cause.why, db)],
    ...tipNotes(hintsOf(incident)),
    ['Ask', about(cause.questions.join(' '), db)],
  ]
}
