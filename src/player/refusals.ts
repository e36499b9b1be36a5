import type { NodeId } from '../kernel/ids.ts'
import type { Lab, LabKeyBinding } from '../lab/definition/lab.ts'
import type { ScheduledCommand } from '../lab/language/command.ts'
import { conditionHolds } from '../lab/run/condition-holds.ts'
import { ALREADY_CUT, NO_MESSAGE, resolveCommand } from '../lab/run/resolve-command.ts'
import type { RunView } from '../lab/run/run-view.ts'
import { isLabKeyUsable } from '../lab/session/key-usable.ts'
import { displayNameOf } from '../lab/story/narrate-run.ts'
import type { SimAction } from '../sim/spec.ts'

/** Covers the actions that the simulator accepts even if they change nothing. */
const changesNothing = (action: SimAction, run: RunView): boolean => {
  if (action.act === 'heal') return action.links?.every(([from, to]) => !run.isCut(from, to)) ?? false
  if (action.act === 'byzantine') return action.strategy === (run.world.nodes[action.node]?.byzantine?.strategy ?? null)
  if (action.act !== 'link') return false
  return action.links.every(([from, to]) => {
    const overrides = run.world.links[from]?.[to]?.overrides
    return JSON.stringify(overrides) === JSON.stringify({ ...overrides, ...action.set })
  })
}

const isInEffect = ({ do: command, when }: ScheduledCommand, run: RunView): boolean => {
  if (when.type === 'when' && command.verb === 'message' && command.do === 'drop') {
    // Two drops that wait for the same message lose only that one, unless the network duplicates it.
    const waiting = run.commandLog.filter(({ state }) => state === 'waiting').map(entry => entry.command.do)
    return waiting.includes(command) && !waiting.some(other => other.verb === 'message' && other.do === 'duplicate')
  }
  if (when.type !== 'soon') return false
  if (command.verb === 'set') return run.settings[command.knob] === command.value
  const result = resolveCommand(command, run)
  if ('refusalReason' in result) return result.refusalReason === ALREADY_CUT
  return 'acts' in result && result.acts.length > 0 && result.acts.every(action => changesNothing(action, run))
}

/** Undefined if the move is worth trying. The simulator may still skip it. */
export const whyMoveIsRefused = (binding: LabKeyBinding, run: RunView): string | undefined => {
  const { label, refusal, commands } = binding
  if (!isLabKeyUsable(binding, run.lab, [...run.servers, ...run.clients]))
    return `"${label}" only works with other switch settings.`
  if (refusal !== null && conditionHolds(refusal.when, run)) return refusal.because
  return commands.every(command => isInEffect(command, run))
    ? `Nothing happened: "${label}" is already in effect.`
    : undefined
}

/** The command log's reasons are written for the author of a script. This rewords one for the learner. */
export const describeSkippedMove = (reason: string, lab: Lab): string => {
  if (reason.startsWith(NO_MESSAGE)) return 'Nothing happened: no such message is on its way right now.'
  const clause = reason
    .replace(/^(No|There|The|A) /, word => word.toLowerCase())
    .replace(/^\S+(?= is )/, subject => displayNameOf(lab, subject as NodeId))
    .replace(/is (\w+) already/, 'is already $1')
    .replace(/is (running|paused) and cannot be .*/, 'is already $1')
    .replace(/\.$/, '')
  return `Nothing happened: ${clause}.`
}
