import type { ViewName } from '../../course/lesson/page.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { Transition } from '../screen/transition.ts'

/** The share screen's menu. `label` is an option's short name in the footer. */
export const SHARE_OPTIONS = [
  { format: 'svg', label: 'picture', menuText: 'Save an animation (SVG)' },
  { format: 'cast', label: 'recording', menuText: 'Save a recording for asciinema' },
  { format: 'summary', label: 'text', menuText: 'Copy a summary of what happened' },
] as const

/**
 * Handles a key press on the share screen. An option's digit exports the run, and any other key closes the screen.
 * Without a `lab` there is no run to export, so every key closes it.
 *
 * `views` is what the stage shows in an exported animation. The returned state is the run code, or null to close.
 */
export const onShareKey = (
  code: string,
  key: string,
  lab: Lab | undefined,
  views: readonly ViewName[],
): Transition<string | null> => {
  const option = SHARE_OPTIONS[Number(key) - 1]
  if (option === undefined || lab === undefined) return { state: null }
  const { label, format } = option
  return { state: code, notice: `Making the ${label}.`, effects: [{ type: 'share', lab, code, format, views }] }
}
