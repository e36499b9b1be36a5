import type { Lab } from '../../../lab/definition/lab.ts'
import type { RunChoice } from '../../../lab/run/run-state.ts'
import { startRun } from '../../../lab/run/start-run.ts'
import { UsageError } from '../../usage-error.ts'

/**
 * Throws UsageError if no client would do anything in the run (it has no commands, script or workload), because a sweep
 * would take minutes to find nothing. A lab with no keys that send requests is let through, since there is no `--do` to
 * suggest for it.
 */
export const requireActivity = (lab: Lab, choice: RunChoice): void => {
  const isIdle = [choice.commands ?? [], lab.script, startRun(lab, choice).workloads].every(
    ({ length }) => length === 0,
  )
  const requestKeys = lab.keys.filter(({ commands }) => commands.some(({ do: command }) => command.verb === 'request'))
  if (!isIdle || requestKeys.length === 0) return
  const example = requestKeys.slice(0, 2).map(({ letter }, index) => `${letter}@${(index + 1) * 1000}`)
  throw new UsageError(
    `no client sends a request in these runs of the lab ${lab.id}; say what the clients do, as in --do "${example.join(' ')}"`,
  )
}
