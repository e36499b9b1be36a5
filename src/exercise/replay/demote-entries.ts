import type { RunLogEntry } from './run-log-entry.ts'

/**
 * Narrows a run's summary to what explains a broken rule, by marking all other log entries as `background`.
 *
 * `relevantTypes` names the types of request and of `world.note` that matter for that rule. Their entries stay, and if
 * it is undefined, those of every type stay. Faults stay too, but not each message that a cut link or a crashed machine
 * then loses.
 */
export const demoteIrrelevantEntries = (
  entries: readonly RunLogEntry[],
  relevantTypes: readonly string[] | undefined,
): readonly RunLogEntry[] =>
  entries.map(entry => {
    const { requestOrNoteType, kind, faultGroup } = entry
    const isRelevant =
      requestOrNoteType === undefined
        ? kind === 'fault' && faultGroup?.cause !== 'unreachable-receiver'
        : (relevantTypes?.includes(requestOrNoteType) ?? true)
    // Clear `faultGroup` too, or the summary would still count the entry in a sentence such as "12 messages are lost".
    return isRelevant ? entry : { ...entry, importance: 'background', faultGroup: undefined }
  })
