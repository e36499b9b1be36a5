import { expandKeyPress } from '../definition/key-press.ts'
import type { Lab } from '../definition/lab.ts'
import type { Command, ScheduledCommand } from '../language/command.ts'

/** A command that makes clients send a request, such as `write(alice x 7)`. */
export type RequestCommand = Extract<Command, { readonly verb: 'request' }>

const isRequest = ({ do: command }: ScheduledCommand): boolean => command.verb === 'request'

/**
 * Extracts the client requests that a search interleaves from `commands`, expanding key presses. If `commands` is
 * empty, it uses every lab key that is bound only to requests.
 *
 * Returns null if a command has a timing (`@…`) or is not a request. The commands then describe one particular run, and
 * leave nothing to search.
 */
export const searchRequestsOf = (lab: Lab, commands: readonly ScheduledCommand[]): readonly RequestCommand[] | null => {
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
 * The simulated time at which a search starts: when the lab opens for the learner, or at the last fixed time in its
 * script, whichever is later.
 */
export const searchStartUs = (lab: Lab): number =>
  Math.max((lab.openAtMs ?? 0) * 1000, ...lab.script.map(({ when }) => (when.type === 'at' ? when.atUs : 0)))
