import type { Command, ScheduledCommand } from '../language/command.ts'
import type { Lab, LabKeyBinding } from './lab.ts'

/** Undefined if the command is no key press, or if its letter is bound to a knob. */
export const labKeyBindingOf = ({ keys }: Lab, command: Command): LabKeyBinding | undefined =>
  command.verb === 'key' ? keys.find(({ letter }) => letter === command.key) : undefined

export const expandKeyPress = (lab: Lab, command: Command): readonly ScheduledCommand[] =>
  labKeyBindingOf(lab, command)?.commands ?? [{ do: command, when: { type: 'soon' } }]

/** The commands, with each key press replaced by what its key does. */
export const partsOf = (lab: Lab, commands: readonly Command[]): readonly Command[] =>
  commands.flatMap(command => expandKeyPress(lab, command).map(part => part.do))
