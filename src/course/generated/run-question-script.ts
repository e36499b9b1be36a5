import type { Lab } from '../../lab/definition/lab.ts'
import { parseScript } from '../../lab/language/script-text.ts'
import { runLab } from '../../lab/run/run-lab.ts'
import type { RunView } from '../../lab/run/run-view.ts'

/**
 * Runs a script for a generated question, without detecting findings or checking goals. With `keepTrace`, the result
 * has the run's events in `trace`. Throws if the script does not parse, which would be a bug in the generator.
 */
export const runQuestionScript = (lab: Lab, script: string, seed: number, { keepTrace = false } = {}): RunView =>
  runLab(
    lab,
    { seed, commands: parseScript(script, lab.names) },
    { findings: [], tracksGoalsAndLinearizability: false, trace: keepTrace },
  )
