import type { RunLogEntry } from './run-log-entry.ts'

/**
 * Applies `outline` of exercise.yaml, which lists for each rule the `types` of step that explain a violation. Other log
 * entries become `background`, so that the run's summary (its story when folded) shows only:
 * - the requests and `world.note` calls whose type is in `types` (default: all types)
 * - the faults, except for messages lost at a cut link or a crashed machine
 */
export const limitSummaryToOutline = (
  entries: readonly RunLogEntry[],
  types: readonly string[] | undefined,
): readonly RunLogEntry[] =>
  entries.map(entry => {
    const { requestOrNoteType, kind, faultGroup } = entry
    const isIncluded =
      requestOrNoteType === undefined
        ? kind === 'fault' && !faultGroup?.isUnreachable
        : (types?.includes(requestOrNoteType) ?? true)
    // The summary counts the entries of a `faultGroup` whatever their importance, so a hidden entry must leave its
    // group.
    return isIncluded ? entry : { ...entry, importance: 'background', faultGroup: undefined }
  })
