import type { JournalRecord } from '../course/learner/progress-event.ts'

/** A journal larger than this is not read. Completing the whole course produces well under one megabyte. */
export const MAX_JOURNAL_BYTES = 64 * 2 ** 20

/**
 * The parsed journal: the append-only log of a learner's progress, with one JSON record per line. Most records are
 * events. Each event has a writer id, chosen at random by the process that wrote it. The file format calls this id
 * `epoch`, but the ids have no order. Two kinds of record refer to other lines:
 * - `reset` clears the progress by listing writer ids. Events with those ids no longer count, wherever they are in the
 *   file, so a reset still applies after the journals of two computers are merged. A running process whose id is listed
 *   takes a new id for its later events.
 * - `damage-known` marks the corrupt lines above it as already reported to the learner.
 */
export interface Journal {
  /** The progress events, including those that a reset has discarded, and the `reset` records themselves. */
  readonly records: readonly JournalRecord[]
  /** How many damaged lines follow the last `damage-known` record. */
  readonly unreportedDamagedLineCount: number
}

/** Parses JSON lines, and skips those that are damaged. `parseProgressFile` also accepts the legacy format. */
export const parseJournal = (text: string): Journal => {
  const records: JournalRecord[] = []
  let unreportedCount = 0
  // Concatenating a file that lacks its last newline puts two events on one line.
  for (const row of text.replace(/\}\ufeff?(?=\{"\w)/g, '}\n').split('\n')) {
    const trimmed = row.trim()
    if (trimmed === '') continue
    const record = parseLine(trimmed)
    if (record === null) unreportedCount += 1
    else if (record.kind === 'damage-known') unreportedCount = 0
    else records.push(record)
  }
  return { records, unreportedDamagedLineCount: unreportedCount }
}

/**
 * Parses an exported journal, or a legacy `progress.json`. The legacy format is a single JSON object with a list of
 * `events`, each on its own line.
 */
export const parseProgressFile = (text: string): Journal => {
  try {
    const value = JSON.parse(text)
    if (Array.isArray(value.events))
      return { records: value.events.filter(isJournalRecord).map(withUtcTime), unreportedDamagedLineCount: 0 }
    // `jq --slurp` and PowerShell's ConvertTo-Json turn an export into an array.
    if (Array.isArray(value)) return parseJournal(serializeJournalRecords(value))
  } catch {
    // Not a single JSON value, so parse it line by line. This also recovers the intact lines of a damaged
    // progress.json.
  }
  return parseJournal(text)
}

export const serializeJournalRecords = (records: readonly JournalRecord[]): string =>
  records.map(record => `${JSON.stringify(record)}\n`).join('')

/** The random id of the process that wrote an event, stored as `epoch`. Empty for an old event without one. */
export const journalWriterIdOf = ({ epoch }: JournalRecord): string => (typeof epoch === 'string' ? epoch : '')

/** Stamps an event with the id of the process that writes it. The file format calls that id `epoch`. */
export const withWriterId = (event: JournalRecord, writerId: string): JournalRecord => ({ ...event, epoch: writerId })

/** The writer ids whose events no longer count, because a `reset` record lists them (in `epochs`). */
export const discardedWriterIds = (records: readonly JournalRecord[]): ReadonlySet<string> =>
  new Set(records.flatMap(({ kind, epochs }) => (kind === 'reset' && Array.isArray(epochs) ? epochs.map(String) : [])))

/** Drops the events that a reset has discarded, but keeps the `reset` records themselves. */
export const withoutDiscardedEvents = (records: readonly JournalRecord[]): readonly JournalRecord[] => {
  const discarded = discardedWriterIds(records)
  return records.filter(record => record.kind === 'reset' || !discarded.has(journalWriterIdOf(record)))
}

/**
 * The events that count as progress: those in `records` that no reset has discarded, and all `unsaved` ones. The result
 * has no `reset` records, and no id twice.
 */
export const effectiveProgressEvents = (
  records: readonly JournalRecord[],
  unsaved: readonly JournalRecord[] = [],
): readonly JournalRecord[] => {
  const events = [...withoutDiscardedEvents(records).filter(({ kind }) => kind !== 'reset'), ...unsaved]
  return [...new Map(events.map(event => [event.id, event])).values()]
}

const parseLine = (text: string): JournalRecord | null => {
  try {
    // Strip a trailing comma, which has two possible sources. A damaged legacy progress.json is parsed line by line,
    // and has commas between its events. A manual edit may leave a comma before the closing brace.
    const value: unknown = JSON.parse(text.replace(/,\s*(\}?)$/, '$1'))
    return isJournalRecord(value) ? withUtcTime(value) : null
  } catch {
    return null
  }
}

const ZONED_TIME = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:?\d\d)$/
const STORED_TIME = /T.{8}\.\d{3}Z$/

/**
 * Normalises the timestamp to UTC with milliseconds, because times are compared as strings. Other tools may write an
 * offset or another precision.
 */
const withUtcTime = (record: JournalRecord): JournalRecord => {
  const { at } = record
  if (typeof at !== 'string' || STORED_TIME.test(at) || !ZONED_TIME.test(at)) return record
  const time = new Date(at)
  return Number.isNaN(time.getTime()) ? record : { ...record, at: time.toISOString() }
}

const isJournalRecord = (value: unknown): value is JournalRecord =>
  typeof value === 'object' && value !== null && 'id' in value && typeof value.id === 'string' && 'kind' in value
