import { basename, dirname, parse } from 'node:path'
import { foldProgress, type Progress } from '../../course/learner/progress.ts'
import { isSupportedEvent, type ProgressEvent } from '../../course/learner/progress-event.ts'
import { chronologicalEvents } from '../../course/workshop/times.ts'
import {
  fileNamesIn,
  filesBelow,
  foldersIn,
  hasExtension,
  isFolder,
  UNREADABLE_FOLDER_MESSAGE,
  unreadableFolders,
} from '../../files/list-files.ts'
import { groupBy } from '../../kernel/group-by.ts'
import { formatCount } from '../../kernel/plural.ts'
import { liveEvents } from '../../progress/journal.ts'
import { sanitizeLine } from '../../tui/sanitize.ts'
import type { Io } from '../io.ts'
import { EXPORT_EXTENSIONS, findExportFiles, type ProgressExport, readProgressExports } from '../progress-exports.ts'
import { describeInput } from '../read-input.ts'
import { quoted, UsageError } from '../usage-error.ts'
import { ownerNamesFromPaths } from './names-from-paths.ts'

/** One member of a group, with the progress from their exports (the files that `netsplit progress export` writes). */
export interface GroupMember {
  /** Derived from the path of their file, because an export contains no name. */
  readonly name: string
  /** Oldest first. */
  readonly events: readonly ProgressEvent[]
  readonly progress: Progress
}

interface KeyedExport extends ProgressExport {
  /**
   * One key per event that this version can read, oldest first. A key is the event's id and timestamp, because in
   * exports from the first release different people have the same event ids.
   */
  readonly keys: ReadonlySet<string>
}

/** The exports of one person. */
type PersonExports = readonly [KeyedExport, ...KeyedExport[]]

type Warn = (notice: string) => void

/** The size limit for one export: several times the size of an export after the whole course. */
const MAX_EXPORT_BYTES = 4 * 2 ** 20

const mayBeExport = (file: string): boolean =>
  hasExtension(file, EXPORT_EXTENSIONS) && !/^(tsconfig|settings|package(-lock)?)\.json$/.test(basename(file))

/**
 * Lists the exports in a folder or for a glob pattern; null for a plain file. A folder with no .jsonl files of its own
 * is taken to have one subfolder per person. Otherwise its subfolders are skipped, because they may hold another group.
 * That gets a warning only if `namedPaths`, the paths on the command line, has no others.
 */
const exportsBelow = (path: string, namedPaths: readonly string[], warn: Warn): readonly string[] | null => {
  const direct = findExportFiles(path)
  if (direct === null || !isFolder(path)) return direct
  if (unreadableFolders(path, 0).length > 0)
    throw new UsageError(`the folder ${describeInput(path)} ${UNREADABLE_FOLDER_MESSAGE}`)
  const unreadable = foldersIn(path).flatMap(folder => unreadableFolders(folder))
  for (const folder of unreadable) warn(`skipped: the folder ${describeInput(folder)} ${UNREADABLE_FOLDER_MESSAGE}`)
  const folders = foldersIn(path).map(folder => ({ folder, files: filesBelow(folder).filter(mayBeExport) }))
  const nested = folders.flatMap(({ files }) => files)
  if (nested.length === 0) return direct
  if (fileNamesIn(path, ['.jsonl']).length > 0) {
    if (namedPaths.length === 1)
      warn(
        `skipped: the folders in ${describeInput(path)}, which has exports of its own; to include them, name them too`,
      )
    return direct
  }
  for (const { folder, files } of folders)
    if (files.length === 0 && unreadableFolders(folder).length === 0)
      warn(`skipped: ${describeInput(folder)} has no export`)
  return [...direct, ...nested]
}

const withKeys = (found: ProgressExport, warn: Warn): KeyedExport => {
  const { file, damaged } = found
  const keys = new Set(chronologicalEvents(found.events).map(({ id, at }) => `${id} ${at}`))
  const unknown = found.events.filter(event => !isSupportedEvent(event))
  if (unknown[0] !== undefined) {
    const problem = `${describeInput(file)} has ${formatCount(unknown.length, 'event')} that this version cannot read, starting at the id ${quoted(unknown[0].id)}`
    const remedy = 'update netsplit, or if the file was edited, export it again with "netsplit progress export"'
    if (keys.size === 0) throw new UsageError(`${problem}, and no others; ${remedy}`)
    warn(`${problem}, so only the rest is used; ${remedy}`)
  }
  if (damaged > 0) warn(`${describeInput(file)} has ${formatCount(damaged, 'damaged line')}; the rest is used`)
  return { ...found, keys }
}

/**
 * Whether `superset` has all events of `subset`. Each of its damaged lines may have held one, so that many may be
 * missing, as long as they are fewer than half of `subset`'s events.
 */
const contains = (superset: KeyedExport, subset: KeyedExport): boolean => {
  const allowed = Math.min(superset.damaged, (subset.keys.size - 1) / 2)
  let missing = 0
  for (const key of subset.keys) if (!superset.keys.has(key) && ++missing > allowed) return false
  return true
}

/**
 * Drops exports that another one contains, such as earlier exports and copies. That includes the export from a cloned
 * machine that nobody used, which has only the events that all the clones started with.
 */
const withoutContained = (all: readonly KeyedExport[], warn: Warn): readonly KeyedExport[] => {
  const kept: KeyedExport[] = []
  const size = ({ keys, damaged }: KeyedExport): number => keys.size + damaged / 2
  for (const candidate of all.toSorted((a, b) => size(b) - size(a) || a.file.length - b.file.length)) {
    const [container, secondContainer] = kept.filter(larger => contains(larger, candidate))
    if (container === undefined) kept.push(candidate)
    else if (secondContainer === undefined)
      warn(`${describeInput(candidate.file)} is contained in ${describeInput(container.file)}; they count once`)
    else
      warn(
        `skipped: ${describeInput(candidate.file)} looks like an unused clone, because all its events are in several other exports`,
      )
  }
  return all.filter(progressExport => kept.includes(progressExport))
}

/**
 * Groups the exports by person. Events cannot distinguish one person on two machines from two people on cloned
 * machines, but folders can. If two files that are alone in their folders share a name, as in ada/progress.jsonl and
 * bob/progress.jsonl, every folder is one person. Otherwise every file is.
 */
const groupByPerson = (all: readonly KeyedExport[]): readonly PersonExports[] => {
  const folders = [...groupBy(all, ({ file }) => dirname(file)).values()]
  const names = folders.flatMap(([only, second]) => (second === undefined ? parse(only.file).name : []))
  return new Set(names).size < names.length ? folders : all.map(progressExport => [progressExport])
}

const warnOfAmbiguities = (people: readonly PersonExports[], warn: Warn): void => {
  for (const [{ file }, ...more] of people)
    if (more.length > 0) warn(`the ${more.length + 1} exports in ${describeInput(dirname(file))} count as one person`)
  const firsts = people.map(([first]) => first)
  for (const [{ file }, ...alike] of groupBy(firsts, ({ keys }) => [...keys][0]).values()) {
    if (alike[0] === undefined) continue
    const others = alike.length === 1 ? describeInput(alike[0].file) : `${alike.length} others`
    warn(
      `${describeInput(file)} and ${others} start with the same events and then diverge, as on cloned machines, so each counts as a person; if somebody has two exports, join them into one file`,
    )
  }
}

/**
 * Reads a group's progress exports from files, folders or glob patterns, and returns one member per person. Warns on
 * stderr about damaged exports, and about those that do not count as a separate person, such as copies.
 */
export const readGroupProgress = async (paths: readonly string[], io: Io): Promise<readonly GroupMember[]> => {
  const warn: Warn = notice => io.stderr.write(`netsplit: ${notice}\n`)
  const found = await readProgressExports(paths, MAX_EXPORT_BYTES, io, path => exportsBelow(path, paths, warn))
  const all = found.map(progressExport => withKeys(progressExport, warn))
  const people = groupByPerson(withoutContained(all, warn))
  warnOfAmbiguities(people, warn)
  const names = ownerNamesFromPaths(
    people.map(([{ file }]) => file),
    all.map(({ file }) => file),
    paths.length === 1 && paths.every(isFolder) ? 'folder' : 'file',
  )
  return people.map((exports, index) => {
    const storedEvents = liveEvents(exports.flatMap(({ events }) => events))
    return {
      name: sanitizeLine(names[index] ?? ''),
      events: chronologicalEvents(storedEvents),
      progress: foldProgress(storedEvents, Date.now()),
    }
  })
}
