import type { RunLogEntry } from './run-log-entry.ts'

/**
 * Marks the log entries that do not help to explain a broken rule as `background`, which hides them from the run's
 * summary. Two kinds of entry are relevant, and stay unchanged:
 * - requests and notes whose type is in `relevantTypes`, or all requests and notes if `relevantTypes` is undefined;
 * - faults, except for messages lost at a cut link or a crashed machine.
 */
export const markIrrelevantEntriesAsBackground = (
  entries: readonly RunLogEntry[],
  relevantTypes: readonly string[] | undefined,
): readonly RunLogEntry[] =>
  entries.map(entry => {
    const { requestOrNoteType, kind, faultGroup } = entry
    const isRelevantRequestOrNote =
      requestOrNoteType !== undefined && (relevantTypes?.includes(requestOrNoteType) ?? true)
    const isRelevantFault = kind === 'fault' && faultGroup?.cause !== 'unreachable-receiver'
    if (isRelevantRequestOrNote || isRelevantFault) return entry
    // Clear `faultGroup` too, or the summary would still count the entry in a sentence such as "12 messages are lost".
    return { ...entry, importance: 'background', faultGroup: undefined }
  })
