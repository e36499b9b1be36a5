import type { Lab } from '../../../engine/lab/definition/lab.ts'
import { LabError } from '../../../engine/lab/definition/lab-error.ts'
import type { ScheduledCommand } from '../../../engine/lab/language/command.ts'
import { formatCommand } from '../../../engine/lab/language/command-text.ts'
import { parseKnobsAndScript } from '../../../engine/lab/language/script-text.ts'
import type { Page } from '../../lesson/page.ts'
import { pageOfGoal } from '../../lesson/tasks-in-use.ts'

const textsOf = (commands: readonly ScheduledCommand[]): readonly string[] => commands.map(one => formatCommand(one.do))

/** A wrong attempt that leaves out its page's `start:` fails for that reason alone, and so proves nothing. */
export const wrongAttemptWarnings = (lab: Lab, pages: readonly Page[]): readonly LabError[] =>
  lab.goals.flatMap(({ id, solution, wrongAttempts }, goalIndex) => {
    const start = pageOfGoal(pages, id)?.startScript
    if (!start) return []
    const solved = textsOf(solution.commands)
    const needed = textsOf(parseKnobsAndScript(start, lab.names).commands ?? []).filter(text => solved.includes(text))
    return wrongAttempts.flatMap(({ commands }, index) =>
      needed.every(text => textsOf(commands).includes(text))
        ? []
        : new LabError(
            ['goals', goalIndex, 'wrong', index],
            `no learner can make this attempt, because it leaves out the page's "start: ${start}"; repeat that in it.`,
          ),
    )
  })
