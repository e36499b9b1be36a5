import type { Lab } from '../../lab/definition/lab.ts'
import { LabError } from '../../lab/definition/lab-error.ts'
import type { MachineGoal } from '../../lab/definition/tasks.ts'
import { type CaseRun, type EveryRoutine, formatChoices } from '../../lab/tasks/every-routine.ts'
import { tryCase } from '../../lab/tasks/trial.ts'
import { setupEndUsOf } from '../stage-run.ts'

/**
 * Two cases look the same to the machine if it has met the same situations in both, and taken the same steps. Their
 * pictures must then be equal. The path begins at the goal.
 */
export const pictureErrors = (
  lab: Lab,
  goal: MachineGoal,
  { runs }: EveryRoutine,
  panels: readonly string[],
): readonly LabError[] => {
  if (panels.length === 0) return []
  const { machine } = goal
  const context = { setupEndUs: setupEndUsOf(lab), colourOf: () => undefined, viewpoint: { machine, isOpen: true } }
  const viewOf = ({ decisions, session: { operator, world } }: CaseRun): string =>
    JSON.stringify([decisions, operator!.undecided!.id, world.nodes[machine.node]?.byHand?.taken])
  // The runs of the proof keep nothing for the screen, so these are played again.
  const picturesOf = ({ caseIndex, decisions }: CaseRun): readonly string[] => {
    const { session } = tryCase({ lab, goal, routine: decisions }, machine.cases[caseIndex]!)
    return panels.map(panel => JSON.stringify(session.picture(panel, context) ?? null))
  }
  for (const [first, ...others] of Map.groupBy(
    runs.filter(({ kind }) => kind === 'asks'),
    viewOf,
  ).values()) {
    const pictures = others.length > 0 ? picturesOf(first!) : []
    for (const other of others) {
      const panel = panels[picturesOf(other).findIndex((picture, index) => picture !== pictures[index])]
      if (panel === undefined) continue
      const [one, two] = [first!, other].map(({ caseIndex }) => `"${machine.cases[caseIndex]!.description}"`)
      const when = other.decisions.length > 0 ? `after "${formatChoices(other.decisions)}"` : 'before the first choice'
      const message = `the panel ${panel} differs between cases that look the same to the machine: ${one} and ${two}, ${when}. Draw only what it knows.`
      return [new LabError([machine.picture === null ? 'fog' : 'picture'], message)]
    }
  }
  return []
}
