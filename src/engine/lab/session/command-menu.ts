import type { MessageId, NodeId } from '../../kernel/ids.ts'
import { canGarble } from '../../sim/simulator.ts'
import type { Command, ScheduledCommand } from '../language/command.ts'
import { nodeNameOf } from '../naming/node-labels.ts'
import { isCutBothWays } from '../panels/links.ts'
import { describeCommand } from '../run/tell-command.ts'
import type { LabSession } from './session.ts'

export type SelectableMapItem =
  | { readonly type: 'node'; readonly node: NodeId }
  | { readonly type: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly type: 'message'; readonly message: MessageId }

export interface CommandMenuItem {
  readonly label: string
  readonly command: ScheduledCommand
}

const menuItem = (label: string, command: Command): CommandMenuItem => ({
  label,
  command: { do: command, when: { type: 'soon' } },
})

const clientMenuItems = (session: LabSession, client: NodeId): readonly CommandMenuItem[] => {
  const keys = [...new Set([...session.lab.workloads.flatMap(load => load.keys), ...session.history.map(op => op.key)])]
  return (keys.length === 0 ? ['x'] : keys.slice(0, 3)).flatMap(key => [
    menuItem(`write ${key}`, { verb: 'request', clients: [client], kind: 'write', key }),
    menuItem(`read ${key}`, { verb: 'request', clients: [client], kind: 'read', key }),
  ])
}

/** The common faults come first, because only nine items get a digit. */
const nodeMenuItems = (session: LabSession, node: NodeId): readonly CommandMenuItem[] => {
  const nodes = [node]
  const state = session.world.nodes[node]!
  const isServer = session.servers.includes(node)
  const { status } = state
  const items = (...commands: readonly (Command | false)[]): readonly CommandMenuItem[] =>
    commands.flatMap(command => (command ? menuItem(describeCommand(session.lab, command, 'it'), command) : []))
  const omission = (direction: 'send' | 'receive'): Command => ({
    verb: 'omit',
    nodes,
    direction,
    probability: state[`${direction}OmissionProbability`] > 0 ? 0 : 1,
  })
  const lies = state.byzantine ? items({ verb: 'honest', nodes }) : lieMenuItems(session, node)
  const [lie, ...otherLies] = isServer ? lies : []
  return [
    ...(isServer ? [] : clientMenuItems(session, node)),
    ...items(
      status === 'down' && { verb: 'restart', nodes, disk: 'kept' },
      status === 'down' && { verb: 'restart', nodes, disk: 'lost' },
      status === 'paused' && { verb: 'resume', nodes },
      status !== 'down' && { verb: 'crash', nodes },
      status === 'up' && { verb: 'pause', nodes, forMs: 1000 },
      isServer && !isIsolated(session, node) && { verb: 'cut', sides: [nodes], oneWay: false },
      omission('send'),
      omission('receive'),
      { verb: 'slow', nodes, costMs: state.extraCpuUs > 0 ? 0 : 20 },
      { verb: 'clock', nodes, stepMs: 1000 },
      { verb: 'clock', nodes, ratePpm: 100_000 },
    ),
    ...(lie === undefined ? [] : [lie]),
    ...items(
      status === 'up' && { verb: 'pause', nodes },
      { verb: 'clock', nodes, stepMs: -1000 },
      { verb: 'clock', nodes, ratePpm: 0 },
    ),
    ...otherLies,
  ]
}

const isIsolated = (session: LabSession, node: NodeId): boolean =>
  session.nodes.every(other => other === node || isCutBothWays(session, node, other))

const LIE_LABELS: ReadonlyMap<string, string> = new Map([
  ['silent', 'make it go silent'],
  ['equivocate', 'make it tell two stories'],
  ['corrupt-values', 'make it send false values'],
  ['delay-replay', 'make it replay old messages'],
  ['twins', 'make it act as two nodes'],
])

const lieMenuItems = (session: LabSession, node: NodeId): readonly CommandMenuItem[] =>
  session.strategies.map(strategy =>
    menuItem(LIE_LABELS.get(strategy) ?? `make it lie: ${strategy}`, { verb: 'lie', nodes: [node], strategy }),
  )

const linkMenuItems = (session: LabSession, from: NodeId, to: NodeId): readonly CommandMenuItem[] => {
  const sides = [[from], [to]]
  const [fromName, toName] = [from, to].map(node => nodeNameOf(session.lab, node))
  const forward = { sides, oneWay: true }
  const [isCutForward, isCutBackward] = [session.isCut(from, to), session.isCut(to, from)]
  const link = (label: string, set: Extract<Command, { verb: 'link' }>['set']): CommandMenuItem =>
    menuItem(label, { verb: 'link', ...forward, set })
  return [
    ...(isCutForward || isCutBackward ? [menuItem('repair it', { verb: 'heal', sides, oneWay: false })] : []),
    ...(isCutForward && isCutBackward ? [] : [menuItem('cut it both ways', { verb: 'cut', sides, oneWay: false })]),
    ...(isCutForward ? [] : [menuItem(`cut it from ${fromName} to ${toName}`, { verb: 'cut', ...forward })]),
    ...(isCutBackward
      ? []
      : [menuItem(`cut it from ${toName} to ${fromName}`, { verb: 'cut', sides: [[to], [from]], oneWay: true })]),
    link('lose a third of the messages', { loss: 0.33 }),
    link('make it slow: 200 ms', { latencyMs: 200 }),
    link('duplicate half the messages', { duplicate: 0.5 }),
    link('reorder its messages', { reorder: 0.5, reorderMs: 100 }),
    link('restore its settings', 'default'),
  ]
}

const messageMenuItems = (session: LabSession, id: MessageId): readonly CommandMenuItem[] => {
  const flight = session.messagesInFlight.find(candidate => candidate.message.id === id)
  if (flight === undefined) return []
  const messageItem = (label: string, action: Extract<Command, { verb: 'message' }>['do']): CommandMenuItem =>
    menuItem(label, { verb: 'message', do: action, selector: { id } })
  return [
    messageItem('deliver it next', 'deliver'),
    messageItem('lose it', 'drop'),
    messageItem('send it twice', 'duplicate'),
    ...(canGarble(session.world, id) ? [messageItem('flip one of its bits', 'garble')] : []),
    flight.arrivesUs === null ? messageItem('release it', 'release') : messageItem('hold it back', 'hold'),
  ]
}

export const commandMenuItemsFor = (session: LabSession, selection: SelectableMapItem): readonly CommandMenuItem[] => {
  switch (selection.type) {
    case 'node':
      return nodeMenuItems(session, selection.node)
    case 'link':
      return linkMenuItems(session, selection.from, selection.to)
    case 'message':
      return messageMenuItems(session, selection.message)
  }
}
