import type { RunLogEntry } from './run-log-entry.ts'

/**
 * Applies the `outline` of exercise.yaml, which shortens the summary of a run that would otherwise take hundreds of
 * lines.
 *
 * Only faults, and the requests and notes of the given `types` (default: all), stay in the summary. Every other entry
 * is marked as background, including messages lost at a cut link or a crashed machine.
 */
export const restrictToOutline = (
  entries: readonly RunLogEntry[],
  types: readonly string[] | undefined,
): readonly RunLogEntry[] =>
  entries.map(entry => {
    const { requestOrNoteType, kind, faultGroup } = entry
    const isIncluded =
      requestOrNoteType === undefined
        ? kind === 'fault' && !faultGroup?.isOutage
        : (types?.includes(requestOrNoteType) ?? true)
    return isIncluded ? entry : { ...entry, role: 'background', faultGroup: undefined }
  })
