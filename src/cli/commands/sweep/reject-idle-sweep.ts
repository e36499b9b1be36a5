import type { Lab } from '../../../lab/definition/lab.ts'
import type { RunInputs } from '../../../lab/run/run-state.ts'
import { startRun } from '../../../lab/run/start-run.ts'
import { UsageError } from '../../usage-error.ts'

/**
 * Throws UsageError if the run has no commands, no script and no workload, because `netsplit sweep` would run for
 * minutes and find nothing. The error suggests keyboard keys to press with `--do`. If none of the lab's keys sends a
 * request, there is nothing to suggest, so nothing is thrown.
 */
export const rejectIdleSweep = (lab: Lab, inputs: RunInputs): void => {
  const isIdle = [inputs.commands ?? [], lab.script, startRun(lab, inputs).workloadStates].every(
    ({ length }) => length === 0,
  )
  const requestKeys = lab.keys.filter(({ commands }) => commands.some(({ do: command }) => command.verb === 'request'))
  if (!isIdle || requestKeys.length === 0) return
  const example = requestKeys.slice(0, 2).map(({ letter }, index) => `${letter}@${(index + 1) * 1000}`)
  throw new UsageError(
    `no client sends a request in these runs of the lab ${lab.id}; say what the clients do, as in --do "${example.join(' ')}"`,
  )
}
