import { assertNever } from '../../kernel/assert-never.ts'
import { formatPercent } from '../../kernel/format-number.ts'
import type { MessageId } from '../../kernel/ids.ts'
import { labKeyBindingOf } from '../definition/key-press.ts'
import type { Lab } from '../definition/lab.ts'
import type { Command } from '../language/command.ts'
import { formatCommand } from '../language/command-text.ts'
import { formatNodeSet, type NodeSetExpression } from '../language/node-set.ts'

const formatNodes = (set: NodeSetExpression): string => formatNodeSet(set).replaceAll(',', ' ')

/** `_` stands for the messages that the command acts on. */
const MESSAGE_TEMPLATES = {
  hold: 'hold back _',
  release: 'release _',
  deliver: 'deliver _ at once',
  drop: 'lose _',
  duplicate: 'send _ twice',
  garble: 'flip a bit of _',
} as const

const describeMessageId = (id: MessageId): string => id.replace(/^(.*)>(.*)#.*$/, "$1's message to $2")

const describeLinkChange = (links: string, set: Extract<Command, { verb: 'link' }>['set']): string => {
  if (set === 'default') return `restore ${links}`
  if (set.loss !== undefined) return `lose ${formatPercent(set.loss)} of the messages on ${links}`
  if (set.duplicate !== undefined) return `duplicate ${formatPercent(set.duplicate)} of the messages on ${links}`
  if (set.reorder !== undefined) return `reorder the messages on ${links}`
  return set.latencyMs === undefined ? `change ${links}` : `change the latency of ${links}`
}

const describeClockChange = (clock: string, { stepMs = 0, ratePpm }: Extract<Command, { verb: 'clock' }>): string => {
  if (ratePpm === undefined) return `set ${clock} ${Math.abs(stepMs) / 1000} s ${stepMs < 0 ? 'back' : 'ahead'}`
  return `make ${clock} run ${ratePpm === 0 ? 'at normal speed' : ratePpm > 0 ? 'fast' : 'slow'}`
}

export const describeCommand = (command: Command): string => {
  switch (command.verb) {
    case 'cut':
      return command.sides.length === 1
        ? `cut ${formatNodes(command.sides[0] ?? [])} off`
        : `cut ${command.sides.map(formatNodes).join(command.oneWay ? ' > ' : ' | ')}`
    case 'heal':
      return command.sides.length === 0 ? 'repair the network' : `repair ${command.sides.map(formatNodes).join(' | ')}`
    case 'crash':
    case 'resume':
      return `${command.verb} ${formatNodes(command.nodes)}`
    case 'restart':
      return `restart ${formatNodes(command.nodes)}${command.disk === 'lost' ? ' with an empty disk' : ''}`
    case 'pause':
      return `freeze ${formatNodes(command.nodes)}${command.forMs === undefined ? '' : ` for ${command.forMs / 1000} s`}`
    case 'slow':
      return command.costMs === 0
        ? `make ${formatNodes(command.nodes)} fast again`
        : `slow ${formatNodes(command.nodes)} down`
    case 'omit': {
      const verb = command.direction === 'send' ? 'sends' : 'receives'
      return command.probability === 0
        ? `let ${formatNodes(command.nodes)} ${command.direction === 'send' ? 'send' : 'receive'} again`
        : `lose what ${formatNodes(command.nodes)} ${verb}`
    }
    case 'clock':
      return describeClockChange(`the clock of ${formatNodes(command.nodes)}`, command)
    case 'corrupt':
    case 'flip':
      return `corrupt the ${command.path[0] === 'disk' ? 'disk' : 'memory'} of ${formatNodes(command.nodes)}`
    case 'lie':
      return `make ${formatNodes(command.nodes)} lie`
    case 'honest':
      return `make ${formatNodes(command.nodes)} honest again`
    case 'set':
      return `set ${command.knob} to ${command.value}`
    case 'message':
      return MESSAGE_TEMPLATES[command.do].replace(
        '_',
        'id' in command.selector
          ? describeMessageId(command.selector.id)
          : formatCommand(command)
              .replace(/^[a-z]+\(|\)$/g, '')
              .replace(/^all$/, command.do === 'release' ? 'the delayed messages' : 'all messages'),
      )
    case 'link':
      return describeLinkChange(command.sides.map(formatNodes).join(command.oneWay ? ' > ' : ' | '), command.set)
    case 'request':
    case 'address':
    case 'key':
      return formatCommand(command)
    default:
      return assertNever(command)
  }
}

export const describeCommandOrKeyPress = (lab: Lab, command: Command): string => {
  if (command.verb !== 'key') return describeCommand(command)
  const pressed = labKeyBindingOf(lab, command)
  const first = pressed?.commands[0]?.do
  if (first !== undefined && first.verb !== 'request') return describeCommand(first)
  // `describeCommand` would print a request in script syntax, which is harder to read than the label.
  const keyOrKnob = pressed ?? lab.knobs.find(({ key }) => key === command.key)
  return keyOrKnob?.label ?? `key ${command.key}`
}
