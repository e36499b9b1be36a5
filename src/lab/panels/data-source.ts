import type { TraceEvent } from '../../kernel/trace.ts'
import type { Lab } from '../definition/lab.ts'
import type { DefinitionPath } from '../definition/lab-error.ts'
import type { RunView } from '../run/run-view.ts'
import type { Tint } from './label.ts'
import type { PanelPicture } from './picture.ts'

/** What a panel needs to know about the lesson page on which it is shown. */
export interface PanelPageContext {
  /**
   * The simulated time at which the learner starts to watch. To set the scene, the page plays the run up to this time
   * without showing it.
   */
  readonly setupEndUs: number
  /**
   * Looks up the colour in which to draw a value or a name, such as `n1`. A colour assigned in the lab file comes
   * first. Otherwise, the colour is `highlight` if the page's prose highlights `text`.
   */
  colourOf(text: string): Tint | undefined
  /** The finished run of the learner's previous setting, which a chart keeps faint for comparison. */
  readonly lastTry?: RunView | undefined
}

/**
 * Supplies a panel's content. It turns the run into a `PanelPicture`: plain data that `tui/stage/` draws. `State` is
 * what the data source remembers of earlier events.
 */
export interface PanelDataSource<State = unknown> {
  /**
   * Returns the panel's state after an event. A panel must remember here whatever it needs of the past, because
   * `run.trace` holds only the latest events. The state must be immutable and bounded, because a session keeps many
   * earlier states in order to rewind the run.
   */
  observe?(state: State | undefined, event: TraceEvent, run: RunView): State | undefined
  /** Returns the panel's state after a knob was turned that changes no node or link, and so causes no event. */
  observeKnob?(state: State | undefined, run: RunView): State | undefined
  /**
   * The panel's current content. `state` is undefined until `observe` has returned one. `lastTryState` is the panel's
   * state in `pageContext.lastTry`.
   */
  picture(run: RunView, pageContext: PanelPageContext, state: State | undefined, lastTryState?: State): PanelPicture
}

/** Creates a data source from a panel's entry in a lab file. Throws LabError if the entry does not fit the lab. */
export type PanelDataSourceFactory<Definition, State = unknown> = (
  definition: Definition,
  lab: Lab,
  path: DefinitionPath,
) => PanelDataSource<State>
