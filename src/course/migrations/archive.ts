import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { memoizeLast } from '../../engine/kernel/memoize-last.ts'
import { ContentError } from '../../files/content-error.ts'
import type { ArchivedLabs } from './archived-labs.ts'
import type { ArchivedPages } from './archived-pages.ts'
import type { ArchivedQuestions } from './archived-questions.ts'
import type { EditionsByRoute } from './former-course.ts'

/** What stored data still needs of one release's course. A module in build/archive/ writes each section. */
export interface ArchivedRelease {
  readonly version: string
  readonly commit: string
  readonly labs: ArchivedLabs
  readonly pages: ArchivedPages
  readonly questions: ArchivedQuestions
  readonly routes: EditionsByRoute
}

/** Oldest first. The first is 1.9.0, which stands for all releases up to it. */
export type Archive = readonly [ArchivedRelease, ...ArchivedRelease[]]

/** In `archive/`, and in `dist/`. It is gzip for the sake of the checksum, which Brotli lacks. */
export const ARCHIVE_FILE = 'courses.json.gz'

/** Throws ContentError. */
export const readArchiveFile = (file: string): Archive => {
  // An import would load zlib at every start.
  const { gunzipSync } = process.getBuiltinModule('node:zlib')
  try {
    return JSON.parse(gunzipSync(readFileSync(file)).toString())
  } catch {
    throw new ContentError({ file }, 'the archive of earlier courses is missing or damaged; install netsplit again')
  }
}

/** Reads it once. That is slow, so call it only for data that today's course cannot explain. Throws ContentError. */
export const readArchive: () => Archive = memoizeLast(() =>
  readArchiveFile(fileURLToPath(new URL(ARCHIVE_FILE, import.meta.url))),
)
