import type { TraceEvent } from '../../kernel/trace.ts'
import type { PanelStates } from '../run/run-state.ts'
import type { RunView } from '../run/run-view.ts'
import { panelDataSourcesOf } from './resolve-panels.ts'

/** Returns the panels' states after an event, or `before` itself if none changes. */
export const panelStatesAfterEvent = (before: PanelStates, event: TraceEvent, run: RunView): PanelStates => {
  let states = before
  for (const [name, dataSource] of panelDataSourcesOf(run.lab)) {
    const state = dataSource.observe?.(before.get(name), event, run)
    if (state !== before.get(name)) states = new Map(states).set(name, state)
  }
  return states
}
