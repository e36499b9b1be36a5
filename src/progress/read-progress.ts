import { join } from 'node:path'
import type { StoredEvent } from '../course/learner/progress-event.ts'
import { decodeText } from '../files/decode-text.ts'
import { readFile, UnreadableFile } from '../files/read-file.ts'
import { eventsOf, type Journal, journalLimit, parseJournal, parseProgress } from './journal.ts'

/** What the disk holds, and what there is to say about it. */
export interface StoredProgress extends Journal {
  /** The events that count. */
  readonly events: readonly StoredEvent[]
  /** One sentence when something is wrong with a file; null otherwise. */
  readonly notice: string | null
  /** There was a `progress.json`, which the journal replaces, and its events are among these. */
  readonly hasOldFile: boolean
}

export const journalPath = (directory: string): string => join(directory, 'progress.jsonl')

/** Where progress was kept before there was a journal. The store takes it over and renames it. */
export const oldProgressPath = (directory: string): string => join(directory, 'progress.json')

/** A reset keeps a copy of the progress in a file whose name begins with this. */
export const resetCopyPrefix = 'progress.before-reset-'

/** Reads the saved progress and writes nothing. Never throws. The home screen waits for this, so it loads little. */
export const readProgress = (directory: string): StoredProgress => {
  const journal = readLines(journalPath(directory), parseJournal)
  const old = readLines(oldProgressPath(directory), parseProgress)
  const lines = [...old.lines, ...journal.lines]
  return {
    lines,
    damaged: old.damaged + journal.damaged,
    events: eventsOf(lines),
    notice: journal.notice ?? old.notice,
    hasOldFile: old.exists,
  }
}

interface Found extends Journal {
  readonly exists: boolean
  readonly notice: string | null
}

const readLines = (path: string, parse: (text: string) => Journal): Found => {
  try {
    const bytes = readFile(path, journalLimit)
    const journal = parse(bytes === null ? '' : decodeText(bytes).text)
    const skipped = journal.damaged === 1 ? 'one damaged line' : `${journal.damaged} damaged lines`
    const notice = journal.damaged === 0 ? null : `${path} has ${skipped}; everything else in it is used.`
    return { ...journal, notice, exists: bytes !== null }
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error
    return { lines: [], damaged: 0, notice: `${path} ${error.message}.`, exists: false }
  }
}
