import type { ScheduledCommand } from '../language/command.ts'
import type { Condition, Deadline, Deadlines } from '../language/condition.ts'
import { formatCondition, parseCondition } from '../language/condition-text.ts'
import type { LabNames } from '../language/lab-names.ts'
import { ScriptError } from '../language/scanner.ts'
import { replaceWildcardWithNode } from '../language/wildcard.ts'
import type { Lab } from './lab.ts'
import type { LabDefinition } from './lab-schema.ts'
import { stringsIn } from './strings-in.ts'

export const mayHaveDeadline = (text: string): boolean => /\bbefore\s+\d|\bever\s*\(/.test(text)

export const deadlinesIn = (condition: Condition): readonly (readonly [string, Deadline])[] => [
  ...('of' in condition ? [condition.of].flat().flatMap(deadlinesIn) : []),
  ...(condition.type === 'before' ? [[formatCondition(condition), condition] as const] : []),
]

export const deadlinesOfCommands = (commands: readonly ScheduledCommand[]): Deadlines =>
  new Map(commands.flatMap(({ when }) => (when.type === 'when' ? deadlinesIn(when.condition) : [])))

/**
 * The deadlines that every run of a lab has to watch from its start. Each text of the definition is tried as a
 * condition, because panels parse their own, some of them once for each node.
 */
export const resolveDeadlines = (
  definition: LabDefinition,
  names: LabNames,
  { script, keys, goals }: Pick<Lab, 'script' | 'keys' | 'goals'>,
): Deadlines => {
  const commands = [script, ...keys.map(key => key.commands), ...goals.map(goal => goal.solution.commands)].flat()
  const nodes = [...names.servers, ...names.clients]
  const texts = stringsIn(definition, mayHaveDeadline).flatMap(([, text]) => [
    text,
    ...nodes.map(node => replaceWildcardWithNode(text, node)),
  ])
  const inTexts = [...new Set(texts)].flatMap(text => {
    try {
      return deadlinesIn(parseCondition(text, names))
    } catch (error) {
      if (error instanceof ScriptError) return []
      throw error
    }
  })
  return new Map([...inTexts, ...deadlinesOfCommands(commands)])
}
