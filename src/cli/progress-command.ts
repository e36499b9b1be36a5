import { foldProgress } from '../course/learner/progress.ts'
import type { StoredEvent } from '../course/learner/progress-event.ts'
import { errorCode, UnreadableFile } from '../files/read-file.ts'
import { assertNever } from '../kernel/assert-never.ts'
import { configDirectory } from '../progress/config-directory.ts'
import { eventsOf, formatJournal, journalLimit } from '../progress/journal.ts'
import { journalPath, readProgress } from '../progress/read-progress.ts'
import type { SaveStatus } from '../progress/save-status.ts'
import type { Actions } from './actions.ts'
import type { ProgressInvocation } from './invocation.ts'
import type { Io } from './io.ts'
import { readExports } from './progress-exports.ts'
import { progressText } from './progress-text.ts'
import { nameOf } from './read-input.ts'
import { count } from './table-text.ts'
import { quotedPath, UsageError } from './usage-error.ts'

/** Performs `netsplit progress ...`; returns the exit code. */
export const progressCommand = async (
  action: ProgressInvocation,
  actions: Pick<Actions, 'tracks'>,
  io: Io,
): Promise<number> => {
  switch (action.kind) {
    case 'show':
      return show(actions, io)
    case 'export':
      return exportTo(action.file, action.force, io)
    case 'import':
      return importFrom(action.file, io)
    case 'reset':
      return reset(action.yes, io)
    default:
      return assertNever(action)
  }
}

const tell = (notice: string | null, io: Io): void => {
  if (notice !== null) io.stderr.write(`netsplit: ${notice}\n`)
}

const read = (io: Io): readonly StoredEvent[] => {
  const { events, notice } = readProgress(configDirectory(io.env))
  tell(notice, io)
  return events
}

/** The store is loaded only by what writes. `requireSaved` throws UsageError when something is not. */
const openStore = async (io: Io) => {
  const { ProgressStore } = await import('../progress/progress-store.ts')
  const directory = configDirectory(io.env)
  const stored = readProgress(directory)
  const requireSaved = (status: SaveStatus): void => {
    if (!status.saved) throw new UsageError(status.message)
    tell(stored.notice, io)
  }
  return { store: new ProgressStore({ directory, stored }), requireSaved }
}

const show = async (actions: Pick<Actions, 'tracks'>, io: Io): Promise<number> => {
  const events = read(io)
  const tracks = await actions.tracks()
  const path = journalPath(configDirectory(io.env))
  io.stdout.write(progressText({ progress: foldProgress(events), tracks, path, events: events.length }))
  return 0
}

const exportTo = async (file: string, force: boolean, io: Io): Promise<number> => {
  const events = read(io)
  const text = formatJournal(events)
  if (file === '-') {
    io.stdout.write(text)
    return 0
  }
  const { writeWhole } = await import('../progress/write-whole.ts')
  try {
    await writeWhole(file, text, force)
  } catch (error) {
    throw new UsageError(`nothing was exported: ${quotedPath(file)} ${whyNotWritten(error)}`)
  }
  io.stdout.write(`Exported ${count(events.length, 'event')} to ${quotedPath(file)}.\n`)
  return 0
}

const whyNotWritten = (error: unknown): string => {
  if (error instanceof UnreadableFile) return error.message
  if (errorCode(error) === 'EEXIST') return 'exists; choose another name, or write over it with --force'
  return `cannot be written (${errorCode(error) || String(error)}); choose another place`
}

const importFrom = async (file: string, io: Io): Promise<number> => {
  const found = await readExports([file], journalLimit, io)
  const events = eventsOf(found.flatMap(one => one.events))
  const damaged = found.reduce((sum, one) => sum + one.damaged, 0)
  const { store, requireSaved } = await openStore(io)
  const known = new Set(store.events.map(event => event.id))
  const fresh = events.filter(event => !known.has(event.id))
  requireSaved(await store.add(fresh))
  const skipped = damaged === 0 ? '' : ` ${count(damaged, 'damaged line')} had to be skipped.`
  const before = events.length - fresh.length
  io.stdout.write(
    `Imported ${count(fresh.length, 'new event')} from ${nameOf(file)}; ${before} were known already.${skipped}\n`,
  )
  return 0
}

const reset = async (yes: boolean, io: Io): Promise<number> => {
  if (!yes && !io.stdin.isTerminal)
    throw new UsageError('netsplit progress reset asks before it forgets; without a terminal, say --yes')
  const { store, requireSaved } = await openStore(io)
  const question = `Forget ${count(store.events.length, 'event')} of progress? A copy is kept. [y/N] `
  if (store.events.length > 0 && !yes && !(await io.stdin.confirm(question))) {
    io.stdout.write('Nothing was changed.\n')
    return 1
  }
  const { status, copy } = await store.reset()
  requireSaved(status)
  io.stdout.write(
    copy === null
      ? 'There was no progress to forget.\n'
      : `Progress is reset. To bring it back: netsplit progress import ${quotedPath(copy)}\n`,
  )
  return 0
}
