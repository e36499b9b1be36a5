import type { NodeId } from '../../../kernel/ids.ts'
import type { RunView } from '../../run/run-view.ts'
import { BLANK } from '../label.ts'
import type { ReplicaLine } from '../shapes/replicas.ts'
import { LEADING_ROLES } from '../trouble.ts'
import type { Countdowns } from './logs-countdowns.ts'

/** Blank for a machine that is alone or dead, and in a store without a leader. */
export const roleLineOf = (run: RunView, node: NodeId, countdowns: Countdowns | undefined): ReplicaLine => {
  if (run.status(node) === 'paused') return run.lab.departures ? BLANK : { text: 'frozen', tint: 'bad' }
  const { role } = run.view(node)
  if (run.status(node) === 'down' || run.servers.length === 1 || role === 'replica') return BLANK
  if (LEADING_ROLES.includes(role)) return { text: 'leader', tint: 'highlight' }
  if (role === 'candidate') return { text: run.lab.valueLabels.candidate ?? 'wants votes' }
  const countdown = countdowns?.get(node)
  if (countdown === undefined || countdown.firesUs < run.nowUs) return { text: 'follower', tint: 'dim' }
  const leftUs = countdown.firesUs - run.nowUs
  return {
    text: `${(leftUs / 1e6).toFixed(1)} s`,
    tint: 'blue',
    timerLeft: leftUs / (countdown.firesUs - countdown.fromUs),
  }
}
