import type { RunLogEntry } from './run-log-entry.ts'

/**
 * Demotes log entries to `background`, so that the run's summary shows only:
 * - the requests and `world.note` calls of the `relevantTypes` (default: all), which the exercise's `outline` lists for
 *   the rule that the run broke
 * - the faults, except for messages lost at a cut link or a crashed machine
 */
export const demoteEntriesUnrelatedToRule = (
  entries: readonly RunLogEntry[],
  relevantTypes: readonly string[] | undefined,
): readonly RunLogEntry[] =>
  entries.map(entry => {
    const { requestOrNoteType, kind, faultGroup } = entry
    const isIncluded =
      requestOrNoteType === undefined
        ? kind === 'fault' && !faultGroup?.isUnreachable
        : (relevantTypes?.includes(requestOrNoteType) ?? true)
    // The summary counts the entries of a `faultGroup` whatever their importance, so a hidden entry must leave its
    // group.
    return isIncluded ? entry : { ...entry, importance: 'background', faultGroup: undefined }
  })
