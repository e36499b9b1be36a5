import type { TraceEvent } from '../../kernel/trace.ts'
import type { Lab } from '../definition/lab.ts'
import type { DefinitionPath } from '../definition/lab-error.ts'
import type { RunView } from '../run/run-view.ts'
import type { LabelColour } from './label.ts'
import type { Picture } from './picture.ts'

/** What a panel needs to know about the lesson page on which it is shown. */
export interface PanelPageContext {
  /** The simulated time at which the page's set-up of the run ends and the learner starts to watch. */
  readonly setupEndUs: number
  /**
   * The colour for a text such as a value or a node's name. A colour from the lab file comes first. Failing that, the
   * text is highlighted if the page's prose highlights it.
   */
  colourOf(text: string): LabelColour | undefined
}

/**
 * Supplies a panel's content. It turns the run into a `Picture`: plain data that `tui/stage/` draws. `State` is what
 * the data source remembers of earlier events.
 */
export interface PanelDataSource<State = unknown> {
  /**
   * Folds an event into the panel's state. The state is saved with every snapshot of the run, so it must be immutable
   * and bounded. `run.trace` is no substitute, because it holds only the latest events.
   */
  observe?(state: State | undefined, event: TraceEvent, run: RunView): State | undefined
  /** What the panel shows now. `state` is the latest result of `observe`, if there is one. */
  picture(run: RunView, pageContext: PanelPageContext, state: State | undefined): Picture
}

/**
 * Creates a panel's data source from the panel's entry in a lab file. Throws LabError at `path` if the entry does not
 * fit the lab.
 */
export type PanelDataSourceFactory<Definition, State = unknown> = (
  definition: Definition,
  lab: Lab,
  path: DefinitionPath,
) => PanelDataSource<State>
