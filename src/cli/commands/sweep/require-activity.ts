import type { Lab } from '../../../lab/definition/lab.ts'
import type { RunInputs } from '../../../lab/run/run-state.ts'
import { startRun } from '../../../lab/run/start-run.ts'
import { UsageError } from '../../usage-error.ts'

/**
 * Throws UsageError if no client would send a request in the run, because `netsplit sweep` would spend minutes
 * repeating it and find nothing. The error suggests key presses for `--do`, so it is thrown only if the lab has a key
 * press that sends a request.
 */
export const requireClientActivity = (lab: Lab, choice: RunInputs): void => {
  const isIdle = [choice.commands ?? [], lab.script, startRun(lab, choice).workloadStates].every(
    ({ length }) => length === 0,
  )
  const requestKeys = lab.keys.filter(({ commands }) => commands.some(({ do: command }) => command.verb === 'request'))
  if (!isIdle || requestKeys.length === 0) return
  const example = requestKeys.slice(0, 2).map(({ letter }, index) => `${letter}@${(index + 1) * 1000}`)
  throw new UsageError(
    `no client sends a request in these runs of the lab ${lab.id}; say what the clients do, as in --do "${example.join(' ')}"`,
  )
}
