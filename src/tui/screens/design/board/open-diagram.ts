// The diagram of an open brief, with the selected step or part marked. A queue adds three boxes, and then a small
// terminal has no room for all names. So it shows what comes before the jobs, or the selected job.
import type { DesignPlan } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { carrierOf, type JobStart, jobsAround } from '#/design/reading/steps.ts'
import type { SystemShape } from '#/engine/pictures/shapes/system.ts'
import { hasWholeNames, systemPanel } from '#/tui/stage/diagram/system/system-panel.ts'
import { type Line, line } from '#/tui/terminal/line.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import { bodyColumnsOf } from '#/tui/widgets/screen/layout.ts'
import type { DesignState } from '../design-state.ts'
import { drawDiagram, padRows } from '../page.ts'
import { boardDesignOf, boardSystemOf } from './board-parts.ts'
import { focusedEntryOf, type ListedSubject } from './subject-list.ts'

const withSelection = (system: SystemShape, entry: ListedSubject): SystemShape => {
  if ('part' in entry)
    return { ...system, parts: system.parts.map(part => ({ ...part, isSelected: part.id === entry.part.name })) }
  const { runner, at } = entry.step
  return {
    ...system,
    wires: system.wires.map(wire => ({ ...wire, isOnPath: wire.from === runner.name && wire.to === at.name })),
    pathName: `"${entry.subject.label}"`,
  }
}

const isLegible = (system: SystemShape, { size }: ScreenContext, rows: number): boolean => {
  const view = systemPanel(system).viewAt(bodyColumnsOf(size), rows)
  return view.kind === 'whole' && view.layout.detail.bar > 0 && hasWholeNames(system, view.layout)
}

/** The names of the parts that a job uses, which is given by its first step. Without a job, those that come before. */
const partsOf = (plan: DesignPlan, job: JobStart | undefined): readonly string[] => {
  const calls = [...plan.steps.values()].filter(step => jobsAround(step)[0] === job && carrierOf(step) === step)
  const entrances = job
    ? [job.parent.at]
    : [...plan.parts.values()].filter(({ kind }) => kind === 'clients' || kind === 'balancer')
  return [...entrances, ...calls.flatMap(({ runner, at, target }) => [runner, at, target])].map(({ name }) => name)
}

export const drawOpenDiagram = (state: DesignState, context: ScreenContext, rows: number): readonly Line[] => {
  const [entry, plan] = [focusedEntryOf(state), planOf(boardDesignOf(state))]
  const system = withSelection(boardSystemOf(state), entry)
  if (context.theme.screenReader) return drawDiagram(system, context, rows)
  const jobs = [...new Set([...plan.steps.values()].flatMap(jobsAround))]
  if (jobs.length === 0 || isLegible(system, context, rows)) return padRows(drawDiagram(system, context, rows), rows)
  const job =
    'step' in entry
      ? jobsAround(entry.step)[0]
      : [undefined, ...jobs].find(each => partsOf(plan, each).includes(entry.part.name))
  const names = partsOf(plan, job)
  const parts = system.parts.filter(({ id }) => names.includes(id))
  const wires = system.wires.filter(({ from, to }) => names.includes(from) && names.includes(to))
  const note = `${job ? 'Only this job fits' : 'The jobs do not fit'} here. Press tab for the whole system.`
  return [...padRows(drawDiagram({ ...system, parts, wires }, context, rows - 1), rows - 1), line(note, 'dim')]
}
