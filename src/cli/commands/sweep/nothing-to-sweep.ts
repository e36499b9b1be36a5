import type { Lab } from '../../../lab/definition/lab.ts'
import { createRun } from '../../../lab/run/create-run.ts'
import type { RunInputs } from '../../../lab/run/run-state.ts'
import { UsageError } from '../../usage-error.ts'

/**
 * Throws UsageError if the user seems to have forgotten `--do`, because `netsplit sweep` would then run for minutes and
 * find nothing. That is assumed if both of these hold:
 * - The run has no commands, no script and no workload.
 * - The lab has keys that send requests, so it expects somebody to press them. The error suggests up to two of them.
 */
export const throwIfNothingToSweep = (lab: Lab, inputs: RunInputs): void => {
  const isEmptyRun = [inputs.commands ?? [], lab.script, createRun(lab, inputs).workloadStates].every(
    ({ length }) => length === 0,
  )
  const requestKeys = lab.keys.filter(({ commands }) => commands.some(({ do: command }) => command.verb === 'request'))
  if (!isEmptyRun || requestKeys.length === 0) return
  const example = requestKeys.slice(0, 2).map(({ letter }, index) => `${letter}@${(index + 1) * 1000}`)
  throw new UsageError(
    `no client sends a request in these runs of the lab ${lab.id}; say what the clients do, as in --do "${example.join(' ')}"`,
  )
}
