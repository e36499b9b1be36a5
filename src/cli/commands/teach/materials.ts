import { homedir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { allLessons } from '../../../course/catalogue/course.ts'
import type { Course } from '../../../course/loading/load.ts'
import { folderOf } from '../../../course/workshop/chosen-course.ts'
import { findFile } from '../../../files/list-files.ts'

/** A file or folder that the leader hands out. */
export interface Copy {
  readonly name: string
  /** Whether the copy has to be named differently from the original. */
  readonly isRenamed: boolean
}

/** What the group needs, and the arguments that open it from a folder with the copies. None of it says where the originals are. */
export interface Materials {
  readonly copies: readonly Copy[]
  /** The value of `--lessons`, quoted; null for the bundled course. */
  readonly lessons: string | null
  /** The argument of `learn`, quoted. */
  readonly what: string
}

/**
 * What sh, cmd.exe or PowerShell interprets even within double quotes, what Windows forbids in a file name, and a leading dash,
 * which would begin an option. & and ^ are included because PowerShell drops the quotes before it calls npm's .cmd shim.
 */
const NOT_PORTABLE = /^-|["\u201c-\u201e$`%!&^\\/<>|:*?\p{Cc}]/gu

/** Double quotes are the only kind that all three shells understand. */
const forShell = (word: string): string => (/^(\.\/|[a-z])[\w./-]*$/i.test(word) ? word : `"${word}"`)

/** `what` and `folder` are the argument and the `--lessons` of `teach`. `printed` gives a text as it will appear in the output. */
export const materialsOf = (
  what: string,
  folder: string | null,
  { index }: Course,
  printed: (text: string) => string,
): Materials => {
  const isId = (name: string): boolean => [...index.tracks, ...allLessons(index)].some(({ id }) => id === name)
  const portable = (name: string): string => printed(name).replace(NOT_PORTABLE, '_')
  const copies = new Map<string, Copy>()

  const handOut = (path: string): string => {
    // A home folder is named after its owner.
    const wanted = path === homedir() ? 'my-lessons' : portable(basename(path)) || 'my-lessons'
    const isTaken = [...copies].some(
      ([other, { name }]) => other !== path && name.toLowerCase() === wanted.toLowerCase(),
    )
    const name = isTaken ? `other-${wanted}` : wanted
    copies.set(path, { name, isRenamed: name !== basename(path) })
    return name
  }

  const argumentFor = (path: string): string => {
    // A lesson within a course uses the glossary and the misconceptions of that course.
    const above = join(path, '..', '..')
    const inner = [basename(dirname(path)), basename(path)]
    const isInCourse = findFile(path, 'lesson.md') && findFile(above, 'course.yaml')
    if (isInCourse && inner.every(name => portable(name) === name)) return [handOut(above), ...inner].join('/')
    const name = handOut(path)
    // `learn` prefers a track to a folder of the same name.
    return isId(name) ? `./${name}` : name
  }

  const lessons = folder === null ? null : forShell(handOut(resolve(folder)))
  const argument = isId(what) ? what : argumentFor(resolve(folderOf(what)))
  return { copies: [...copies.values()], lessons, what: forShell(argument) }
}
