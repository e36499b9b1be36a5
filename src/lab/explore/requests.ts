import type { Lab } from '../definition/lab.ts'
import type { Command, ScheduledCommand } from '../language/command.ts'

export type RequestCommand = Extract<Command, { readonly verb: 'request' }>

/** The commands of a key, or else the command itself. */
export const partsOf = (lab: Lab, { do: command }: ScheduledCommand): readonly ScheduledCommand[] => {
  const key = command.verb === 'key' ? lab.keys.find(({ letter }) => letter === command.key) : undefined
  return key?.commands ?? [{ do: command, when: { type: 'soon' } }]
}

const isRequest = ({ do: command }: ScheduledCommand): boolean => command.verb === 'request'

/**
 * What clients are to ask for in a search: these commands, or without any the requests of the lab's keys, each once. Null where the commands are more
 * than requests at any time: they are one run.
 */
export const requestsIn = (lab: Lab, commands: readonly ScheduledCommand[]): readonly RequestCommand[] | null => {
  if (commands.some(({ when }) => when.type !== 'soon')) return null
  const keys = lab.keys.map(({ commands: own }) => own).filter(own => own.every(isRequest))
  const parts = commands.length === 0 ? keys.flat() : commands.flatMap(command => partsOf(lab, command))
  return parts.every(isRequest)
    ? parts.flatMap(({ do: command }) => (command.verb === 'request' ? [command] : []))
    : null
}

/** When a search begins: when people find the lab, and the commands that belong to every run are over. */
export const beginningOf = (lab: Lab): number =>
  Math.max((lab.openAtMs ?? 0) * 1000, ...lab.script.map(({ when }) => (when.type === 'at' ? when.atUs : 0)))
