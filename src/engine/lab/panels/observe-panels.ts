import type { TraceEvent } from '../../kernel/trace.ts'
import type { PanelStates } from '../run/run-state.ts'
import type { RunView } from '../run/run-view.ts'
import { panelDataSourcesOf } from './resolve-panels.ts'

/** `event` is null if only a knob was turned. Returns `before` itself if no state changes. */
export const panelStatesAfterEvent = (before: PanelStates, event: TraceEvent | null, run: RunView): PanelStates => {
  let states = before
  for (const [name, dataSource] of panelDataSourcesOf(run.lab)) {
    const old = before.get(name)
    const state = event === null ? (dataSource.observeKnob?.(old, run) ?? old) : dataSource.observe?.(old, event, run)
    if (state !== old) states = new Map(states).set(name, state)
  }
  return states
}
