import type { RunLogEntry } from './run-log-entry.ts'

/** `relevantTypes` lists the requests and notes that help to explain a broken rule (default: all). */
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
