import { parse, resolve, sep } from 'node:path'
import { createDownloadNameReader, type DownloadNameReader, personOfFolder } from './download-names.ts'

type PathParts = readonly string[]

const partsOf = (file: string, readDownloadName: DownloadNameReader): PathParts => {
  const { dir, name } = parse(resolve(file))
  const folders = dir.split(sep).map((_, at, parts) => parts.slice(0, at + 1).join(sep))
  return [...folders.map(folder => personOfFolder(folder, readDownloadName)), readDownloadName(file)?.person ?? name]
}

/** netsplit itself calls its files "progress", so that name identifies nobody. */
const isGenericName = (name: string): boolean => name.toLowerCase() === 'progress'

const areDistinct = (names: readonly string[]): boolean => new Set(names).size === names.length

const sharedFolderCount = (paths: readonly PathParts[]): number =>
  (paths[0] ?? []).findIndex((part, index) => paths.some(parts => index === parts.length - 1 || parts[index] !== part))

const fileName = (parts: PathParts) => parts.at(-1)
const outermostFolder = (parts: PathParts) => parts[0]
const innermostFolder = (parts: PathParts) => parts.at(-2) ?? parts[0]

interface ParticipantFiles {
  readonly filePerParticipant: readonly string[]
  /** The paths of all progress files, of which a participant may have handed in several. */
  readonly allFiles: readonly string[]
  /** If true, the owner of ada/monday.jsonl is called "ada" rather than "monday". */
  readonly prefersFolderNames: boolean
}

/**
 * Derives a distinct name for each participant from the path of their progress file. For example:
 * - ada.jsonl and bob.jsonl give "ada" and "bob".
 * - ada/progress.jsonl and bob/progress.jsonl give "ada" and "bob" too.
 * - a/ada.jsonl, a/bob.jsonl and b/ada.jsonl give "a/ada", "a/bob" and "b/ada".
 *
 * If no distinct names can be derived, returns the paths unchanged.
 */
export const participantNamesFromPaths = ({
  filePerParticipant,
  allFiles,
  prefersFolderNames,
}: ParticipantFiles): readonly string[] => {
  const readDownloadName = createDownloadNameReader()
  const sharedCount = sharedFolderCount(allFiles.map(file => partsOf(file, readDownloadName)))
  const paths = filePerParticipant.map(file => partsOf(file, readDownloadName).slice(sharedCount))
  const partPickers = prefersFolderNames
    ? [outermostFolder, fileName, innermostFolder]
    : [fileName, outermostFolder, innermostFolder]
  const shortNames = partPickers
    .map(pickPart => paths.map(parts => pickPart(parts) ?? ''))
    .find(names => areDistinct(names) && !names.some(isGenericName))
  const longNames = paths.map(parts => parts.filter((part, index) => index === 0 || !isGenericName(part)).join('/'))
  return shortNames ?? (areDistinct(longNames) ? longNames : filePerParticipant)
}
