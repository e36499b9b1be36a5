import { runLab } from '../../../lab/run/run-lab.ts'
import { printRunCode } from '../../../lab/session/run-code.ts'
import type { ChosenRun } from '../../chosen-run.ts'

/** `netsplit run` may take its time: the checkers get more steps than on the screen. */
const STEPS_OF_A_CHECKER = 500_000

/** Makes the run. All members but `story` are printed by `--format json`, so they are added to and never changed. */
export const runReport = ({ lab, seed, settings, commands, endUs }: ChosenRun) => {
  const run = runLab(lab, { seed, settings, commands, untilUs: endUs }, { trace: true, telling: true })
  const goals = lab.goals.map(({ id, say }) => {
    const reached = run.goals[id] ?? null
    return { id, say, reached: reached !== null, atUs: reached?.atUs ?? null }
  })
  return {
    code: printRunCode(lab, { seed, settings, commands, endUs }),
    lab: lab.id,
    seed,
    nowUs: run.nowUs,
    trace: run.trace,
    history: run.history,
    phenomena: run.phenomena,
    verdicts: run.verdicts(STEPS_OF_A_CHECKER),
    goals,
    story: run.story,
    skipped: run.log.flatMap(({ text, why }) => (why === null ? [] : [{ command: text, why }])),
  }
}

export type RunReport = ReturnType<typeof runReport>
