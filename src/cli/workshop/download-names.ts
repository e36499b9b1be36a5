import { basename, dirname } from 'node:path'
import { listFolder } from '../../files/list-files.ts'
import { groupBy } from '../../kernel/group-by.ts'

/** The name of a file or folder in a download of everybody's submissions from Canvas or Moodle. */
export interface DownloadName {
  readonly person: string
  /** What the person called the file. Empty for one of Moodle's folders. */
  readonly original: string
  /** Canvas numbers all uploads in order. 0 where there is no such number. */
  readonly upload: number
}

const SCHEMES: readonly RegExp[] = [
  // Moodle: Jane Doe_101_assignsubmission_file, as a folder or before the name of a file.
  /^(?<name>.+?)_assignsubmission_[a-z\d]+(?:_(?<original>.*))?$/,
  // A Canvas assignment with anonymous grading: LATE_anon_x7Kq2_50003_pay-once.ts.
  /^(?:LATE_)?(?<name>anon_[A-Za-z\d]+)_(?:(?<upload>\d+)_|(?=(?:text|link)\.html$))(?<original>.+)$/,
  // A Canvas quiz: doe_jane1003_question_12_50003_pay-once.ts.
  /^(?<name>.*?\d)_question_\d+_(?<upload>\d+)_(?<original>.+)$/,
  // A Canvas assignment: doejane_LATE_1003_50003_pay-once.ts, or doejane_1003_text.html for a typed answer.
  /^(?<name>.+?)(?:_late)?(?<user>_\d+)_(?:(?<upload>\d+)_|(?=(?:text|link)\.html$))(?<original>.+)$/i,
]

const parseDownloadName = (entry: string): DownloadName | null => {
  const groups = SCHEMES.map(scheme => scheme.exec(entry)?.groups).find(found => found !== undefined)
  if (groups === undefined) return null
  const { name, user = '', original = '', upload = 0 } = groups
  return { person: `${name}${user}`.normalize(), original, upload: Number(upload) }
}

/**
 * An upload is one file, though it may have been unpacked or compiled since. So hw_1_2026_ada.ts and hw_1_2026_bob.ts
 * only look like Canvas's names.
 */
const downloadNamesIn = (folder: string): ReadonlyMap<string, DownloadName> => {
  const parsed = listFolder(folder).flatMap(entry => {
    const name = parseDownloadName(entry)
    return name === null ? [] : [[entry, name] as const]
  })
  const uploads = groupBy(parsed, ([entry, { person, upload }]) => (upload === 0 ? entry : `${person} ${upload}`))
  const stemOf = ({ original }: DownloadName): string => original.replace(/(?: \(\d+\))?(?:\..*)?$/, '')
  return new Map(
    [...uploads.values()].filter(entries => new Set(entries.map(([, name]) => stemOf(name))).size === 1).flat(),
  )
}

/** Returns null for a path whose last part was not named by Canvas or Moodle. */
export type DownloadNameReader = (path: string) => DownloadName | null

export const createDownloadNameReader = (): DownloadNameReader => {
  const folders = new Map<string, ReadonlyMap<string, DownloadName>>()
  return path => {
    if (parseDownloadName(basename(path)) === null) return null
    const names = folders.get(dirname(path)) ?? downloadNamesIn(dirname(path))
    folders.set(dirname(path), names)
    return names.get(basename(path)) ?? null
  }
}

export const personOfFolder = (folder: string, readDownloadName: DownloadNameReader): string =>
  readDownloadName(folder)?.person ?? basename(folder).normalize()
