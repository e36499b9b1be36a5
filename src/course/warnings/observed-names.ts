import type { TraceEvent } from '../../kernel/trace.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { RunInputs } from '../../lab/run/run-state.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import { observeTrialRuns } from './trial-runs.ts'

/** What turned up while a lab was simulated. The names in the lab file are compared with these to find typos. */
export interface ObservedNames {
  /** The labels of the values that nodes report for their cards. */
  readonly facts: Set<string>
  /** The data keys that nodes stored or clients asked for. */
  readonly keys: Set<string>
  readonly roles: Set<string>
  readonly messages: Set<string>
  readonly notes: Set<string>
  readonly faults: Set<string>
}

const recordNames = (names: ObservedNames, { cause, effects }: TraceEvent, run: RunView): void => {
  if (cause.type === 'act') names.faults.add(cause.kind.replace('message-', ''))
  if (cause.type === 'invoke') names.keys.add(cause.request.key)
  for (const effect of effects) {
    if (effect.type === 'note') names.notes.add(effect.text)
    if ('message' in effect) names.messages.add(effect.message.info.label)
  }
  for (const node of cause.type === 'act' ? cause.nodes : [cause.node]) {
    const { role, facts, values, clockCorrectionUs } = run.view(node)
    names.roles.add(role)
    for (const { label } of facts) names.facts.add(label)
    for (const key of Object.keys(values)) names.keys.add(key)
    // `{clock}` on a card must not cause an unknown-name warning.
    if (clockCorrectionUs !== undefined) names.keys.add('clock')
  }
}

/** `extraRuns` are added to those of the lab file. No further run is started once `isEnough` returns true. */
export const collectNamesBySimulating = (
  lab: Lab,
  extraRuns: readonly RunInputs[],
  isEnough: (names: ObservedNames) => boolean,
): ObservedNames => {
  const names: ObservedNames = {
    facts: new Set(),
    keys: new Set(),
    roles: new Set(),
    messages: new Set(),
    notes: new Set(),
    faults: new Set(),
  }
  let isDone = isEnough(names)
  observeTrialRuns(lab, extraRuns, {
    observe: (run, event) => {
      if (event === null) isDone = isEnough(names)
      else recordNames(names, event, run)
    },
    isDone: () => isDone,
  })
  return names
}
