import type { NodeId } from '../../kernel/ids.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { tellRun } from '../story/tell-run.ts'
import { conditionHolds } from './condition-holds.ts'
import { countEvent } from './counters.ts'
import { followHistory } from './history-check.ts'
import { findDueCommands } from './run-commands.ts'
import type { RunState } from './run-state.ts'
import { RunView } from './run-view.ts'
import { afterAnswers } from './workloads.ts'

const nodesTouchedBy = ({ cause }: TraceEvent, run: RunState): readonly NodeId[] => {
  if (cause.type !== 'act') return [cause.node]
  return cause.nodes.length > 0 ? cause.nodes : run.setup.spec.nodes.map(node => node.id)
}

const changesHistory = ({ cause, effects }: TraceEvent): boolean =>
  cause.type === 'invoke' || effects.some(({ type }) => type === 'completed')

/** Looks for goals that have been reached. */
export const findGoals = (run: RunState, view: RunView): void => {
  const { lab, judging } = run.setup
  if (!judging) return
  for (const { id, settings, when } of lab.goals) {
    if (run.goals[id] !== undefined) continue
    const isMeant = Object.entries(settings).every(([knob, value]) => run.settings[knob] === value)
    if (!isMeant || !conditionHolds(when, view)) continue
    run.goals = { ...run.goals, [id]: { atUs: run.world.nowUs, atIndex: run.world.nextIndex - 1 } }
  }
}

/** Finds out all that is to be known about a run after an event: phenomena, verdicts, goals, commands that are due. */
export const recordEvent = (run: RunState, event: TraceEvent): TraceEvent => {
  const { lab, spec, detectors } = run.setup
  run.event = event
  run.workloads = afterAnswers(run.workloads, event, spec.seed)
  countEvent(run.counters, event)
  if (changesHistory(event)) {
    run.verdicts = new Map()
    run.measured = new WeakMap()
  }
  for (const node of nodesTouchedBy(event, run)) run.views.set(node, undefined)
  const view = new RunView(run)
  run.detectorStates = detectors.map((detector, at) => detector.observe(run.detectorStates[at], event, view))
  run.liveCheck = followHistory(run.liveCheck, event, view.history, lab)
  if (run.setup.telling) run.story = tellRun(run, event, view.history)
  findGoals(run, view)
  findDueCommands(run)
  return event
}
