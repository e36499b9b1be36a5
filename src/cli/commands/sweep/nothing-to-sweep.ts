import type { Lab } from '../../../lab/definition/lab.ts'
import { createRun } from '../../../lab/run/create-run.ts'
import type { RunInputs } from '../../../lab/run/run-state.ts'
import { UsageError } from '../../usage-error.ts'

/**
 * If the user has forgotten `--do`, the sweep would run for minutes and find nothing. A lab whose keys send requests
 * expects somebody to press them.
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
