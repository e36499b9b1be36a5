import type { ChoiceContext } from '../kernel/choice.ts'
import { numberFact, textFact } from '../kernel/facts.ts'
import type { NodeId } from '../kernel/ids.ts'
import { lookup } from '../kernel/lookup.ts'
import type { AnyProtocol } from '../kernel/protocol.ts'
import type { TraceCause } from '../kernel/trace.ts'
import { FACT_LABELS } from '../kernel/trace-texts.ts'
import type { Fact } from '../kernel/view.ts'
import { wallClockUs } from './clock.ts'
import { compileSpec } from './compiled-spec.ts'
import { startSync } from './node.ts'
import { NodeOutbox } from './outbox.ts'
import type { ByHandAction, SimSpec } from './spec.ts'
import { nodeStateOf, type StepContext } from './step.ts'
import type { NodeState, World } from './world.ts'

/** `choice` is a name and perhaps an argument, as in `ask n2`. Undefined unless the node is up and declares it. */
const findChoice = (spec: SimSpec, world: World, id: NodeId, choice: string) => {
  const [name = '', argument = ''] = choice.split(' ')
  const node = world.nodes[id]
  const declared = lookup(compileSpec(spec).nodes.get(id)?.protocol.manual?.choices ?? {}, name)
  if (declared === undefined || node?.status !== 'up' || node.state === null) return undefined
  const context: ChoiceContext = { now: wallClockUs(node.clock, world.nowUs), argument }
  return { declared, state: node.state, context }
}

export const isChoicePossible = (spec: SimSpec, world: World, id: NodeId, choice: string): boolean => {
  const found = findChoice(spec, world, id, choice)
  return found?.declared.isPossible(found.state, found.context) ?? false
}

/** A choice that the protocol does not declare, such as `wait`, is only recorded. */
const choose = (step: StepContext, id: NodeId, choice: string): void => {
  const found = findChoice(step.spec, step.world, id, choice)
  nodeStateOf(step, id).byHand?.taken.push(choice)
  const out = new NodeOutbox(step, id, 0, false)
  found?.declared.take(found.state, out, found.context)
  if (out.wantsSync) startSync(step, id)
}

export const applyByHandAction = (step: StepContext, action: ByHandAction): TraceCause => {
  const { act: kind, node } = action
  if (kind === 'operate') nodeStateOf(step, node).byHand = { choices: [...action.choices], taken: [] }
  if (kind === 'choose') choose(step, node, action.choice)
  const what = kind === 'choose' ? `chooses ${action.choice}` : kind === 'operate' ? 'is operated' : 'is undecided'
  return { type: 'act', kind, label: `${node} ${what}`, nodes: [node], links: [], messages: [] }
}

/** Empty unless a learner operates the node. */
export const factsByHand = (
  protocol: AnyProtocol,
  { byHand, state, clock }: NodeState,
  nowUs: number,
): readonly Fact[] =>
  byHand === undefined || state === null
    ? []
    : [
        ...(protocol.manual?.knows?.(state, wallClockUs(clock, nowUs)) ?? []),
        numberFact(FACT_LABELS.stepCount, byHand.taken.length),
        textFact(FACT_LABELS.lastStep, byHand.taken.at(-1) ?? 'none'),
      ]
