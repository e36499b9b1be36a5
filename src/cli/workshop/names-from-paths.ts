import { parse, resolve, sep } from 'node:path'

type PathParts = readonly string[]

/**
 * Tidies the part of a path that names a person: removes the suffix that the Moodle learning platform appends to a
 * submission, and normalises the Unicode.
 */
export const normalisePersonName = (name: string): string => name.replace(/_assignsubmission_file_?$/, '').normalize()

const partsOf = (file: string): PathParts => {
  const { dir, name } = parse(resolve(file))
  return [...dir.split(sep).map(normalisePersonName), name]
}

/** Whether a file or folder name identifies nobody. netsplit itself calls its files "progress". */
const isAnonymous = (name: string): boolean => name.toLowerCase() === 'progress'

const areDistinct = (names: readonly string[]): boolean => new Set(names).size === names.length

/**
 * Derives a distinct name for each participant from the path of their file, such as "ada" from ada.jsonl or
 * ada/progress.jsonl. Uses the first of these that tells everybody apart:
 * 1. the file's name, or the first folder in which the paths differ (`prefers` says which to try first);
 * 2. the folder that holds the file;
 * 3. the whole part of the path that differs.
 *
 * `files` has one file per participant. `allFiles` has every file, to find the prefix that all paths share.
 */
export const participantNamesFromPaths = (
  files: readonly string[],
  allFiles: readonly string[],
  prefers: 'file' | 'folder',
): readonly string[] => {
  const all = allFiles.map(partsOf)
  const [first = []] = all
  const commonPrefixLength = first.findIndex((part, index) =>
    all.some(parts => index === parts.length - 1 || parts[index] !== part),
  )
  const paths = files.map(file => partsOf(file).slice(commonPrefixLength))
  const single = (prefers === 'file' ? [-1, 0, -2] : [0, -1, -2])
    .map(index => paths.map(parts => parts.at(index) ?? parts[0] ?? ''))
    .find(names => areDistinct(names) && !names.some(isAnonymous))
  const fullNames = paths.map(parts => parts.filter((part, index) => index === 0 || !isAnonymous(part)).join('/'))
  return single ?? (areDistinct(fullNames) ? fullNames : files)
}
