import { type NodeId, nodeId } from '../../kernel/ids.ts'
import { formatSuggestion } from '../../kernel/suggestion.ts'
import type { Lab } from '../definition/lab.ts'
import { type DefinitionPath, LabError } from '../definition/lab-error.ts'
import type { GoalDefinition } from '../definition/task-schema.ts'
import type { Fog, MachineCase } from '../definition/tasks.ts'

const FACTS_OF_LINKS = ['cuts', 'delays']

/** The settings that some cases have and others lack, or that a command changes. */
const hiddenSettingsOf = (cases: readonly MachineCase[], knobs: Lab['knobs']): Fog['hiddenSettings'] =>
  knobs.flatMap(({ name, initial }) => {
    const values = new Set(
      cases.flatMap(({ run }) => [
        run.settings[name] ?? initial,
        ...run.commands.flatMap(({ do: command }) =>
          command.verb === 'set' && command.knob === name ? command.value : [],
        ),
      ]),
    )
    return values.size > 1 ? [...values].map(value => ({ knob: name, value })) : []
  })

export const resolveFog = (
  { fog = false }: GoalDefinition,
  you: NodeId,
  cases: readonly MachineCase[],
  { nodes, knobs }: Pick<Lab, 'nodes' | 'knobs'>,
  path: DefinitionPath,
): Fog | null => {
  if (fog === false) return null
  const told = fog === true ? [] : fog.except
  const known = [...FACTS_OF_LINKS, ...nodes.map(({ id }) => id)]
  const stranger = told.findIndex(name => !known.includes(name))
  if (stranger >= 0)
    throw new LabError(
      [...path, 'fog', 'except', stranger],
      `"${told[stranger]}" is not a node, "cuts" or "delays"; ${formatSuggestion(told[stranger]!, known)}`,
    )
  const inSight = [you, ...told.filter(name => !FACTS_OF_LINKS.includes(name)).map(nodeId)]
  return {
    nodes: inSight,
    clients: nodes.filter(({ homeServer }) => homeServer === you).map(({ id }) => id),
    showsCuts: told.includes('cuts'),
    showsDelays: told.includes('delays'),
    hiddenSettings: hiddenSettingsOf(cases, knobs),
  }
}
