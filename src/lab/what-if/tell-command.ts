import { formatPercent } from '../../kernel/format-number.ts'
import { groupBy } from '../../kernel/group-by.ts'
import { type MessageId, type NodeId, nodeId } from '../../kernel/ids.ts'
import { joinWithAnd } from '../../kernel/join-words.ts'
import { formatUsAsSeconds } from '../../kernel/time.ts'
import { formatInUnit } from '../../kernel/units.ts'
import type { SimSpec } from '../../sim/spec.ts'
import type { KnobValue, Lab } from '../definition/lab.ts'
import { countsHours, formatWholeHours, type TimeUnit, timeUnitOf } from '../definition/time-unit.ts'
import type { Command, ScheduledCommand } from '../language/command.ts'
import type { LinkSides } from '../language/link-text.ts'
import type { MessageSelector } from '../language/message-selector.ts'
import { type NodeSetExpression, resolveStaticEntry } from '../language/node-set.ts'
import { describeCommandOrKeyPress } from '../story/describe-command.ts'
import { displayNameOf, isGroupOfPeople, takesPlural } from '../story/narrate-run.ts'
import { capitalise, formatSentence } from '../story/sentence.ts'
import { isRepairOf } from './repairs.ts'

type CommandOf<Verb extends Command['verb']> = Extract<Command, { readonly verb: Verb }>

/** `You` and `Customers` are labels, which a sentence must not treat as proper names. */
const nameInSentence = (lab: Lab, node: NodeId): string => {
  const name = displayNameOf(lab, node)
  if (name === 'You') return 'you'
  return isGroupOfPeople(lab, node) && name === capitalise(node) ? `the ${node}` : name
}

/** The members of a crowd have no names of their own. */
const namesOfNodes = (lab: Lab, nodes: readonly NodeId[]): readonly string[] =>
  [...groupBy(nodes, node => lab.crowds.get(node)?.many ?? node).values()].map(([first, second]) => {
    const crowd = lab.crowds.get(first)
    if (crowd === undefined) return nameInSentence(lab, first)
    return second === undefined && !crowd.isOneNode ? crowd.one : `the ${crowd.many}`
  })

/** A role such as `leader` stays a role, because its node is known only during the run. */
export const namesOf = (lab: Lab, set: NodeSetExpression): readonly string[] => [
  ...new Set(
    namesOfNodes(
      lab,
      set
        .flatMap(entry => resolveStaticEntry(entry, lab.names) ?? [])
        .filter(node => lab.nodes.some(({ id }) => id === node)),
    ),
  ),
  ...set.flatMap(entry => (resolveStaticEntry(entry, lab.names) ? [] : `the ${entry}`)),
]

/** A single message comes from one member of a crowd, even if one node stands for all of them. */
export const nameOfEnd = (lab: Lab, set: NodeSetExpression): string =>
  (set.length === 1 && lab.crowds.get(nodeId(set[0]!))?.one) || joinWithAnd(namesOf(lab, set))

export const possessiveOf = (name: string): string =>
  /^you$/i.test(name) ? 'your' : name.endsWith('s') ? `${name}'` : `${name}'s`

/** Any other first word may be a name, and keeps its capital. */
const COMMON_OPENING =
  /^(The|An|A(?! (\w+s|and)\b)|Your?|Each|Every\w*|All|Both|One|Two|No|Nobody|Some\w*|Messages|Its?)\b/

/** The first sentence of a story's line, to stand within another. One with several parts is quoted. */
export const asClause = (text: string): string => {
  const sentence = text.replace(/\.( .*)?$/, '')
  return /: |, (so|but|and) /.test(sentence)
    ? `"${sentence}"`
    : sentence.replace(COMMON_OPENING, word => word.toLowerCase())
}

/** As on the time bar and in the story: `1.25 s`, or `3 h` in a lab that counts hours. */
export const formatMoment = (us: number, lab: Lab): string =>
  countsHours(lab) ? formatWholeHours(us) : `${formatUsAsSeconds(us)} s`

const formatMs = (ms: number): string => formatInUnit(ms, 'ms')

const MAX_NAMED = 3

const describeEnd = (lab: Lab, names: readonly string[], isFirst: boolean): string => {
  if (names.length <= 1) return joinWithAnd(names)
  const isUnwieldy = names.length > MAX_NAMED || names.some(name => takesPlural(lab, name))
  return isUnwieldy && !isFirst ? 'several others' : `each of ${joinWithAnd(names)}`
}

const describeWay = (lab: Lab, { sides, oneWay }: LinkSides): string => {
  const [from, ...others] = sides.map(side => joinWithAnd(namesOf(lab, side)))
  if (others.length === 0) return `to and from ${from}`
  // A client joins each side that its server is on, so its own link is affected too.
  if (others.includes(from!)) return `among ${joinWithAnd([...namesOf(lab, sides[0]!), 'their local clients'])}`
  if (oneWay) return `from ${from} to ${joinWithAnd(others)}`
  const ends = sides.map(side => namesOf(lab, side)).sort((a, b) => a.length - b.length)
  return `between ${joinWithAnd(ends.map((names, index) => describeEnd(lab, names, index === 0)))}`
}

const tellCut = (lab: Lab, { sides: [first = [], second, third], oneWay }: LinkSides): string => {
  const others = namesOf(lab, second ?? [])
  const values = {
    first: namesOf(lab, first),
    second: others.length > MAX_NAMED ? [`${others.length} others`] : others,
  }
  if (third !== undefined) return 'The network is partitioned'
  if (oneWay) return formatSentence('{first} can no longer reach {second}', values)
  return formatSentence(
    second === undefined
      ? '{first} {is|are} cut off from the other machines'
      : '{first} {is|are} cut off from {second}',
    values,
    values.first.find(name => takesPlural(lab, name)),
  )
}

const tellHeal = (lab: Lab, link: LinkSides): string => {
  const [first, second, third] = link.sides.map(side => namesOf(lab, side))
  if (first === undefined || third !== undefined) return 'The network is repaired'
  if (link.oneWay) return `Messages ${describeWay(lab, link)} get through again`
  if (second === undefined) return formatSentence('{first} {is|are} connected again', { first })
  const others = second.length > MAX_NAMED ? [`the ${second.length} others`] : second
  return formatSentence('{first} can reach {others} again', { first, others })
}

const tellLink = (lab: Lab, command: CommandOf<'link'>): string => {
  const { set } = command
  const way = describeWay(lab, command)
  if (set === 'default') return `Messages ${way} travel normally again`
  if (set.loss === 0) return `Messages ${way} are no longer lost`
  if (set.loss !== undefined)
    return `The network starts to lose ${set.loss === 1 ? 'all' : `${formatPercent(set.loss)} of the`} messages ${way}`
  if (set.duplicate !== undefined) return `${formatPercent(set.duplicate)} of the messages ${way} arrive twice`
  return typeof set.latencyMs === 'number'
    ? `Messages ${way} take ${formatMs(set.latencyMs)}`
    : `The link ${way} changes`
}

const endsOf = (id: MessageId): { readonly from: NodeSetExpression; readonly to: NodeSetExpression } => {
  const [from = '', to = ''] = id.split(/[>#]/)
  return { from: [from], to: [to] }
}

const describeMessage = (lab: Lab, selector: MessageSelector): string => {
  const { from, to } = 'id' in selector ? endsOf(selector.id) : selector
  const purpose = 'id' in selector ? undefined : selector.purpose
  const noun = purpose === 'reply' ? 'An answer' : purpose === 'request' ? 'A request' : 'A message'
  const way = Object.entries({ from, to }).flatMap(([word, set]) => (set ? [word, nameOfEnd(lab, set)] : []))
  return ['which' in selector && selector.which === 'all' ? 'Each message' : noun, ...way].join(' ')
}

const MESSAGE_FATES: { readonly [Act in CommandOf<'message'>['do']]: string } = {
  hold: 'is held up',
  release: 'travels on',
  deliver: 'arrives at once',
  drop: 'is lost',
  duplicate: 'is duplicated',
  garble: 'is corrupted',
}

const clockTemplate = (unit: TimeUnit, { stepMs = 0, ratePpm }: CommandOf<'clock'>): string => {
  const clock = 'The {clock|clocks} of {nodes}'
  if (ratePpm === undefined)
    return `${clock} {jumps|jump} ${formatInUnit(Math.abs(stepMs), unit)} ${stepMs < 0 ? 'back' : 'ahead'}`
  if (ratePpm === 0) return `${clock} {runs|run} at normal speed`
  return `${clock} {runs|run} ${formatInUnit(Math.abs(ratePpm), 'ppm')} ${ratePpm > 0 ? 'fast' : 'slow'}`
}

const nodeTemplate = (unit: TimeUnit, command: Extract<Command, { readonly nodes: NodeSetExpression }>): string => {
  switch (command.verb) {
    case 'crash':
      return '{nodes} {crashes|crash}'
    case 'restart':
      return `{nodes} {restarts|restart}${command.disk === 'lost' ? ' with an empty disk' : ''}`
    case 'pause':
      return `{nodes} {freezes|freeze}${command.forMs === undefined ? '' : ` for ${formatInUnit(command.forMs, unit)}`}`
    case 'resume':
      return '{nodes} {wakes|wake} up'
    case 'slow':
      return command.costMs === 0
        ? '{nodes} {is|are} no longer slowed'
        : `{nodes} {is|are} slowed by ${formatMs(command.costMs)} per event`
    case 'omit': {
      const messages = `the messages ${command.direction === 'send' ? 'sent' : 'received'}`
      return command.probability === 0
        ? `{nodes} no longer {loses|lose} ${messages}`
        : `{nodes} {loses|lose} ${formatPercent(command.probability)} of ${messages}`
    }
    case 'clock':
      return clockTemplate(unit, command)
    case 'corrupt':
    case 'flip':
      return `The ${command.path[0] === 'disk' ? 'disk' : 'memory'} of {nodes} is corrupted`
    case 'lie':
      return '{nodes} {starts|start} to lie'
    case 'honest':
      return '{nodes} {is|are} honest again'
  }
}

const BRIEF_REPAIRS: { readonly [Verb in Command['verb']]?: string } = {
  message: 'The late message travels on',
  link: 'Your change to the link ends',
  heal: 'Your cut is repaired',
  clock: "The clock's jump is undone",
}

/** Undefined unless `commands` are one fault and its `repair`, which then need not name the fault again. */
export const tellRepairBriefly = (
  repair: ScheduledCommand,
  commands: readonly ScheduledCommand[],
): string | undefined => {
  const [fault, second, third] = commands
  const isDrift = repair.do.verb === 'clock' && repair.do.ratePpm !== undefined
  return fault && second === repair && !third && !isDrift && isRepairOf(fault.do, repair.do)
    ? BRIEF_REPAIRS[repair.do.verb]
    : undefined
}

const changesNothing = ({ optionsByRole, optionsByNode, protocolByRole, links, network }: KnobValue): boolean =>
  [optionsByRole, optionsByNode, protocolByRole, links, network].every(part => Object.keys(part).length === 0)

/** A lab may note its faults in a knob that has neither a key nor an effect. */
export const isBookkeeping = (lab: Lab, command: Command): boolean =>
  command.verb === 'set' &&
  lab.knobs.some(({ name, key, values }) => name === command.knob && key === null && values.every(changesNothing))

/** The lab without the machines of other pages, which a command may also name. */
export const sceneOf = (lab: Lab, spec: SimSpec): Lab => ({
  ...lab,
  nodes: lab.nodes.filter(({ id }) => spec.nodes.some(node => node.id === id)),
})

/** The story's sentence for a command that no author has described, with the names of the picture. */
export const tellCommand = (lab: Lab, command: Command): string => {
  switch (command.verb) {
    case 'cut':
      return tellCut(lab, command)
    case 'heal':
      return tellHeal(lab, command)
    case 'link':
      return tellLink(lab, command)
    case 'message':
      return `${describeMessage(lab, command.selector)} ${MESSAGE_FATES[command.do]}`
    case 'request':
      return formatSentence('{clients} {asks|ask}', { clients: namesOf(lab, command.clients) })
    case 'address':
      return `The address "${command.address}" leads ${command.node === null ? 'nowhere' : `to ${displayNameOf(lab, nodeId(command.node))}`}`
    case 'set': {
      const knob = lab.knobs.find(({ name }) => name === command.knob)
      return capitalise(`${knob?.label}: ${knob?.values.find(({ name }) => name === command.value)?.label}`)
    }
    case 'key': {
      const knob = lab.knobs.find(({ key }) => key === command.key)
      return knob ? `The switch for ${knob.label} is turned` : capitalise(describeCommandOrKeyPress(lab, command))
    }
    default:
      return formatSentence(nodeTemplate(timeUnitOf(lab), command), { nodes: namesOf(lab, command.nodes) })
  }
}
