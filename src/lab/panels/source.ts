import type { TraceEvent } from '../../kernel/trace.ts'
import type { Lab } from '../definition/lab.ts'
import type { DefinitionPath } from '../definition/lab-error.ts'
import type { RunView } from '../run/run-view.ts'
import type { LabelColour } from './label.ts'
import type { Picture } from './picture.ts'

/** What a panel needs to know about the lesson page on which it is shown. */
export interface PanelViewpoint {
  /** The simulated time at which the learner joined the run. Everything earlier is set-up. */
  readonly fromUs: number
  /**
   * The colour that the lab gives to a text, such as a value or a node's name, or else `lit` if the page's prose
   * highlights it.
   */
  colourOf(name: string): LabelColour | undefined
}

/**
 * The part of a panel that reads the run: it turns the run into a `Picture`, which `tui/stage/` draws. `State` is what
 * it remembers of earlier events.
 */
export interface PanelSource<State = unknown> {
  /**
   * Folds an event into the panel's state. The state is saved with every snapshot of the run, so it must be immutable
   * and bounded. `run.trace` is no substitute, because it holds only the latest events.
   */
  observe?(state: State | undefined, event: TraceEvent, run: RunView): State | undefined
  /** What the panel shows now. `state` is the latest result of `observe`, if there is one. */
  picture(run: RunView, viewpoint: PanelViewpoint, state: State | undefined): Picture
}

/** Creates a source from its entry in a lab file. Throws LabError at `path` if the entry does not fit the lab. */
export type PanelSourceFactory<Definition, State = unknown> = (
  definition: Definition,
  lab: Lab,
  path: DefinitionPath,
) => PanelSource<State>
