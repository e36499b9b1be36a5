import { type Define, helpOfScreenWith, WORKBENCH_VIEWPORT } from '../../widgets/screen/definition.ts'
import { type AtlasSystemTransition, onAtlasSystemKey, onComparisonKey } from './atlas-keys.ts'
import type { AtlasComparisonScreenState, AtlasSystemScreenState } from './atlas-state.ts'
import { ComparisonScreen } from './comparison-screen.tsx'
import { AtlasSystemScreen } from './system-screen.tsx'

export const atlasSystemDefinition: Define<AtlasSystemScreenState, AtlasSystemTransition> = (state, context) => ({
  keys: { scopes: ['atlas-system'], onKey: key => onAtlasSystemKey(state, key, context) },
  ticking: null,
  paging: null,
  cursor: null,
  help: () => helpOfScreenWith(context, 'pages'),
  viewport: WORKBENCH_VIEWPORT,
  view: () => <AtlasSystemScreen context={context} state={state} />,
})

export const comparisonDefinition: Define<AtlasComparisonScreenState> = (state, context) => ({
  keys: { scopes: ['comparison'], onKey: key => onComparisonKey(state, key) },
  ticking: null,
  paging: null,
  cursor: null,
  help: () => helpOfScreenWith(context),
  viewport: WORKBENCH_VIEWPORT,
  view: () => <ComparisonScreen context={context} state={state} />,
})
