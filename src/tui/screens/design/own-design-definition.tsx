import { type Define, helpOfScreenWith, WORKBENCH_VIEWPORT } from '../../widgets/screen/definition.ts'
import { onOwnDesignKey } from './own-design-keys.ts'
import { OwnDesignScreen } from './own-design-screen.tsx'
import { isOwnDesignComputing, isOwnDesignPlaying, type OwnDesignState, tickOwnDesign } from './own-design-state.ts'

export const ownDesignDefinition: Define<OwnDesignState> = (state, context) => ({
  keys: {
    scopes: ['own-design'],
    onKey: key => onOwnDesignKey(state, key, context),
    // Escape closes only an example, because no menu could open the user's own file again.
    handlesEscape: () => state.example === null || state.view.kind !== 'findings',
    handlesTab: () => true,
  },
  ticking: {
    onTick: elapsedMs => tickOwnDesign(state, elapsedMs),
    isPlaying: () => isOwnDesignPlaying(state),
    isComputing: () => isOwnDesignComputing(state),
    shownProgress: state.running ? state.days : state.remedies,
  },
  paging: null,
  cursor: null,
  help: () => helpOfScreenWith(context, 'views'),
  viewport: WORKBENCH_VIEWPORT,
  view: () => <OwnDesignScreen context={context} state={state} />,
})
