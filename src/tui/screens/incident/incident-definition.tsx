import { type Define, helpOfScreenWith, isAbovePanel } from '../../widgets/screen/definition.ts'
import { prepareIncident } from './hard-level.ts'
import { incidentOptionsOf, mustHoldIncidentKey, onIncidentKey, tickIncident } from './incident-keys.ts'
import { incidentPageOf } from './incident-page.ts'
import { IncidentScreen, pagedTextOfIncident } from './incident-screen.tsx'
import {
  type IncidentState,
  type IncidentTransition,
  isIncidentComputing,
  isIncidentPlaying,
} from './incident-state.ts'

export const incidentDefinition: Define<IncidentState, IncidentTransition> = (state, context) => ({
  keys: {
    scopes: ['incident'],
    onKey: key => onIncidentKey(state, key, context),
    handlesEscape: () => (state.phase.kind === 'debrief' ? state.phase.index > 0 : state.phase.kind !== 'evidence'),
    handlesTab: () => incidentPageOf(state, context).isFullWidth === true,
    mustHold: key => mustHoldIncidentKey(state, key),
    field: () =>
      state.phase.kind === 'filter'
        ? { text: state.filter, isNumeric: false, withText: filter => ({ ...state, filter, page: 0 }) }
        : null,
  },
  ticking: {
    onTick: elapsedMs => tickIncident(state, elapsedMs),
    isPlaying: () => isIncidentPlaying(state),
    isComputing: () => isIncidentComputing(state),
    isComputingForKey: () => isIncidentComputing(state),
    workAhead: () => prepareIncident(state),
  },
  paging: { text: () => pagedTextOfIncident(state, context) },
  cursor: { options: () => incidentOptionsOf(state, context) },
  help: () => helpOfScreenWith(context),
  viewport: { isWorkbenchIn: terminal => state.level === 'hard' || isAbovePanel(terminal) },
  view: () => <IncidentScreen context={context} state={state} />,
})
