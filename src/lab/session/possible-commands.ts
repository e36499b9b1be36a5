import type { MessageId, NodeId } from '../../kernel/ids.ts'
import { canGarble } from '../../sim/simulator.ts'
import type { Command, ScheduledCommand } from '../language/command.ts'
import type { Session } from './session.ts'

/** The node, link or message that the learner has selected on the screen. */
export type MapSelection =
  | { readonly type: 'node'; readonly node: NodeId }
  | { readonly type: 'link'; readonly from: NodeId; readonly to: NodeId }
  | { readonly type: 'message'; readonly message: MessageId }

/** A menu item and the command that it issues. */
export interface CommandChoice {
  readonly label: string
  readonly command: ScheduledCommand
}

const choice = (label: string, command: Command): CommandChoice => ({
  label,
  command: { do: command, when: { type: 'soon' } },
})

const clientChoices = (session: Session, client: NodeId): readonly CommandChoice[] => {
  const keys = [...new Set([...session.lab.workloads.flatMap(load => load.keys), ...session.history.map(op => op.key)])]
  return (keys.length === 0 ? ['x'] : keys.slice(0, 3)).flatMap(key => [
    choice(`write ${key}`, { verb: 'request', clients: [client], kind: 'write', key }),
    choice(`read ${key}`, { verb: 'request', clients: [client], kind: 'read', key }),
  ])
}

const restartChoices = (nodes: readonly NodeId[]): readonly CommandChoice[] => [
  choice('start it again', { verb: 'restart', nodes, disk: 'kept' }),
  choice('start it with an empty disk', { verb: 'restart', nodes, disk: 'lost' }),
]

/** The menu items for a node. The common faults come first, because the screen lists only nine items at a time. */
const nodeChoices = (session: Session, node: NodeId): readonly CommandChoice[] => {
  const nodes = [node]
  const state = session.world.nodes[node]
  const isServer = session.servers.includes(node)
  const status = session.status(node)
  const omission = (
    direction: 'send' | 'receive',
    probability: number,
    startLabel: string,
    stopLabel: string,
  ): CommandChoice =>
    choice(probability > 0 ? stopLabel : startLabel, {
      verb: 'omit',
      nodes,
      direction,
      probability: probability > 0 ? 0 : 1,
    })
  const [lie, ...otherLies] = isServer ? lieChoices(session, node) : []
  return [
    ...(isServer ? [] : clientChoices(session, node)),
    ...(status === 'down' ? restartChoices(nodes) : []),
    ...(status === 'paused' ? [choice('resume it', { verb: 'resume', nodes })] : []),
    ...(status === 'down' ? [] : [choice('crash it', { verb: 'crash', nodes })]),
    ...(status === 'up' ? [choice('freeze it for 1 s', { verb: 'pause', nodes, forMs: 1000 })] : []),
    ...(isServer && !isIsolated(session, node)
      ? [choice('cut it off from all others', { verb: 'cut', sides: [nodes], oneWay: false })]
      : []),
    omission('send', state?.sendOmission ?? 0, 'lose what it sends', 'let it send again'),
    omission('receive', state?.receiveOmission ?? 0, 'lose what it receives', 'let it receive again'),
    (state?.slowUs ?? 0) > 0
      ? choice('make it fast again', { verb: 'slow', nodes, costMs: 0 })
      : choice('slow it down', { verb: 'slow', nodes, costMs: 20 }),
    choice('set its clock 1 s ahead', { verb: 'clock', nodes, stepMs: 1000 }),
    choice('make its clock run fast', { verb: 'clock', nodes, ratePpm: 100_000 }),
    ...(lie === undefined ? [] : [lie]),
    ...(status === 'up' ? [choice('freeze it', { verb: 'pause', nodes })] : []),
    choice('set its clock 1 s back', { verb: 'clock', nodes, stepMs: -1000 }),
    choice('stop its clock drifting', { verb: 'clock', nodes, ratePpm: 0 }),
    ...otherLies,
  ]
}

const isIsolated = (session: Session, node: NodeId): boolean =>
  [...session.servers, ...session.clients].every(
    other => other === node || (session.isCut(node, other) && session.isCut(other, node)),
  )

const lieChoices = (session: Session, node: NodeId): readonly CommandChoice[] =>
  session.world.nodes[node]?.byzantine === undefined
    ? session.strategies.map(strategy => choice(`make it lie: ${strategy}`, { verb: 'lie', nodes: [node], strategy }))
    : [choice('make it honest again', { verb: 'honest', nodes: [node] })]

const linkChoices = (session: Session, from: NodeId, to: NodeId): readonly CommandChoice[] => {
  const sides = [[from], [to]]
  const forward = { sides, oneWay: true }
  const [isCutForward, isCutBackward] = [session.isCut(from, to), session.isCut(to, from)]
  const link = (label: string, set: Extract<Command, { verb: 'link' }>['set']): CommandChoice =>
    choice(label, { verb: 'link', ...forward, set })
  return [
    ...(isCutForward || isCutBackward ? [choice('repair it', { verb: 'heal', sides, oneWay: false })] : []),
    ...(isCutForward && isCutBackward ? [] : [choice('cut it both ways', { verb: 'cut', sides, oneWay: false })]),
    ...(isCutForward ? [] : [choice(`cut it from ${from} to ${to}`, { verb: 'cut', ...forward })]),
    ...(isCutBackward
      ? []
      : [choice(`cut it from ${to} to ${from}`, { verb: 'cut', sides: [[to], [from]], oneWay: true })]),
    link('lose every third message', { loss: 0.33 }),
    link('make it slow: 200 ms', { latencyMs: 200 }),
    link('duplicate half the messages', { duplicate: 0.5 }),
    link('reorder its messages', { reorder: 0.5, reorderMs: 100 }),
    link('restore its settings', 'default'),
  ]
}

const messageChoices = (session: Session, id: MessageId): readonly CommandChoice[] => {
  const flight = session.messagesInFlight.find(candidate => candidate.message.id === id)
  if (flight === undefined) return []
  const messageChoice = (label: string, action: Extract<Command, { verb: 'message' }>['do']): CommandChoice =>
    choice(label, { verb: 'message', do: action, selector: { id } })
  return [
    messageChoice('deliver it next', 'deliver'),
    messageChoice('lose it', 'drop'),
    messageChoice('send it twice', 'duplicate'),
    ...(canGarble(session.world, id) ? [messageChoice('flip one of its bits', 'garble')] : []),
    flight.arrivesUs === null ? messageChoice('release it', 'release') : messageChoice('hold it back', 'hold'),
  ]
}

/**
 * The items of the sandbox's menu for the selected node, link or message: the commands that can be applied to it now.
 */
export const possibleCommands = (session: Session, selection: MapSelection): readonly CommandChoice[] => {
  switch (selection.type) {
    case 'node':
      return nodeChoices(session, selection.node)
    case 'link':
      return linkChoices(session, selection.from, selection.to)
    case 'message':
      return messageChoices(session, selection.message)
  }
}
