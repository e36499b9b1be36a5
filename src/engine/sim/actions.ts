import { assertNever } from '../kernel/assert-never.ts'
import type { NodeId } from '../kernel/ids.ts'
import { copyJson } from '../kernel/json.ts'
import type { TraceCause } from '../kernel/trace.ts'
import { applyByHandAction } from './by-hand.ts'
import { monotonicClockUs, monotonicToSimulationUs } from './clock.ts'
import { addToInbox } from './deliver.ts'
import { applyLinkAction } from './link-actions.ts'
import { applyMessageAction } from './message-actions.ts'
import { crashNode, handleNodeEvent, mustWaitInInbox, pauseNode, resumeNode } from './node.ts'
import { recordInvocation } from './operations.ts'
import { type ActionRefusal, refuse } from './refusal.ts'
import type { SimAction } from './spec.ts'
import { compiledNodeOf, nodeStateOf, type StepContext, scheduleEvent } from './step.ts'
import { resumeTimers, suspendTimers } from './timers.ts'

type ActionOfKind<Kind extends SimAction['act']> = Extract<SimAction, { readonly act: Kind }>

/** A refused action leaves the world unchanged. */
export const applyActionWithinStep = (step: StepContext, action: SimAction): TraceCause | ActionRefusal => {
  switch (action.act) {
    case 'cut':
    case 'heal':
    case 'link':
      return applyLinkAction(step, action)
    case 'message':
      return applyMessageAction(step, action)
    case 'address':
      return setAddress(step, action)
    case 'request':
      return invokeRequest(step, action)
    default:
      return step.compiledSpec.nodes.has(action.node)
        ? applyNodeAction(step, action)
        : refuse(`There is no node ${action.node} in this run.`)
  }
}

type NodeAction = Exclude<SimAction, { readonly act: 'cut' | 'heal' | 'link' | 'message' | 'address' | 'request' }>

const applyNodeAction = (step: StepContext, action: NodeAction): TraceCause | ActionRefusal => {
  const { status } = nodeStateOf(step, action.node)
  switch (action.act) {
    case 'crash':
      if (status === 'down')
        return refuse(`${action.node} is down already.`, { kind: 'already', node: action.node, state: 'down' })
      crashNode(step, action.node)
      if (action.refuses) nodeStateOf(step, action.node).refuses = true
      return causeOf(action, `${action.node} crashes`)
    case 'restart':
      if (status === 'down') delete nodeStateOf(step, action.node).refuses
      return restart(step, action)
    case 'pause':
      if (status !== 'up')
        return refuse(
          `${action.node} is ${status} and cannot be paused.`,
          status === 'down'
            ? { kind: 'node-down', node: action.node }
            : { kind: 'already', node: action.node, state: status },
        )
      pauseNode(step, action.node, action.forUs)
      return causeOf(action, `${action.node} pauses`)
    case 'resume':
      if (status !== 'paused') return refuse(`${action.node} is not paused.`, { kind: 'not-paused', node: action.node })
      resumeNode(step, action.node)
      return causeOf(action, `${action.node} resumes`)
    case 'slow':
      nodeStateOf(step, action.node).extraCpuUs = Math.max(0, Math.round(action.costUs))
      if (action.burst) nodeStateOf(step, action.node).bucket = { ...action.burst }
      return causeOf(action, action.costUs > 0 ? `${action.node} is slow` : `${action.node} is fast again`)
    case 'omit':
      return omit(step, action)
    case 'clock':
      return adjustClock(step, action)
    case 'corrupt':
      return corrupt(step, action)
    case 'flip':
      return flipBit(step, action)
    case 'byzantine':
      return turnByzantine(step, action)
    case 'configure':
      return configure(step, action)
    case 'operate':
    case 'choose':
    case 'undecided':
      return applyByHandAction(step, action)
    default:
      return assertNever(action)
  }
}

const causeOf = (action: { readonly act: string; readonly node: NodeId }, label: string): TraceCause => ({
  type: 'act',
  kind: action.act,
  label,
  nodes: [action.node],
  links: [],
  messages: [],
})

const restart = (step: StepContext, action: ActionOfKind<'restart'>): TraceCause | ActionRefusal => {
  const id = action.node
  if (nodeStateOf(step, id).status !== 'down')
    return refuse(`${id} is running and cannot be restarted; crash it first.`, {
      kind: 'already',
      node: id,
      state: 'running',
    })
  if (step.world.queue.some(({ event }) => event.type === 'start' && event.node === id))
    return refuse(`${id} is starting already.`, { kind: 'already', node: id, state: 'starting' })
  scheduleEvent(step, step.world.nowUs, { type: 'start', node: id, restarted: true, diskKept: action.disk === 'kept' })
  return causeOf(action, action.disk === 'kept' ? `${id} restarts` : `${id} restarts with an empty disk`)
}

const omit = (step: StepContext, action: ActionOfKind<'omit'>): TraceCause => {
  const node = nodeStateOf(step, action.node)
  if (action.direction === 'send') node.sendOmissionProbability = action.probability
  else node.receiveOmissionProbability = action.probability
  const percent = Math.round(action.probability * 100)
  const verb = action.direction === 'send' ? 'sends' : 'receives'
  return causeOf(action, `${action.node} loses ${percent} % of what it ${verb}`)
}

/** A jump (`stepUs`) moves only the wall clock, whereas a new rate also changes when pending timers fire. */
const adjustClock = (step: StepContext, action: ActionOfKind<'clock'>): TraceCause | ActionRefusal => {
  const { ratePpm, stepUs = 0 } = action
  if (ratePpm !== undefined && ratePpm <= -1e6)
    return refuse('A clock cannot stand still or run backwards: its rate is above -1000000 ppm.')
  const node = nodeStateOf(step, action.node)
  const { clock } = node
  clock.offsetUs += Math.round(stepUs)
  if (ratePpm !== undefined) {
    clock.monotonicUs = monotonicClockUs(clock, step.world.nowUs)
    clock.simulationUs = step.world.nowUs
    clock.ratePpm = ratePpm
    for (const timer of node.timers) timer.firesUs = monotonicToSimulationUs(clock, timer.dueMonotonicUs)
    if (node.status === 'up') {
      suspendTimers(step, action.node)
      resumeTimers(step, action.node)
    }
  }
  const parts = [
    ...(stepUs === 0 ? [] : [`jumps by ${stepUs / 1000} ms`]),
    ...(ratePpm === undefined ? [] : [`runs at ${ratePpm} ppm`]),
  ]
  return causeOf(action, `the clock of ${action.node} ${parts.join(' and ')}`)
}

/** Inherited properties, such as `constructor`, are not followed. */
const resolvePath = (
  step: StepContext,
  action: ActionOfKind<'corrupt' | 'flip'>,
): { readonly parent: Record<string | number, unknown>; readonly field: string | number } | ActionRefusal => {
  const field = action.path.at(-1)
  let current: unknown = nodeStateOf(step, action.node).state
  if (current === null)
    return refuse(`${action.node} is down: there is no memory to corrupt.`, { kind: 'node-down', node: action.node })
  for (const name of action.path.slice(0, -1)) current = mutableField(current, name)
  if (field === undefined || typeof current !== 'object' || current === null || !Object.hasOwn(current, field))
    return refuse(`${action.node} has no ${action.path.join('.')} in its state.`)
  return { parent: current as Record<string | number, unknown>, field }
}

const corrupt = (step: StepContext, action: ActionOfKind<'corrupt'>): TraceCause | ActionRefusal => {
  const target = resolvePath(step, action)
  if ('refusalReason' in target) return target
  target.parent[target.field] = copyJson(action.value)
  return causeOf(action, `${action.path.join('.')} of ${action.node} is corrupted`)
}

/** Counted from 0 for the least significant bit. The limit keeps the result a safe integer. */
export const MAX_FLIPPABLE_BIT = 51

/** The trace records the flip as a corruption. */
const flipBit = (step: StepContext, action: ActionOfKind<'flip'>): TraceCause | ActionRefusal => {
  const target = resolvePath(step, action)
  if ('refusalReason' in target) return target
  const { parent, field } = target
  const number = parent[field]
  let weight = 1
  for (let i = 0; i < action.bit; i++) weight *= 2
  if (typeof number !== 'number' || !Number.isSafeInteger(number) || number < 0 || action.bit > MAX_FLIPPABLE_BIT)
    return refuse(`${action.path.join('.')} of ${action.node} is no whole number with a bit ${action.bit}.`)
  parent[field] = Math.floor(number / weight) % 2 === 1 ? number - weight : number + weight
  return causeOf({ act: 'corrupt', node: action.node }, `bit ${action.bit} of ${String(field)} in ${action.node} flips`)
}

/** Copies the field first, because its value may be shared with other nodes and even other runs, as a constant is. */
const mutableField = (parent: unknown, name: string | number): unknown => {
  if (typeof parent !== 'object' || parent === null || !Object.hasOwn(parent, name)) return undefined
  const fields = parent as Record<string | number, unknown>
  const field = fields[name]
  if (typeof field === 'object' && field !== null) fields[name] = Array.isArray(field) ? [...field] : { ...field }
  return fields[name]
}

const turnByzantine = (step: StepContext, action: ActionOfKind<'byzantine'>): TraceCause | ActionRefusal => {
  const node = nodeStateOf(step, action.node)
  if (action.strategy === null) {
    if (node.byzantine === undefined)
      return refuse(`${action.node} is honest already.`, { kind: 'already', node: action.node, state: 'honest' })
    delete node.byzantine
    return causeOf(action, `${action.node} is honest again`)
  }
  const strategy = step.compiledSpec.strategies.get(action.strategy)
  if (strategy === undefined) {
    return refuse(
      `There is no strategy ${action.strategy}; there are ${[...step.compiledSpec.strategies.keys()].join(', ')}.`,
    )
  }
  const samples = node.byzantine?.samples ?? 0
  const strategyState = strategy.initial(action.node, compiledNodeOf(step, action.node).spec.peers)
  node.byzantine = { strategy: strategy.name, strategyState: copyJson(strategyState), samples }
  return causeOf(action, `${action.node} turns Byzantine: ${strategy.name}`)
}

const configure = (step: StepContext, action: ActionOfKind<'configure'>): TraceCause => {
  const node = nodeStateOf(step, action.node)
  node.config = copyJson(action.config)
  if (node.status !== 'down') {
    if (mustWaitInInbox(step.world, node))
      addToInbox(step, action.node, node, { type: 'configured', config: copyJson(action.config) })
    else handleNodeEvent(step, action.node, { type: 'configured', config: copyJson(action.config) })
  }
  return causeOf(action, `${action.node} is configured anew`)
}

const invokeRequest = (step: StepContext, action: ActionOfKind<'request'>): TraceCause | ActionRefusal => {
  const id = action.node
  const spec = step.compiledSpec.nodes.get(id)?.spec
  if (!spec) return refuse(`There is no node ${id} in this run.`)
  const node = nodeStateOf(step, id)
  if (node.status === 'down')
    return refuse(`${id} is down and cannot ask for anything.`, { kind: 'node-down', node: id })
  const request = recordInvocation(step, spec, action.request)
  if (mustWaitInInbox(step.world, node)) addToInbox(step, id, node, { type: 'request', request })
  else handleNodeEvent(step, id, { type: 'request', request })
  return { type: 'invoke', node: id, request: copyJson(request) }
}

const setAddress = (step: StepContext, action: ActionOfKind<'address'>): TraceCause | ActionRefusal => {
  if (action.node !== null && !step.compiledSpec.nodes.has(action.node))
    return refuse(`There is no node ${action.node} in this run.`)
  step.world.addresses[action.address] = action.node
  return {
    type: 'act',
    kind: 'address',
    label: action.node === null ? `${action.address} leads nowhere` : `${action.address} leads to ${action.node}`,
    nodes: action.node === null ? [] : [action.node],
    links: [],
    messages: [],
  }
}
