import type { NewProgressEvent } from '../../course/learner/progress-event.ts'
import type { AppEffect } from './effect.ts'
import type { Pane } from './layout.ts'

/** A screen's reaction to a key press or a timer tick: its next state, and what it wants the app to do. */
export interface ScreenTransition<State, OpenedScreen = never> {
  readonly state: State
  /** A message to show above the key hints until the next key. Null clears the current one; omitting it keeps it. */
  readonly notice?: string | null
  /** The pane to move the focus to: the prose or the stage. */
  readonly focus?: Pane
  /** Events to save to the learner's progress, such as an answer to a question. */
  readonly events?: readonly NewProgressEvent[]
  /** Side effects for the app to perform, such as loading a question. */
  readonly effects?: readonly AppEffect[]
  /** A run code to copy to the clipboard and to show in the share dialogue. */
  readonly runCodeToShare?: string
  /** A screen to open on top of this one. */
  readonly opens?: OpenedScreen
  /** If set, this screen closes, and the app returns to the previous screen or to the home screen. */
  readonly leaves?: 'back' | 'home'
}
