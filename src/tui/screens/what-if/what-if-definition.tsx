import type { TextField } from '../../widgets/prose/text-field.ts'
import { type Define, helpOfScreenWith, PAGE_VIEWPORT } from '../../widgets/screen/definition.ts'
import { typingTargetOf, withTypedValue } from './typed-value.ts'
import { mustHoldWhatIfKey, onWhatIfKey } from './what-if-keys.ts'
import { pagedTextOfWhatIf, WhatIfScreen } from './what-if-screen.tsx'
import { isWhatIfComputing, isWhatIfPlaying, tickWhatIf, type WhatIfState } from './what-if-state.ts'

const fieldOf = (state: WhatIfState): TextField<WhatIfState> | null =>
  state.phase !== 'open' || typingTargetOf(state) === null
    ? null
    : {
        text: state.field?.typed ?? '',
        isNumeric: true,
        isClosed: state.field === null,
        withText: text => withTypedValue(state, text),
      }

export const whatIfDefinition: Define<WhatIfState> = (state, context) => ({
  keys: {
    scopes: ['what-if'],
    onKey: key => onWhatIfKey(state, key, context),
    handlesEscape: () => state.phase === 'open',
    handlesTab: () => true,
    isBound: id => id === '-',
    mustHold: key => mustHoldWhatIfKey(state, key),
    field: () => fieldOf(state),
  },
  ticking: {
    onTick: elapsedMs => tickWhatIf(state, elapsedMs),
    isPlaying: () => isWhatIfPlaying(state),
    isComputing: () => isWhatIfComputing(state),
    shownProgress: state,
  },
  paging: { text: () => pagedTextOfWhatIf(state, context) },
  cursor: null,
  help: () => helpOfScreenWith(context, 'views'),
  viewport: PAGE_VIEWPORT,
  view: () => <WhatIfScreen context={context} state={state} />,
})
