import type { RunLogEntry } from './run-log-entry.ts'

/**
 * Reduces the summary of a long run to an outline, which keeps only:
 * - the requests and `world.note` calls whose type is in `types`, a list from `outline` in exercise.yaml (default: all
 *   types)
 * - the faults, except for messages lost at a cut link or a crashed machine
 *
 * Every other entry gets the role `background`, which hides it from the summary.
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
