import { toDisplayName } from '../../../check/format.ts'
import type { LogEntryDetails } from '../../../kernel/details.ts'
import type { TraceEvent } from '../../../kernel/trace.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import type { RunView } from '../../run/run-view.ts'
import type { PanelDataSourceFactory, PanelPageContext } from '../data-source.ts'
import { requireProtocolInLab } from '../require-protocol.ts'
import { formatStoredValue } from '../value-text.ts'
import { type ClusterLogs, createLogsGrid, type NodeLog, recordLogCommits, recordTermColours } from './logs-grid.ts'

type Observed = Pick<ClusterLogs, 'commits' | 'terms' | 'refusedVote'>

const NOTHING_YET: Observed = { commits: [], terms: [] }

const observe = (before: Observed | undefined, { cause, effects }: TraceEvent, run: RunView): Observed | undefined => {
  const log = cause.type === 'act' ? undefined : run.details(cause.node).log
  if (log === undefined) return before
  const observed = before ?? NOTHING_YET
  const [commits, terms] = [recordLogCommits(observed.commits, log), recordTermColours(observed.terms, log)]
  if (cause.type === 'deliver' && effects.some(effect => effect.type === 'note' && effect.text === 'refuses a vote'))
    return { commits, terms, refusedVote: { voter: cause.node, candidate: cause.message.from } }
  // A new commit means that the election is over. Dropping `refusedVote` stops the caption from explaining that vote.
  if (commits !== observed.commits) return { commits, terms }
  return terms === observed.terms ? before : { ...observed, terms }
}

/** The Raft log of every server that has one. For a node that is down, it is what its disk holds. */
export const nodeLogsOf = (run: RunView, { colourOf }: PanelPageContext): readonly NodeLog[] => {
  const logs = run.servers.flatMap(node => {
    const { log } = run.status(node) === 'down' ? run.detailsAfterRestart(node) : run.details(node)
    return log === undefined ? [] : [{ ...log, node }]
  })
  return logs.map(log => {
    const { node } = log
    const reachable = logs.filter(peer => peer.node !== node && !run.isCut(node, peer.node)).length
    const role = run.status(node) === 'up' ? run.view(node).role : run.status(node)
    return { ...log, role, tint: colourOf(node), isCutOff: reachable + 1 <= logs.length / 2 }
  })
}

/**
 * The text of a log entry: its command, such as `x=1`, or with the style `client` the name of the client that sent it.
 * An entry without a command is a `no-op`.
 */
export const formatLogEntry = (
  { command }: LogEntryDetails,
  { history, lab }: RunView,
  style?: 'command' | 'client',
): string => {
  if (command === null) return lab.words['no-op'] ?? 'no-op'
  const { op, kind, key, input } = command
  const client = style === 'client' ? history.findLast(({ id }) => id === op)?.client : undefined
  if (client !== undefined) return toDisplayName(client)
  return kind === 'write' || kind === 'put' ? `${key}=${formatStoredValue(input)}` : `${kind} ${key}`
}

/**
 * Creates the data source of a panel that shows the Raft logs of all servers, aligned by index. A node that is down
 * shows what its disk holds, and a node that cannot reach a majority is marked "cut off".
 */
export const createLogsDataSource: PanelDataSourceFactory<PanelDefinitionOf<'logs'>, Observed> = (
  { title = 'logs', entries },
  lab,
  path,
) => {
  requireProtocolInLab('raft', lab, path)
  return {
    observe,
    picture: (run, pageContext, observed = NOTHING_YET) => {
      const cluster: ClusterLogs = {
        ...observed,
        logs: nodeLogsOf(run, pageContext),
        entryText: entry => formatLogEntry(entry, run, entries),
      }
      if (cluster.logs.length > 0) return { title, shapes: [createLogsGrid(cluster)] }
      return { title, shapes: [{ kind: 'text', lines: [[{ text: 'No node runs Raft with these switches.' }]] }] }
    },
  }
}
