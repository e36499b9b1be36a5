import { formatNodeId } from '../../../check/format.ts'
import type { LogEntryDetails } from '../../../kernel/details.ts'
import type { TraceEvent } from '../../../kernel/trace.ts'
import { NOTE_TEXTS } from '../../../kernel/trace-texts.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import type { RunView } from '../../run/run-view.ts'
import type { PanelDataSourceFactory, PanelPageContext } from '../data-source.ts'
import { requireProtocolInLab } from '../require-protocol.ts'
import { formatStoredValue } from '../value-text.ts'
import {
  createLogsGrid,
  type RaftLogsPanelData,
  type RaftLogView,
  withNewlyCommittedEntries,
  withNewTermColour,
} from './logs-grid.ts'

type LogsPanelState = Pick<RaftLogsPanelData, 'commits' | 'termColours' | 'refusedVote'>

const INITIAL_STATE: LogsPanelState = { commits: [], termColours: [] }

const observe = (
  before: LogsPanelState | undefined,
  { cause, effects }: TraceEvent,
  run: RunView,
): LogsPanelState | undefined => {
  const log = cause.type === 'act' ? undefined : run.details(cause.node).log
  if (log === undefined) return before
  const state = before ?? INITIAL_STATE
  const [commits, termColours] = [
    withNewlyCommittedEntries(state.commits, log),
    withNewTermColour(state.termColours, log),
  ]
  if (
    cause.type === 'deliver' &&
    effects.some(effect => effect.type === 'note' && effect.text === NOTE_TEXTS.refusesVote)
  )
    return { commits, termColours, refusedVote: { voter: cause.node, candidate: cause.message.from } }
  // Drop `refusedVote` when a new entry is committed, so that the caption stops describing an old election.
  if (commits !== state.commits) return { commits, termColours }
  return termColours === state.termColours ? before : { ...state, termColours }
}

/** The Raft log of every server that has one. For a server that is down, the log is read from its disk. */
export const raftLogViewsOf = (run: RunView, { colourOf }: PanelPageContext): readonly RaftLogView[] => {
  const logs = run.servers.flatMap(node => {
    const { log } = run.status(node) === 'down' ? run.detailsAfterRestart(node) : run.details(node)
    return log === undefined ? [] : [{ ...log, node }]
  })
  return logs.map(log => {
    const { node } = log
    const linkedPeerCount = logs.filter(peer => peer.node !== node && !run.isCut(node, peer.node)).length
    const isLinkedToMajority = linkedPeerCount + 1 > logs.length / 2
    const role = run.status(node) === 'up' ? run.view(node).role : run.status(node)
    return { ...log, role, tint: colourOf(node), isCutOff: !isLinkedToMajority }
  })
}

/**
 * Formats a log entry as `no-op` or as a command such as `x=1`. With the style `client`, a command is shown as the name
 * of the client that sent it.
 */
export const formatLogEntry = (
  { command }: LogEntryDetails,
  { history, lab }: RunView,
  style?: 'command' | 'client',
): string => {
  if (command === null) return lab.valueLabels['no-op'] ?? 'no-op'
  const { op, kind, key, input } = command
  const client = style === 'client' ? history.findLast(({ id }) => id === op)?.client : undefined
  if (client !== undefined) return formatNodeId(client)
  return kind === 'write' || kind === 'put' ? `${key}=${formatStoredValue(input)}` : `${kind} ${key}`
}

/** Creates the data source of a panel that shows the Raft logs of all servers, aligned by index. */
export const createRaftLogsDataSource: PanelDataSourceFactory<PanelDefinitionOf<'logs'>, LogsPanelState> = (
  { title = 'logs', entries },
  lab,
  path,
) => {
  requireProtocolInLab('raft', lab, path)
  return {
    observe,
    picture: (run, pageContext, state = INITIAL_STATE) => {
      const data: RaftLogsPanelData = {
        ...state,
        logs: raftLogViewsOf(run, pageContext),
        entryText: entry => formatLogEntry(entry, run, entries),
      }
      if (data.logs.length > 0) return { title, shapes: [createLogsGrid(data)] }
      return { title, shapes: [{ kind: 'text', lines: [[{ text: 'No node runs Raft with these switches.' }]] }] }
    },
  }
}
