import type { Command, ScheduledCommand } from '../language/command.ts'
import type { Lab, LabKey } from './lab.ts'

/** The lab's keyboard binding for a `key` command. Undefined for other commands, and for a knob's letter. */
export const pressedKeyOf = ({ keys }: Lab, command: Command): LabKey | undefined =>
  command.verb === 'key' ? keys.find(({ letter }) => letter === command.key) : undefined

/** Expands a key press into the commands bound to it. Any other command expands to itself, to run as soon as it can. */
export const expandKeyPress = (lab: Lab, command: Command): readonly ScheduledCommand[] =>
  pressedKeyOf(lab, command)?.commands ?? [{ do: command, when: { type: 'soon' } }]
