import { type FSWatcher, watch } from 'node:fs'
import { join } from 'node:path'
import { allLessons, type CourseIndex } from '../catalogue/course.ts'
import type { Course } from './load.ts'

/** Some editors empty a file before they fill it, and many write several. */
const SETTLED_MS = 100
/** Not the copies and locks that editors leave beside a file. */
const IS_OURS = /^[^.#~]+(\.md|\.ya?ml)?$/i

/** Tells from now on of every change: the course as it is then, or why its files cannot be used. */
export type Follow = (told: (found: Course | Error) => void) => void

/**
 * Follows the files of a folder of lessons; `read` reads them. Folders are watched and not files, because many editors put a new file in the place
 * of the old one. This keeps no process alive.
 */
export const watchLessons =
  (folder: string, first: Course, read: () => Course): Follow =>
  told => {
    let index = first.index
    let watchers: readonly FSWatcher[] = []
    let settling: NodeJS.Timeout | undefined
    const watchAll = (): void => {
      const before = watchers
      watchers = foldersOf(folder, index).flatMap(place => watcherOf(place, onEvent))
      for (const watcher of before) watcher.close()
    }
    const onEvent = (_event: string, name: string | null): void => {
      if (name !== null && !IS_OURS.test(name)) return
      clearTimeout(settling)
      settling = setTimeout(onSettled, SETTLED_MS).unref()
    }
    const onSettled = (): void => {
      try {
        const course = read()
        told(course)
        index = course.index
      } catch (error) {
        told(error instanceof Error ? error : new Error(String(error)))
      }
      watchAll()
    }
    watchAll()
  }

const foldersOf = (folder: string, course: CourseIndex): readonly string[] => [
  folder,
  join(folder, 'labs'),
  ...course.tracks.map(({ id }) => join(folder, id)),
  ...allLessons(course).map(({ id }) => join(folder, id)),
]

/** None for a folder that is not there (yet): the one above tells when it comes. */
const watcherOf = (place: string, onEvent: (event: string, name: string | null) => void): readonly FSWatcher[] => {
  try {
    const watcher = watch(place, { persistent: false }, onEvent)
    // A folder that is removed is an error on some systems.
    watcher.on('error', () => watcher.close())
    return [watcher]
  } catch {
    return []
  }
}
