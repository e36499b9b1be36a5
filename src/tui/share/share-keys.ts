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
 * Handles a key in the share dialogue. The keys 1 to 3 export the run in one of the `SHARE_OPTIONS`, and any other key
 * closes the dialogue.
 *
 * `lab` is that of the screen behind the dialogue. Without one there is nothing to export, so every key closes it.
 * `showList` names what the SVG or the recording draws, such as `map` and `story`.
 */
export const onShareKey = (
  runCode: string,
  pressedKey: string,
  lab: Lab | undefined,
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
