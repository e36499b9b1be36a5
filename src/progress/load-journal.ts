import { join } from 'node:path'
import type { JournalRecord } from '../course/learner/progress-event.ts'
import { decodeText } from '../files/decode-text.ts'
import { readUserFile, UnreadableFileError } from '../files/read-file.ts'
import { effectiveProgressEvents, type Journal, MAX_JOURNAL_BYTES, parseJournal, parseProgressFile } from './journal.ts'

/** The journal as read from disk. `foldProgress` turns its `events` into a `Progress`. */
export interface LoadedJournal extends Journal {
  /** The events that still count as progress, because no reset has discarded them. Excludes the `reset` records. */
  readonly events: readonly JournalRecord[]
  /** A warning for the learner if a progress file is damaged or unreadable; null otherwise. */
  readonly notice: string | null
  /** Whether a legacy `progress.json` was found and could be read. Its events are included in `events`. */
  readonly hasLegacyFile: boolean
}

/** The path of the journal, the append-only log of progress events, in the config folder `directory`. */
export const journalPath = (directory: string): string => join(directory, 'progress.jsonl')

/**
 * The path of the legacy progress file, `progress.json`. `ProgressStore` imports this file into the journal and then
 * renames it.
 */
export const legacyProgressPath = (directory: string): string => join(directory, 'progress.json')

/** The file name prefix of the backups that `ProgressStore.reset` writes into the config folder. */
export const RESET_BACKUP_PREFIX = 'progress.before-reset-'

/**
 * Reads the journal and any legacy progress file, without writing anything. An unreadable or damaged file gives a
 * `notice` for the learner rather than an error.
 *
 * This runs before the home screen appears. Keep this file's imports few, because loading them delays the start.
 */
export const loadJournal = (directory: string): LoadedJournal => {
  const journal = readRecords(journalPath(directory), parseJournal)
  const old = readRecords(legacyProgressPath(directory), parseProgressFile)
  const records = [...old.records, ...journal.records]
  return {
    records,
    // Excludes damaged lines that the learner was warned about at an earlier start.
    unreportedDamagedLineCount: old.unreportedDamagedLineCount + journal.unreportedDamagedLineCount,
    events: effectiveProgressEvents(records),
    notice: journal.notice ?? old.notice,
    hasLegacyFile: old.exists,
  }
}

interface ReadResult extends Journal {
  readonly exists: boolean
  readonly notice: string | null
}

const readRecords = (path: string, parse: (text: string) => Journal): ReadResult => {
  try {
    const bytes = readUserFile(path, MAX_JOURNAL_BYTES)
    const journal = parse(bytes === null ? '' : decodeText(bytes).text)
    const skipped =
      journal.unreportedDamagedLineCount === 1
        ? 'one damaged line'
        : `${journal.unreportedDamagedLineCount} damaged lines`
    const notice =
      journal.unreportedDamagedLineCount === 0 ? null : `${path} has ${skipped}; everything else in it is used.`
    return { ...journal, notice, exists: bytes !== null }
  } catch (error) {
    if (!(error instanceof UnreadableFileError)) throw error
    return { records: [], unreportedDamagedLineCount: 0, notice: `${path} ${error.message}.`, exists: false }
  }
}
