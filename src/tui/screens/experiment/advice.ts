import type { NodeId } from '../../../engine/kernel/ids.ts'
import { joinWithOr } from '../../../engine/kernel/join-words.ts'
import { isAwaitingReply, isRead, type Operation } from '../../../engine/kernel/operation.ts'
import { hasWorkload } from '../../../engine/lab/definition/has-workload.ts'
import { labKeyBindingOf, partsOf } from '../../../engine/lab/definition/key-press.ts'
import { screenLetterOf } from '../../../engine/lab/definition/screen-letter.ts'
import type { RequestCommand } from '../../../engine/lab/language/command.ts'
import { type Command, verbOf } from '../../../engine/lab/language/command.ts'
import type { Condition } from '../../../engine/lab/language/condition.ts'
import { matchesMessage } from '../../../engine/lab/language/message-selector.ts'
import { resolveNodeSetLeniently } from '../../../engine/lab/language/node-set.ts'
import { type Flight, type Traffic, trafficOf } from '../../../engine/lab/reasons/traffic.ts'
import type { RunView } from '../../../engine/lab/run/run-view.ts'
import { goalPartStates } from '../../../engine/lab/tasks/goal-parts.ts'
import { whyGoalIsUnreachable } from '../../../engine/lab/tasks/unreachable-goal.ts'
import { lastingFaultsOf } from '../../../engine/player/experiment/faults.ts'
import { logEntryOf, moveOf, type PersonKey, requestsIn } from '../../../engine/player/experiment/plan.ts'
import { whyMoveIsRefused } from '../../../engine/player/refusals.ts'
import { describeOpenRequests } from '../../../engine/player/under-way.ts'
import { FAULT_KEYS } from '../lesson/fault-keys.ts'
import { describeLimit, hasWon } from './act.ts'
import { type ExperimentRun, type ExperimentState, isAttack } from './experiment-state.ts'
import { sectionsOf } from './experiment-words.ts'
import { rehearsalOf } from './opening.ts'
import { phaseOf } from './playing.ts'

/** The keys that would make a request now. A fault key, or a move that cuts links, is left out even if it makes one. */
const requestKeysOf = ({ scene: { baseline, moves, people }, run }: ExperimentRun): readonly PersonKey[] => {
  const { lab } = baseline
  const isUsable = ({ key, commands }: PersonKey): boolean =>
    !Object.hasOwn(FAULT_KEYS, key) &&
    requestsIn(lab, ...commands).length > 0 &&
    !partsOf(lab, commands).some(({ verb }) => verb === 'cut') &&
    whyMoveIsRefused(labKeyBindingOf(lab, commands[0]!)!, run.session) === undefined
  return [...moves.map(key => ({ ...moveOf(lab, key), key: screenLetterOf(lab, key) })).filter(isUsable), ...people]
}

const lettersOf = (keys: readonly PersonKey[]): string => joinWithOr(keys.map(({ key }) => key))

/** The clients that would send the requests among these commands. */
const askersOf = (commands: readonly Command[], run: RunView): readonly NodeId[] =>
  requestsIn(run.lab, ...commands).flatMap(({ clients }) => resolveNodeSetLeniently(clients, run))

const openRequestsOf = ({ history, lab }: RunView): readonly Operation[] =>
  history.filter(op => isAwaitingReply(op) && !hasWorkload(lab, op.client))

/** The request that led to a message. Undefined if a timer began the chain of messages. */
const requestBehind = (flight: Flight, traffic: Traffic): Operation | undefined => {
  const { cause } = traffic.view.trace[flight.sentAt]!
  const id = flight.op ?? (cause.type === 'invoke' ? cause.request.id : undefined)
  return traffic.view.history.find(op => op.id === id) ?? (flight.trigger && requestBehind(flight.trigger, traffic))
}

/** Whether a present fault would stop the message, or one that led to it. */
const isBlocked = ({ from, to, trigger }: Flight, run: RunView): boolean =>
  [from, to].some(node => node in run.world.nodes && run.status(node) === 'down') ||
  run.isCut(from, to) ||
  (trigger !== undefined && isBlocked(trigger, run))

const HEAL_OR_UNDO = 'Heal with h, or undo with u.'

/** Suggests the keys whose kind of request has sent such a message before, preferably for the same data. */
const describeWayToDrop = (state: ExperimentRun, drop: Command): string => {
  const { scene, plan, run, future } = state
  const rehearsal = rehearsalOf(scene, plan.settings).result
  const known = [future.result?.traffic, rehearsal && trafficOf(rehearsal)].flatMap(traffic =>
    (traffic?.flights ?? []).flatMap(flight => {
      const isMatch = drop.verb === 'message' && matchesMessage(drop.selector, flight, traffic!.view)
      const op = isMatch && requestBehind(flight, traffic!)
      return op ? { op, flight } : []
    }),
  )
  const sent = known.filter(({ flight }) => !isBlocked(flight, run.session))
  if (known.length > 0 && sent.length === 0) return HEAL_OR_UNDO
  const isAlike = (op: Operation, request: RequestCommand): boolean =>
    isRead(op) === isRead(request) && resolveNodeSetLeniently(request.clients, run.session).includes(op.client)
  const keysWith = (fits: (op: Operation, request: RequestCommand) => boolean): readonly PersonKey[] =>
    requestKeysOf(state).filter(({ commands }) =>
      requestsIn(scene.baseline.lab, ...commands).some(request => sent.some(({ op }) => fits(op, request))),
    )
  const exact = keysWith((op, request) => isAlike(op, request) && op.key === request.key)
  const keys = exact.length > 0 ? exact : keysWith(isAlike)
  return keys.length > 0 ? `Let somebody act with ${lettersOf(keys)}, or undo with u.` : 'Undo with u.'
}

/** The latest drop that still waits for its message. In the sandbox, a key of the lab may have set it up. */
const waitingDropOf = ({ scene, plan, run: { session } }: ExperimentRun): Command | undefined => {
  const chosen = plan.acts.findLast(act => act.kind === 'drop' && logEntryOf(act, session)?.state === 'waiting')
  if (chosen || !scene.sandbox) return chosen?.commands[0]
  return session.commandLog.findLast(({ state, command }) => state === 'waiting' && verbOf(command.do) === 'drop')
    ?.command.do
}

/** Only a key of somebody who waits can ask again, and waiting does not bring back a lost message. */
const describeWayPastOpenRequests = (state: ExperimentRun): string => {
  const { session } = state.run
  const open = openRequestsOf(session)
  const keys = requestKeysOf(state).filter(({ commands }) =>
    askersOf(commands, session).some(client => open.some(op => op.client === client)),
  )
  if (keys.length > 0) return `Press ${lettersOf(keys)} for a new one.`
  const isLost = ({ id }: Operation): boolean => state.future.result?.traffic.flightsOf(id).at(-1)?.loss !== undefined
  return open.every(isLost) ? 'Undo with u.' : 'Wait with space, or undo with u.'
}

/**
 * Advice for an action that has had no visible effect. `canReplay` is whether `!` replays the story with the faults.
 */
export const describeUnnoticed = (state: ExperimentRun, canReplay: boolean): string | null => {
  const { scene, plan, run, future } = state
  const { session } = run
  const waiting = waitingDropOf(state)
  if (waiting) return `The message to drop has not been sent. ${describeWayToDrop(state, waiting)}`
  const letters = lettersOf(requestKeysOf(state))
  const open = describeOpenRequests(session)
  const isStuck = (op: Operation): boolean =>
    (future.result?.traffic.flightsOf(op.id) ?? []).some(one => isBlocked(one, session))
  if (openRequestsOf(session).some(isStuck)) return `${open} ${HEAL_OR_UNDO}`
  if (open !== null) return `${open} ${describeWayPastOpenRequests(state)}`
  const { act, lines } = sectionsOf(state).at(-1)!
  const isUnnoticed = act !== undefined && lines.length === 0 && plan.waitsUntilUs <= act.atUs
  if (!isUnnoticed) return null
  const askers = askersOf(act.commands, session)
  if (askers.length > 0 && askers.every(client => session.status(client) === 'down'))
    return 'That needs a machine that is dead. Restart it with h, or undo with u.'
  if (act.kind !== 'fault') return null
  const requests = session.history.filter(({ invokedUs }) => invokedUs >= scene.baseline.setupEndUs)
  const replay = requests.length > 0 && canReplay && 'press ! to replay the story with this fault'
  if (requests.some(op => (op.returnedUs ?? op.gaveUpUs ?? Infinity) > act.atUs))
    return session.isCrowdAtWork && replay ? `Let more time pass with space, or ${replay}.` : null
  const ways = [letters && `let somebody act with ${letters}`, replay].filter(Boolean)
  return `To see what that does, ${ways.join(', or ') || 'let time pass with space'}.`
}

/** Whether a step limits the number of requests, as "one click" does, and the run has reached that limit. */
const allowsNoRequest = (step: Condition, run: RunView): boolean =>
  step.type === 'all'
    ? step.of.some(part => allowsNoRequest(part, run))
    : step.type === 'measure' &&
      step.measure.name === 'operations' &&
      step.compare !== '>=' &&
      (run.measure(step.measure) ?? 0) >= step.number

/** Says what keeps an experiment from a goal that was not written for faults. */
const describeObstacle = (state: ExperimentState): string | null => {
  const { scene, plan, run, page } = state
  const { goal } = scene
  const { session } = run
  if (!goal || goal.takesFaults || hasWon(goal, session)) return null
  if (page.task.kind === 'goal' && page.task.reached.includes(goal.id)) return null
  if (goal.parts.length > 0 && goalPartStates(goal, session).every(({ holds }) => holds))
    return "The steps are met, but the goal's explanation may not hold in this run, so it does not count. Press u to go back."
  const spent = goal.parts.find(({ when }) => allowsNoRequest(when, session))
  // A failed request still counts towards the limit, so only undo helps.
  if (spent && scene.moves.length > 0 && session.history.some(({ outcome }) => outcome !== 'ok'))
    return `The step "${spent.description}" allows no further request. To try again, undo with u.`
  // The author's reason for a loss need not hold under a fault.
  if (whyGoalIsUnreachable(goal, session) !== null) return 'As this run stands, the goal is lost. Undo with u.'
  const hasActedSince = plan.acts.at(-1)?.kind === 'move' || plan.acts.at(-1)?.kind === 'request'
  const hasJustFailed = hasActedSince && session.history.at(-1)?.outcome !== 'ok'
  return hasJustFailed && lastingFaultsOf(plan, session).length > 0
    ? 'If your fault is in the way of the goal, heal it with h, or undo with u.'
    : null
}

/** What the learner may want to press, where the story alone does not show a way on. */
export const adviceOf = (state: ExperimentState): string | null => {
  const phase = phaseOf(state)
  if (phase === 'at its limit') return describeLimit(state)
  if (phase === 'before repair') return 'The replicas still differ. Press space to go on, or act first.'
  return phase === 'at rest' ? (describeObstacle(state) ?? describeUnnoticed(state, !isAttack(state))) : null
}
