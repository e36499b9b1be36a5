import type { ReactNode } from 'react'
import type { ShowEntry } from '../../../course/lesson/page.ts'
import type { SharedWork } from '../../../engine/kernel/sliced.ts'
import type { Lab } from '../../../engine/lab/definition/lab.ts'
import type { StageRun } from '../../../engine/player/stage-run.ts'
import type { Size } from '../../terminal/size.ts'
import type { KeyAction, KeyScope, PressedKey } from '../keymap.ts'
import type { NumberedOptions } from '../prose/numbered-options.ts'
import type { TextField } from '../prose/text-field.ts'
import type { ScreenContext } from './context.ts'
import type { KeyHint } from './keys.tsx'
import { layoutOf, type Pane } from './layout.ts'
import type { MenuMessage } from './menu.tsx'
import type { PagedText } from './pager.ts'
import type { ScreenTransition } from './transition.ts'

/**
 * Everything that the app knows about a screen in one state. The app builds a definition each time it needs one, so
 * any member that is costly to compute is a function. Null means that the screen has no use for a member.
 */
export interface ScreenDefinition<State, Transition = ScreenTransition<State>> {
  readonly keys: ScreenKeys<State, Transition>
  readonly ticking: Ticking<Transition> | null
  readonly paging: Paging<State> | null
  readonly cursor: OptionCursor | null
  readonly help: () => ScreenHelp
  readonly viewport: ScreenViewport
  readonly view: (send: (message: MenuMessage) => void) => ReactNode
}

/** `nextOnRoute` names what enter opens once the screen's practice is finished, if the learner is on a route. */
export type Define<State, Transition = ScreenTransition<State>> = (
  state: State,
  context: ScreenContext,
  nextOnRoute: () => string | null,
) => ScreenDefinition<State, Transition>

interface ScreenKeys<State, Transition> {
  /** The parts of the keymap that apply, besides `everywhere`. */
  readonly scopes: readonly KeyScope[]
  readonly onKey: (key: PressedKey) => Transition
  /** Whether `onKey` gets escape, which otherwise closes the screen. */
  readonly handlesEscape?: () => boolean
  /** Whether `onKey` gets tab, which otherwise shows the next view or the other pane. */
  readonly handlesTab?: () => boolean
  readonly nextView?: () => { readonly state: State; readonly focus: Pane } | null
  /** Exempts the screen's own shortcuts from the correction for caps lock and layout, which turns `K` into `k`. */
  readonly isBound?: (id: string) => boolean
  /** Whether the screen gives the key a meaning of its own, so that the key gets no action from the keymap. */
  readonly overridesKeymap?: (id: string) => boolean
  /** Whether the key has to wait until the screen has finished computing. Later keys then wait behind it. */
  readonly mustHold?: (key: PressedKey) => boolean
  /** Whether the key would confirm discarding the learner's work, which an auto-repeat must never do. */
  readonly confirmsDiscard?: (key: PressedKey) => boolean
  /** An open field gets typed and pasted text before anything else does. */
  readonly field?: () => TextField<State> | null
  /** The lab and the panels with which the share dialogue exports the screen's run. */
  readonly exportedRun?: () => { readonly lab: Lab; readonly showList: readonly ShowEntry[] }
}

/** A screen gets one tick a frame while it plays, and ticks without a pause while it computes. */
interface Ticking<Transition> {
  readonly onTick: (elapsedMs: number) => Transition
  readonly isPlaying: () => boolean
  readonly isComputing: () => boolean
  /** The run on the stage. The screen counts as computing while the player simulates this run ahead. */
  readonly run?: StageRun | undefined
  /** Whether the screen is still computing its answer to a key, so that the input queue holds further keys. */
  readonly isComputingForKey?: () => boolean
  /** While the screen computes, a tick redraws it if this value has changed (compared with `===`). */
  readonly shownProgress?: unknown
  /** The search that the oldest held key waits for, or else the search for a tip. Each tick advances it. */
  readonly search?: (heldKey: PressedKey | undefined) => SharedWork<unknown> | null
  /** Does one slice of the work that the next key may need. Returns false if there is none to do. */
  readonly workAhead?: (isResting: boolean) => boolean
}

interface Paging<State> {
  readonly text: () => PagedText | null
  /** A text that only page up and page down scroll, because it is too costly to compute for every key. */
  readonly description?: () => PagedText | null
  /** Returns a state that shows `text`, for when another view hides it. */
  readonly withTextShown?: () => State
}

interface OptionCursor {
  readonly options: () => NumberedOptions | null
  /** Letters that would move the cursor, as in vi, but mean something else here. */
  readonly reservedLetters?: readonly string[]
}

export interface ScreenHelp {
  /** The screen's own keys. Help lists them instead of the keymap's bindings for the same keys. */
  readonly letters?: readonly KeyHint[]
  /** The keys for faults and people, which help lists after the keymap's bindings. */
  readonly faults?: readonly KeyHint[]
  /** Help lists only the keymap's actions for which the screen has a use. */
  readonly uses: (action: KeyAction) => boolean
}

export interface ScreenViewport {
  /** A workbench needs the rows of `MIN_TERMINAL_SIZE`, and can use many more. Any other screen is a centred page. */
  readonly isWorkbenchIn: (terminal: Size) => boolean
  readonly fillsTerminal?: boolean
  readonly fitsShortPane?: boolean
  /** How many columns the words get in a panel (a wide, low terminal), before the stage takes the rest. */
  readonly proseColumns?: (context: ScreenContext) => number | undefined
  readonly focus?: (isPlaying: boolean) => FocusCues
}

/** `app/update-focus.ts` compares these before and after a message, to choose the pane that a small terminal shows. */
export interface FocusCues {
  /** Identifies the text, such as a page, a question or a tip. It is compared deeply. */
  readonly text?: object
  /** Whether a new text brings up the stage rather than the words. */
  readonly opensOnStage?: boolean
  /** Whether the text explains the run. Playing that run again shows the stage, although the text changes too. */
  readonly explainsRun?: boolean
  /** The run's session, which is a new object after each action of the learner. */
  readonly session?: object
}

export const PAGE_VIEWPORT: ScreenViewport = { isWorkbenchIn: () => false }

export const WORKBENCH_VIEWPORT: ScreenViewport = { isWorkbenchIn: () => true }

/** An `isWorkbenchIn` for a workbench that also has a layout for a panel. */
export const isAbovePanel = (terminal: Size): boolean => !layoutOf(terminal).isLow

/** Help lists backspace only if the screen has pages, and tab only if it has views or shows one pane at a time. */
export const helpOfScreenWith = ({ size }: ScreenContext, ...has: readonly ('pages' | 'views')[]): ScreenHelp => ({
  uses: action => {
    if (action === 'previous') return has.includes('pages')
    return action !== 'next-mode' || has.includes('views') || !layoutOf(size).isSideBySide
  },
})
