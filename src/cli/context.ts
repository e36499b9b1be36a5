import { statSync } from 'node:fs'
import type { Arguments, InferredOptionTypes } from 'yargs'
import { compiledCourseFolder } from '../course/loading/compiled-course-folder.ts'
import type { CourseWatcher } from '../course/loading/course-watcher.ts'
import { type Course, openCompiledCourse } from '../course/loading/load.ts'
import { sanitizeLine } from '../tui/sanitize.ts'
import { capabilitiesOfOwnTerminal } from '../tui/terminal/capabilities.ts'
import type { AppStartOptions } from '../tutor/start-app.ts'
import type { openTutor } from '../tutor/tutor.ts'
import type { Io } from './io.ts'
import type { globalOptions } from './options.ts'
import { createStatusLine } from './status-line.ts'
import { quotedPath, UsageError } from './usage-error.ts'

/** The dependencies that `main.ts` injects into the CLI, and that tests replace. */
export interface CliDependencies {
  readonly version: string
  /** Shows the full-screen UI until the user quits. */
  readonly openTutor: typeof openTutor
}

/** What a command handler gets: I/O, the course, and a way to open the tutor. */
export interface CommandContext extends Io {
  /**
   * The process's exit code, which is 0 unless the handler sets it. Set 1 for a negative result, such as a violation or
   * a failing solution, and 3 for an undecided one. To exit with 2 (wrong usage or input), throw a UsageError.
   */
  exitCode: number
  /** The folder given with `--lessons`, or null for the bundled course. */
  readonly courseFolder: string | null
  /** The course in `courseFolder`, or else the bundled one. It is loaded on the first call. */
  course(): Promise<Course>
  warn(notice: string): void
  /**
   * Opens the tutor on the screen `start`, and resolves when it closes.
   *
   * By default the tutor shows the whole course, and reloads it when a file in the `--lessons` folder changes. Pass
   * `custom` to show another course, such as a single track. Its `watchCourse`, if given, triggers the reloads instead.
   */
  showTutor(
    start: AppStartOptions,
    custom?: { readonly course: Course; readonly watchCourse?: CourseWatcher },
  ): Promise<void>
}

/** Builds a handler's context from the parsed global options. Throws UsageError if `--lessons` is not a folder. */
export const createCommandContext = (
  options: Partial<InferredOptionTypes<typeof globalOptions>> & Arguments,
  dependencies: CliDependencies,
  io: Io,
): CommandContext => {
  const { lessons: courseFolder = null, ascii = false } = options
  if (courseFolder !== null) requireFolder(courseFolder)
  let coursePromise: Promise<Course> | undefined
  const course = () => (coursePromise ??= openCourse(courseFolder, createStatusLine(io.stderr)))
  return {
    ...io,
    unicode: io.unicode && !ascii,
    exitCode: 0,
    courseFolder,
    course,
    warn: notice => io.stderr.write(`netsplit: ${sanitizeLine(notice)}\n`),
    showTutor: async (start, custom) => {
      const detected = capabilitiesOfOwnTerminal(ascii)
      const capabilities = {
        ...detected,
        colour: detected.colour && !options['no-color'],
        chosenBackground: options.background,
      }
      const activeCourse = custom?.course ?? (await course())
      await dependencies.openTutor(
        activeCourse,
        capabilities,
        start,
        custom?.watchCourse ?? (await createCourseWatcher(courseFolder, activeCourse)),
      )
    },
  }
}

/**
 * Throws UsageError unless `io` is a terminal that can show the full-screen tutor. `alternative` is the advice that the
 * error gives to a user who has no terminal at all.
 */
export const requireTerminal = (command: string, io: Io, alternative = 'try netsplit list or netsplit run'): void => {
  if (!io.interactive) throw new UsageError(`netsplit ${command} ${describeMissingTerminal(io, alternative)}`)
}

const describeMissingTerminal = ({ stdin, stdout }: Io, alternative: string): string =>
  stdin.isTerminal && stdout.isTerminal
    ? 'cannot draw its screen because TERM is "dumb"; set INK_SCREEN_READER=true to get it as plain text'
    : `needs a terminal; without one, ${alternative}`

const requireFolder = (path: string): void => {
  let isFolder = false
  try {
    isFolder = statSync(path).isDirectory()
  } catch {
    throw new UsageError(`there is no folder ${quotedPath(path)}; --lessons takes a folder with a course.yaml`)
  }
  if (!isFolder)
    throw new UsageError(`${quotedPath(path)} is not a folder; --lessons takes a folder with a course.yaml`)
}

const openCourse = async (folder: string | null, onProgress: (text: string) => void): Promise<Course> => {
  const bundled = openCompiledCourse(compiledCourseFolder)
  if (folder === null) return bundled
  const { readUserCourse } = await import('../course/loading/read-lessons.ts')
  return readUserCourse(folder, bundled, onProgress)
}

/**
 * Creates a watcher that reloads the course whenever a file in the `--lessons` folder is saved. Returns undefined if
 * `folder` is null.
 */
const createCourseWatcher = async (folder: string | null, course: Course): Promise<CourseWatcher | undefined> => {
  if (folder === null) return undefined
  const [{ readUserCourse }, { createCourseFolderWatcher }] = await Promise.all([
    import('../course/loading/read-lessons.ts'),
    import('../course/loading/course-watcher.ts'),
  ])
  return createCourseFolderWatcher(folder, course, () =>
    readUserCourse(folder, openCompiledCourse(compiledCourseFolder)),
  )
}
