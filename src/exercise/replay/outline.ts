import type { RunLogEntry } from './run-log-entry.ts'

/**
 * Shortens the summary of a long run to its faults and to the requests and `world.note` calls of the given `types`
 * (default: all), which come from `outline` in exercise.yaml. Every other entry gets the role `background`, which hides
 * it from the summary. That includes messages lost at a cut link or a crashed machine.
 */
export const restrictToOutline = (
  entries: readonly RunLogEntry[],
  types: readonly string[] | undefined,
): readonly RunLogEntry[] =>
  entries.map(entry => {
    const { requestOrNoteType, kind, faultGroup } = entry
    const isIncluded =
      requestOrNoteType === undefined
        ? kind === 'fault' && !faultGroup?.isUnreachable
        : (types?.includes(requestOrNoteType) ?? true)
    return isIncluded ? entry : { ...entry, role: 'background', faultGroup: undefined }
  })
