import type { ShowEntry } from '../../course/lesson/page.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { ScreenTransition } from '../screen/transition.ts'

/** The share dialogue's menu. `label` is an option's short name in the footer. */
export const SHARE_OPTIONS = [
  { format: 'svg', label: 'picture', menuText: 'Save an animation (SVG)' },
  { format: 'cast', label: 'recording', menuText: 'Save a recording for asciinema' },
  { format: 'summary', label: 'text', menuText: 'Copy a summary of what happened' },
] as const

/** The run code that the share dialogue displays, or null if the dialogue is closed. */
type SharedRunCode = string | null

/**
 * Handles a key press in the share dialogue. The keys 1 to 3 export the run in one of the `SHARE_OPTIONS`, and any
 * other key closes the dialogue. The returned `state` is the run code to keep displaying, or null to close the
 * dialogue.
 */
export const onShareKey = (
  runCode: string,
  pressedKey: string,
  /** The run's lab, taken from the screen under the dialogue. Undefined if that screen has no run to export. */
  lab: Lab | undefined,
  /** The sections of the stage to draw in an SVG or a recording, such as `map` and `story`. */
  showList: readonly ShowEntry[],
): ScreenTransition<SharedRunCode> => {
  const option = SHARE_OPTIONS[Number(pressedKey) - 1]
  if (option === undefined || lab === undefined) return { state: null }
  const { label, format } = option
  return {
    state: runCode,
    notice: `Making the ${label}.`,
    effects: [{ type: 'export-run', lab, code: runCode, format, showList }],
  }
}
