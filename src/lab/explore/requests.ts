import { expandKeyPress } from '../definition/key-press.ts'
import type { Lab } from '../definition/lab.ts'
import type { Command, ScheduledCommand } from '../language/command.ts'

/** A command that makes clients send a request, such as `write(alice x 7)`. */
export type RequestCommand = Extract<Command, { readonly verb: 'request' }>

const isRequest = ({ do: command }: ScheduledCommand): boolean => command.verb === 'request'

/** A command without an `@…` has the default timing, `soon`. */
const hasExplicitTiming = ({ when }: ScheduledCommand): boolean => when.type !== 'soon'

/**
 * Returns the client requests whose possible orders the model checker should explore, or null if any of `commands` has
 * a timing (`@…`) or is not a request.
 *
 * Key presses are expanded into their commands. If `commands` is empty, uses every lab key that only makes requests.
 */
export const requestsToInterleave = (
  lab: Lab,
  commands: readonly ScheduledCommand[],
): readonly RequestCommand[] | null => {
  if (commands.some(hasExplicitTiming)) return null
  const expanded =
    commands.length === 0
      ? lab.keys.filter(key => key.commands.every(isRequest)).flatMap(key => key.commands)
      : commands.flatMap(command => expandKeyPress(lab, command.do))
  return expanded.every(isRequest)
    ? expanded.flatMap(({ do: command }) => (command.verb === 'request' ? [command] : []))
    : null
}

/**
 * The simulated time at which the model checker starts: when the learner takes control of the run (`openAtMs`), or the
 * last fixed time in the lab's script, whichever is later.
 */
export const explorationStartUs = (lab: Lab): number =>
  Math.max((lab.openAtMs ?? 0) * 1000, ...lab.script.map(({ when }) => (when.type === 'at' ? when.atUs : 0)))
