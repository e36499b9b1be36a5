import type { TaskOf } from '../../../../course/play/task.ts'
import { line } from '../../../terminal/line.ts'
import { savedIncidentShareText } from '../../incident/incident-entries.ts'
import { type PageState, withTaskChanges } from '../page-state.ts'
import { skipOnEnter, type TaskKind, turnPageOnEnter } from './task-kind.ts'

export interface IncidentsTask extends TaskOf<'incidents'> {
  readonly solved: readonly string[]
}

const isFinished = ({ task }: PageState<IncidentsTask>): boolean => task.incidents.every(id => task.solved.includes(id))

export const incidentsKind: TaskKind<IncidentsTask> = {
  start: (task, _, progress) => ({
    ...task,
    solved: task.incidents.filter(id => savedIncidentShareText(progress, id) !== undefined),
  }),
  isFinished,
  enter: state =>
    isFinished(state)
      ? turnPageOnEnter()
      : skipOnEnter({ label: 'skip them' }, 'An incident is still open. Press its number, or enter again to skip it.'),
  onKey: (state, { id }) => (state.task.incidents.includes(id) ? { state, incident: id } : null),
  onSaved(state, events) {
    const solved = events.flatMap(event => (event.kind === 'incident-solved' ? event.incident : []))
    return withTaskChanges(state, { solved: [...state.task.solved, ...solved] })
  },
  lines: ({ task }) =>
    task.incidents.map(id => [
      ...line(`${id} `, 'key'),
      ...(task.solved.includes(id) ? line(`Incident ${id} ✓ solved`, 'ok') : line(`Take incident ${id}`)),
    ]),
  keyHints: ({ task }, enter) => [{ key: task.incidents.join(' '), label: 'take an incident', isWayOn: true }, enter],
  options: ({ task }) => ({ id: 'incidents', digits: task.incidents.map(Number) }),
}
