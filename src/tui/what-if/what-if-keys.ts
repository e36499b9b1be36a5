import { SCALES, scaleFor, withoutNoise } from '../../kernel/units.ts'
import { capitalise } from '../../lab/story/sentence.ts'
import { type Row, withValue } from '../../lab/what-if/draft.ts'
import type { Parameter } from '../../lab/what-if/offers/offer.ts'
import { formatWhatIfCode } from '../../lab/what-if/what-if-code.ts'
import { onSpace } from '../../player/lab-keys.ts'
import { stepStoryLine } from '../../player/stage-run.ts'
import { describeIdleKey, type PressedKey } from '../keymap.ts'
import type { ScreenContext } from '../screen/context.ts'
import { layoutOf, type Pane } from '../screen/layout.ts'
import type { ScreenTransition } from '../screen/transition.ts'
import { whatIfShowListOf } from './what-if-picture.ts'
import {
  AND_ALSO,
  changesOf,
  chosenRowOf,
  isDraft,
  MAX_CHANGES,
  type OpenWhatIf,
  rowsOfState,
  TIME,
  type WhatIfState,
  withChanges,
  withRun,
} from './what-if-state.ts'

type Transition = ScreenTransition<OpenWhatIf>

export const canAddChange = ({ kept, draft }: OpenWhatIf): boolean => draft !== null && kept.length + 1 < MAX_CHANGES

const moveCursor = (state: OpenWhatIf, delta: 1 | -1): Transition => {
  const stops = [...rowsOfState(state).map(({ name }) => name), ...(canAddChange(state) ? [AND_ALSO] : []), TIME]
  const cursor = stops.at((stops.indexOf(state.cursor) + delta) % stops.length)!
  return { state: { ...state, cursor }, focus: cursor === TIME ? 'stage' : 'prose' }
}

const addChange = (state: OpenWhatIf): Transition => ({
  state: { ...withChanges(state, { kept: [...state.kept, state.draft!], draft: null }), cursor: 'who' },
  focus: 'prose',
})

const undo = (state: OpenWhatIf): Transition => {
  const { kept, draft } = state
  if (draft === null && kept.length === 0) return { state, notice: 'There is no change to take back.' }
  const last = kept.at(-1)
  const rows =
    last && isDraft(last)
      ? { kept: kept.slice(0, -1), draft: last }
      : { kept: draft ? kept : kept.slice(0, -1), draft: null }
  return { state: { ...withChanges(state, rows), cursor: 'who' }, focus: 'prose' }
}

const choose = (state: OpenWhatIf, { options, current, parameter }: Row, delta: 1 | -1): Transition => {
  const index = current < 0 && delta < 0 ? -1 : current + delta
  if (parameter?.unit !== undefined && options[index] === undefined)
    return {
      state,
      notice: `This is the ${delta > 0 ? 'last' : 'first'} value in the list. Type digits for any other.`,
    }
  const option = options.at(index % options.length)
  if (option === undefined) return { state, notice: 'Nothing can be changed in this story.' }
  if (option === options[current]) return { state, notice: 'This row has no other value.' }
  return { state: withChanges(state, { kept: state.kept, draft: option.draft }), focus: 'prose' }
}

const onSideways = (state: OpenWhatIf, delta: 1 | -1): Transition => {
  const row = chosenRowOf(state)
  if (row !== undefined) return choose(state, row, delta)
  if (state.cursor === AND_ALSO) return addChange(state)
  const run = stepStoryLine(state.answer.run, delta)
  const hasMoved = run.session !== state.answer.run.session
  return {
    state: withRun(state, run),
    ...(!hasMoved && { notice: `The story has no ${delta > 0 ? 'later' : 'earlier'} line.` }),
  }
}

/** Until somebody is chosen, no row follows the first, and the list below it looks like a menu. */
const moveDown = (state: OpenWhatIf): Transition =>
  state.draft === null && state.cursor !== TIME ? onSideways(state, 1) : moveCursor(state, 1)

const MAX_TYPED_LENGTH = 9

/** Null if the key is no part of a number. Letters pick the first unit that begins with them. */
const typedAfter = ({ typed }: OpenWhatIf, parameter: Parameter, id: string): OpenWhatIf['typed'] => {
  const { unit, allowsNegative, initial, values } = parameter
  if (unit === undefined) return null
  if (typed === null) {
    // Zero and "the end" have no scale of their own.
    const usual = [initial, values[values.length >> 1]!].find(one => one !== 0 && Number.isFinite(one)) ?? 1
    const starts = /^[\d.,]$/.test(id) || (id === '-' && allowsNegative)
    return starts ? { text: id.replace(',', '.'), scale: scaleFor(usual, unit) } : null
  }
  if (id === 'backspace') return { ...typed, text: typed.text.slice(0, -1) }
  const text = typed.text + id.replace(',', '.')
  if (/^[\d.,]$/.test(id))
    return /^-?\d*\.?\d*$/.test(text) && text.length <= MAX_TYPED_LENGTH ? { ...typed, text } : typed
  for (const letters of [`${typed.letters ?? ''}${id}`, id]) {
    const scale = SCALES[unit].find(({ symbol }) => symbol.toLowerCase().startsWith(letters))
    if (scale) return { ...typed, scale, letters }
  }
  return null
}

const onTyped = (state: OpenWhatIf, parameter: Parameter, typed: NonNullable<OpenWhatIf['typed']>): Transition => {
  const typing = { ...state, typed: typed.text === '' ? null : typed }
  if (!/\d/.test(typed.text)) return { state: typing, focus: 'prose' }
  const value = withoutNoise(Number(typed.text) * typed.scale.factor)
  const refusal = parameter.whyRefused?.(value)
  if (refusal) return { state: { ...typing, refusedValue: capitalise(refusal) }, focus: 'prose' }
  return {
    state: withChanges(typing, { kept: state.kept, draft: withValue(state.draft!, parameter, value) }),
    focus: 'prose',
  }
}

/** Where tab leads. A small screen shows the words and the stage in turn. */
export const nextViewOf = (
  state: OpenWhatIf,
  { size, focus }: ScreenContext,
): { readonly view: OpenWhatIf['view']; readonly focus: Pane; readonly label: string } => {
  const { isSideBySide } = layoutOf(size)
  if (!isSideBySide && focus === 'prose') return { view: 'picture', focus: 'stage', label: 'picture' }
  if (state.view === 'picture') return { view: 'story', focus: 'stage', label: 'story' }
  if (
    state.view === 'story' &&
    !whatIfShowListOf(state.origin.showList, state.answer.after.lab, state.runs.before.view).includes('map')
  )
    return { view: 'map', focus: 'stage', label: 'map' }
  return { view: 'picture', focus: 'prose', label: isSideBySide ? 'picture' : 'words' }
}

/** A digit on the row that names a number is meant for that number's value. */
const withCursorOnValue = (state: OpenWhatIf, { id }: PressedKey): OpenWhatIf => {
  const { draft, cursor } = state
  const isMeantForValue = draft?.action.isNumber && cursor === 'what' && /^\d$/.test(id)
  return isMeantForValue ? { ...state, cursor: draft.action.parameters[0]!.row } : state
}

const onKey = (pressedIn: OpenWhatIf, key: PressedKey, context: ScreenContext): Transition => {
  const before = withCursorOnValue(pressedIn, key)
  const parameter = chosenRowOf(before)?.parameter
  const typed = parameter && typedAfter(before, parameter, key.id)
  if (parameter && typed) return onTyped({ ...before, refusedValue: null }, parameter, typed)
  const state = { ...before, typed: null, refusedValue: null }
  switch (key.action) {
    case 'up':
      return moveCursor(state, -1)
    case 'down':
      return moveDown(state)
    case 'left':
    case 'right':
      return onSideways(state, key.action === 'left' ? -1 : 1)
    case 'next':
      if (before.typed !== null)
        return { state, ...(before.refusedValue && { notice: 'That value cannot run, so the last one stays.' }) }
      return state.cursor === AND_ALSO ? addChange(state) : moveDown(state)
    case 'toggle-playback':
      return { state: withRun(state, onSpace(state.answer.run)), focus: 'stage' }
    case 'next-mode': {
      const { view, focus } = nextViewOf(state, context)
      return { state: { ...state, view }, focus }
    }
    case 'undo':
      return undo(state)
    case 'share':
      return {
        state,
        runCodeToShare: formatWhatIfCode(state.runs.before.baseline, state.origin.page?.id ?? null, changesOf(state)),
      }
    default:
      return {
        state,
        notice: /^\d$/.test(key.id)
          ? 'This row has no number. Change it with ← →.'
          : describeIdleKey(key, 'Choose a row with ↑ ↓, and change it with ← →.'),
      }
  }
}

export const onWhatIfKey = (
  state: WhatIfState,
  key: PressedKey,
  context: ScreenContext,
): ScreenTransition<WhatIfState> => (state.phase === 'open' ? onKey(state, key, context) : { state })

/** A key has to wait if it needs the rows, or acts on a run that is still being simulated. */
export const mustHoldWhatIfKey = (state: WhatIfState, { action }: PressedKey): boolean => {
  if (state.phase === 'opening') return true
  const stepsInTime = state.cursor === TIME && (action === 'left' || action === 'right')
  return state.nextAnswer !== null && (action === 'toggle-playback' || stepsInTime)
}
