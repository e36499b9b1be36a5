import { isMainThread, workerData } from 'node:worker_threads'
import type { CliDependencies } from './cli/context.ts'
import { createProcessIo } from './cli/process-io.ts'
import { openCompiledCourse } from './course/loading/compiled-course.ts'
import { compiledCourseFolder } from './course/loading/compiled-course-folder.ts'
import { crashReportOf } from './files/crash-report.ts'
import { version } from './files/version.ts'
import { capabilitiesOfOwnTerminal } from './tui/terminal/capabilities.ts'

const readDesign = async (file: string) =>
  (await import('./design/briefs/own-design/read-own-design.ts')).readOwnDesign(file)

/** Node remembers the answer, so a folder that is deleted later on does not make `path.resolve` throw. */
const requireCurrentFolder = (): void => {
  try {
    process.cwd()
  } catch {
    process.stderr.write('netsplit: the current folder no longer exists; change to another one with cd\n')
    process.exit(2)
  }
}

/** The entry point of the UI and the CLI, and also of worker threads and the process that writes to the clipboard. */
const main = async (): Promise<void> => {
  if (!isMainThread) {
    if (workerData.kind === 'notes') return (await import('./cli/commands/notes/parallel-notes.ts')).runNotesWorker()
    const { runSweepWorker } = await import('./tui/app/effects/parallel-sweep.ts')
    return runSweepWorker()
  }
  // Without a listener, Node opens its debugger to every user of this machine.
  process.on('SIGUSR1', () => {})
  if (process.argv[2] === '--write-clipboard')
    return (await import('./tui/app/effects/clipboard.ts')).runClipboardWriter()
  // Node ignores this signal, so that a write beyond the file size limit merely fails. signal-exit, which Ink and the
  // file lock use too, would end the program unless there is another listener.
  process.on('SIGXFSZ', () => {})
  requireCurrentFolder()
  const openTutor: CliDependencies['openTutor'] = async (course, terminal, start, watchCourse) =>
    (await import('./tui/app/tutor.ts')).openTutor(course, terminal, { ...start, readDesign }, watchCourse)
  const capabilities = capabilitiesOfOwnTerminal()
  // Loading yargs and the commands would delay the home screen, which needs neither.
  if (process.argv.length === 2 && capabilities.interactive)
    return openTutor(openCompiledCourse(compiledCourseFolder), capabilities, { kind: 'home' })
  const { runCli } = await import('./cli/run-cli.ts')
  process.exitCode = await runCli(process.argv.slice(2), { version, openTutor }, createProcessIo(capabilities))
}

/** Node's own report of an error would quote the line that threw, and that line is most of the minified bundle. */
const exitWithError = (error: unknown): never => {
  // A worker's error goes to the thread that started the worker. The full-screen UI has its own listener, which
  // restores the terminal before it reports the error.
  if (!isMainThread || process.listenerCount('unhandledRejection') > 0) throw error
  process.stderr.write(`netsplit: ${crashReportOf(error)}\n`)
  process.exit(1)
}

main().catch(exitWithError)
