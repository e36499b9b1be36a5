import type { NodeId } from '../../../kernel/ids.ts'
import { formatCount } from '../../../kernel/plural.ts'
import { formatUsAsSeconds } from '../../../kernel/time.ts'
import type { TraceEvent } from '../../../kernel/trace.ts'
import type { PanelDefinitionOf } from '../../definition/panels/panel-schema.ts'
import type { RunView } from '../../run/run-view.ts'
import type { PanelDataSourceFactory } from '../data-source.ts'
import { requireProtocolInLab } from '../require-protocol.ts'
import type { Gauge } from '../shapes/gauges.ts'
import { raftLogViewsOf } from './logs.ts'
import type { RaftLogView } from './logs-grid.ts'

/** A node's current election timer: when it was last reset, and when it will fire. */
interface Countdown {
  readonly fromUs: number
  readonly firesUs: number
  /** Whether the timer was last reset by a message from a leader, rather than by an election or a restart. */
  readonly wasResetByLeader: boolean
}

type Countdowns = ReadonlyMap<NodeId, Countdown>

const observe = (before: Countdowns | undefined, { cause, effects, atUs }: TraceEvent): Countdowns | undefined => {
  const timerSet = effects.findLast(effect => effect.type === 'timer-set' && effect.timer === 'election')
  if (timerSet?.type !== 'timer-set') return before
  const wasResetByLeader = cause.type === 'deliver' && ['heartbeat', 'replicate'].includes(cause.message.info.purpose)
  return new Map(before).set(timerSet.node, { fromUs: atUs, firesUs: timerSet.firesUs, wasResetByLeader })
}

const noteOf = (
  log: RaftLogView,
  logs: readonly RaftLogView[],
  countdown: Countdown | undefined,
  nowUs: number,
): string => {
  const { node, role, term, votedFor } = log
  const votes = `${logs.filter(voter => voter.term === term && voter.votedFor === node).length} of ${formatCount(logs.length, 'vote')}`
  if (role === 'down') return ''
  if (role === 'leader') return `${votes}, sends heartbeats`
  if (role === 'candidate') return `timed out, has ${votes}`
  if (countdown?.wasResetByLeader) return `last heartbeat ${formatUsAsSeconds(nowUs - countdown.fromUs, 1)} s ago`
  return votedFor === null ? 'knows of no leader' : `voted for ${votedFor}`
}

const gaugesOf = (logs: readonly RaftLogView[], countdowns: Countdowns, { nowUs }: RunView): readonly Gauge[] => {
  const max = Math.max(1, ...[...countdowns.values()].map(({ fromUs, firesUs }) => firesUs - fromUs))
  return logs.map(log => {
    const { node, role, tint } = log
    const countdown = role === 'down' || role === 'leader' ? undefined : countdowns.get(node)
    const leftUs = Math.max(0, (countdown?.firesUs ?? 0) - nowUs)
    return {
      label: {
        text: `${node} ${role}`.padEnd('n1 candidate'.length),
        tint: role === 'down' ? 'bad' : (tint ?? (role === 'leader' ? 'strong' : 'plain')),
      },
      parts: [{ amount: leftUs, tint: 'cyan' }],
      max,
      value: countdown ? { text: `${formatUsAsSeconds(leftUs, 1)} s left` } : { text: 'no timer', tint: 'dim' },
      note: { text: noteOf(log, logs, countdown, nowUs), tint: role === 'leader' ? 'ok' : 'dim' },
    }
  })
}

/** Creates the data source of a panel that shows how long each Raft node will wait before it starts an election. */
export const createElectionDataSource: PanelDataSourceFactory<PanelDefinitionOf<'election'>, Countdowns> = (
  { title = 'election timers' },
  lab,
  path,
) => {
  requireProtocolInLab('raft', lab, path)
  return {
    observe,
    picture: (run, pageContext, countdowns = new Map()) => {
      const logs = raftLogViewsOf(run, pageContext)
      return {
        title,
        aside: `term ${Math.max(0, ...logs.map(({ term }) => term))}`,
        shapes: [{ kind: 'gauges', gauges: gaugesOf(logs, countdowns, run) }],
      }
    },
  }
}
