import { formatSuggestion } from '../../kernel/suggestion.ts'
import { parseCondition } from '../language/condition-text.ts'
import { parseMessageSelector } from '../language/message-selector.ts'
import { parseScript } from '../language/script-text.ts'
import type { Lab } from './lab.ts'
import type { DefinitionPath } from './lab-error.ts'
import { LabError, withLabErrorPath } from './lab-error.ts'

const requireOneOf = (name: string, known: readonly string[], what: string, path: DefinitionPath): void => {
  if (!known.includes(name))
    throw new LabError(['handsOn', ...path], `there is no ${what} "${name}"; ${formatSuggestion(name, known)}`)
}

/** Throws LabError. */
export const validateHandsOn = ({ definition, names, knobs, panels: labPanels }: Lab): void => {
  const { panels = {}, people = [], repairs = {}, messages = {} } = definition.handsOn ?? {}
  for (const [name, { people: drawn = [], machines = [], standIn = 'map' }] of Object.entries(panels)) {
    requireOneOf(name, [...labPanels.keys()], 'panel', ['panels', name])
    requireOneOf(standIn, ['map', ...labPanels.keys()], 'panel', ['panels', name, 'standIn'])
    for (const server of machines) requireOneOf(server, names.servers, 'machine', ['panels', name, 'machines'])
    for (const client of drawn) requireOneOf(client, names.clients, 'client', ['panels', name, 'people'])
  }
  for (const [entry, { keys }] of people.entries())
    for (const [index, { key, do: script }] of keys.entries()) {
      const path = ['handsOn', 'people', entry, 'keys', index]
      const commands = withLabErrorPath([...path, 'do'], () => parseScript(script, names))
      if (
        commands.length === 0 ||
        commands.some(({ do: { verb }, when }) => verb !== 'request' || when.type !== 'soon')
      )
        throw new LabError(
          [...path, 'do'],
          'a person can only make requests, and at once; write it like read(bob room).',
        )
      if (keys.findIndex(other => other.key === key) < index)
        throw new LabError([...path, 'key'], `the key ${key} is taken; choose another letter.`)
    }
  for (const text of Object.keys(messages))
    withLabErrorPath(['handsOn', 'messages', text], () => parseMessageSelector(text, names))
  for (const [name, { to, when }] of Object.entries(repairs)) {
    if (when !== undefined) withLabErrorPath(['handsOn', 'repairs', name, 'when'], () => parseCondition(when, names))
    requireOneOf(name, Object.keys(names.knobs), 'knob', ['repairs', name])
    requireOneOf(to, names.knobs[name]!, 'value', ['repairs', name, 'to'])
    if (!knobs.some(knob => knob.name === name && knob.canChangeDuringRun))
      throw new LabError(
        ['handsOn', 'repairs', name],
        `the knob ${name} cannot change during a run; leave it out here.`,
      )
  }
}
