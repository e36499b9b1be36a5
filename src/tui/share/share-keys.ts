import type { ShowEntry } from '../../course/lesson/page.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { isWhatIfCode } from '../../lab/session/run-code.ts'
import type { ScreenTransition } from '../screen/transition.ts'

/** `label` is an option's short name in a notice. */
const SHARE_OPTIONS = [
  { format: 'svg', label: 'picture', menuText: 'Save an animation (SVG)' },
  { format: 'cast', label: 'recording', menuText: 'Save a recording for asciinema' },
  { format: 'summary', label: 'text', menuText: 'Copy a summary of what happened' },
] as const

/** An export would show the story without its changes. */
export const shareOptionsOf = (code: string): readonly (typeof SHARE_OPTIONS)[number][] =>
  isWhatIfCode(code) ? [] : SHARE_OPTIONS

type SharedRunCode = string | null

/** The returned `state` is the run code to keep displaying, or null to close the dialogue. */
export const onShareKey = (
  runCode: string,
  pressedKey: string,
  /** Undefined if the screen under the dialogue has no run to export. */
  lab: Lab | undefined,
  showList: readonly ShowEntry[],
): ScreenTransition<SharedRunCode> => {
  const option = shareOptionsOf(runCode)[Number(pressedKey) - 1]
  if (option === undefined || lab === undefined) return { state: null }
  const { label, format } = option
  return {
    state: runCode,
    notice: `Making the ${label}.`,
    effects: [{ type: 'export-run', lab, code: runCode, format, showList }],
  }
}
