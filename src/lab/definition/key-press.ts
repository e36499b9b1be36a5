import type { Command, ScheduledCommand } from '../language/command.ts'
import type { Lab, LabKey } from './lab.ts'

/** The lab key that a command presses. Undefined for any other command, including the press of a knob's letter. */
export const pressedKeyOf = ({ keys }: Lab, command: Command): LabKey | undefined =>
  command.verb === 'key' ? keys.find(({ letter }) => letter === command.key) : undefined

/** Expands a key press into the key's commands. Any other command expands to itself, with the timing `soon`. */
export const expandKeyPress = (lab: Lab, command: Command): readonly ScheduledCommand[] =>
  pressedKeyOf(lab, command)?.commands ?? [{ do: command, when: { type: 'soon' } }]
