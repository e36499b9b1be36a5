import { expandKeyPress } from '../definition/key-press.ts'
import type { Lab } from '../definition/lab.ts'
import type { Command, ScheduledCommand } from '../language/command.ts'

/** A command that makes clients send a request, such as `write(alice x 7)`. */
export type RequestCommand = Extract<Command, { readonly verb: 'request' }>

const isRequest = ({ do: command }: ScheduledCommand): boolean => command.verb === 'request'

/**
 * The client requests for the model checker to interleave: those in `commands`, with key presses expanded. If
 * `commands` is empty, they come from every lab key that is bound only to requests.
 *
 * Returns null if a command has a timing (`@…`) or is not a request. The commands then describe one particular run, and
 * leave nothing to search.
 */
export const requestsToInterleave = (
  lab: Lab,
  commands: readonly ScheduledCommand[],
): readonly RequestCommand[] | null => {
  if (commands.some(({ when }) => when.type !== 'soon')) return null
  const keys = lab.keys
    .map(({ commands: keyCommands }) => keyCommands)
    .filter(keyCommands => keyCommands.every(isRequest))
  const parts = commands.length === 0 ? keys.flat() : commands.flatMap(command => expandKeyPress(lab, command.do))
  return parts.every(isRequest)
    ? parts.flatMap(({ do: command }) => (command.verb === 'request' ? [command] : []))
    : null
}

/**
 * The simulated time at which the model checker starts: when the learner takes control of the run (`openAtMs`), or the
 * last fixed time in the lab's script, whichever is later.
 */
export const explorationStartUs = (lab: Lab): number =>
  Math.max((lab.openAtMs ?? 0) * 1000, ...lab.script.map(({ when }) => (when.type === 'at' ? when.atUs : 0)))
