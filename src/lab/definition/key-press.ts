import type { Command, ScheduledCommand } from '../language/command.ts'
import type { Lab, LabKeyBinding } from './lab.ts'

/**
 * The entry of the lab's `keys` that a `key` command presses. Undefined if the command is of another kind, or if its
 * letter is bound to a knob.
 */
export const labKeyBindingOf = ({ keys }: Lab, command: Command): LabKeyBinding | undefined =>
  command.verb === 'key' ? keys.find(({ letter }) => letter === command.key) : undefined

/**
 * Expands a key press into the commands that are bound to the key. Any other command is returned alone, scheduled to
 * run as soon as possible.
 */
export const expandKeyPress = (lab: Lab, command: Command): readonly ScheduledCommand[] =>
  labKeyBindingOf(lab, command)?.commands ?? [{ do: command, when: { type: 'soon' } }]
