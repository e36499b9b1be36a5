import { statSync } from 'node:fs'
import { incidentOf, isDate } from '../course/incidents/incident.ts'
import { sheetOf } from '../course/incidents/sheet.ts'
import { isLabFile } from '../course/loading/load.ts'
import { assertNever } from '../kernel/assert-never.ts'
import { sanitizeLine } from '../tui/plain.ts'
import type { Actions, GlobalOptions, RunFormat, TutorStart } from './actions.ts'
import { checkCommand } from './check-command.ts'
import { completionScript } from './completion.ts'
import { galleryCommand } from './gallery-command.ts'
import type { CommandLine, Invocation } from './invocation.ts'
import type { Io } from './io.ts'
import { isRunCode } from './lab-rows.ts'
import { lessonCommand } from './lesson-command.ts'
import { labsText, listJson, listText, overviewText } from './list-text.ts'
import { progressCommand } from './progress-command.ts'
import type { RunReport } from './run-report.ts'
import { requireKnown, requireLessons, runRequest } from './run-request.ts'
import { runJson, runStory, runText } from './run-text.ts'
import { quotedPath, UsageError } from './usage-error.ts'

/** Does what a command line asks for; returns the exit code. */
export const perform = async (
  { invocation, options }: CommandLine,
  actionsFor: (options: GlobalOptions) => Actions,
  io: Io,
): Promise<number> => {
  if (invocation.kind === 'print') {
    io.stdout.write(invocation.text)
    return 0
  }
  if (invocation.kind === 'completion') {
    io.stdout.write(completionScript)
    return 0
  }
  if (options.lessons !== null) requireFolder(options.lessons)
  const actions = actionsFor(options)
  const unicode = io.unicode && !options.ascii
  switch (invocation.kind) {
    case 'tutor':
      return openTutor(invocation.start, actions, io, unicode)
    case 'list': {
      const tracks = await actions.tracks()
      io.stdout.write(invocation.json ? listJson(tracks) : listText(tracks, unicode))
      return 0
    }
    case 'sheet':
      io.stdout.write(sheetOf(incidentOf(invocation.id)))
      return 0
    case 'labs':
      io.stdout.write(labsText(await actions.labs()))
      return 0
    case 'atlas': {
      const { atlasText } = await import('./atlas-command.ts')
      io.stdout.write(atlasText(invocation, await actions.atlas()))
      return 0
    }
    case 'run':
      return run(invocation, actions, io, unicode)
    case 'gallery':
      return galleryCommand(invocation, actions, io)
    case 'sweep': {
      const { sweepCommand } = await import('./sweep-command.ts')
      return sweepCommand(invocation, actions, io, unicode)
    }
    case 'check':
      return checkCommand(invocation, io)
    case 'explore': {
      const { exploreCommand } = await import('./explore-command.ts')
      if (!isRunCode(invocation.what) && !isLabFile(invocation.what))
        requireKnown(
          'lab',
          invocation.what,
          (await actions.labs()).map(lab => lab.name),
          'netsplit lab --list',
        )
      return exploreCommand(invocation, actions, io, unicode)
    }
    case 'teach':
    case 'class':
      return (await import('./workshop/commands.ts')).workshopCommand(invocation, options, actions, io)
    case 'progress':
      return progressCommand(invocation.action, actions, io)
    case 'lesson':
      return lessonCommand(invocation.action, options.lessons ?? '.', actions, io)
    default:
      return assertNever(invocation)
  }
}

const requireFolder = (path: string): void => {
  let isFolder = false
  try {
    isFolder = statSync(path).isDirectory()
  } catch {
    throw new UsageError(`there is no folder ${quotedPath(path)}; --lessons names a folder with a course.yaml`)
  }
  if (!isFolder) throw new UsageError(`${quotedPath(path)} is no folder; --lessons names a folder with a course.yaml`)
}

const openTutor = async (start: TutorStart, actions: Actions, io: Io, unicode: boolean): Promise<number> => {
  await requireStart(start, actions)
  if (!io.interactive) {
    if (start.kind !== 'home') throw new UsageError(`netsplit ${wordOf(start)} ${missingScreen(io)}`)
    io.stdout.write(overviewText(await actions.tracks(), unicode))
    return 0
  }
  await actions.openTutor(start)
  return 0
}

const missingScreen = ({ stdin, stdout }: Io): string =>
  stdin.isTerminal && stdout.isTerminal
    ? 'cannot draw its screen because TERM is "dumb"; set INK_SCREEN_READER=true to get it as plain text'
    : 'needs a terminal for its screen; without one, see netsplit list and netsplit run'

const wordOf = (start: TutorStart): string => {
  if (start.kind === 'incident' && isDate(start.id)) return 'today'
  return start.kind === 'lesson' ? 'learn' : start.kind === 'run' ? 'lab' : start.kind
}

/** Throws for a lesson, lab or topic that is not there. */
const requireStart = async (start: TutorStart, actions: Actions): Promise<void> => {
  switch (start.kind) {
    case 'home':
    case 'incident':
    case 'review':
    case 'run':
    case 'gallery':
      return
    case 'lesson':
      return requireLessons('lesson', start.lesson, actions)
    case 'lab': {
      if (start.lab === null || isLabFile(start.lab)) return
      const labs = (await actions.labs()).map(lab => lab.name)
      return requireKnown('lab', start.lab, labs, 'netsplit lab --list')
    }
    case 'quiz': {
      if (start.topic === null) return
      return requireKnown('topic', start.topic, await actions.topics(), 'netsplit list')
    }
    default:
      assertNever(start)
  }
}

const run = async (
  { what, seed, settings, commands, format }: Extract<Invocation, { kind: 'run' }>,
  actions: Actions,
  io: Io,
  unicode: boolean,
): Promise<number> => {
  const request = await runRequest({ what, seed, settings, commands }, actions)
  const report = await actions.run(request)
  // These two formats have a place for what was skipped.
  if (format !== 'text' && format !== 'json') {
    for (const { command, why } of report.skipped)
      io.stderr.write(`netsplit: ${sanitizeLine(`${command} was not carried out: ${why}`)}\n`)
  }
  const isReport = format === 'text' || format === 'json' || format === 'story' || format === 'history'
  io.stdout.write(await (isReport ? runPrinted(report, format, unicode) : actions.share(request, format)))
  return 0
}

const runPrinted = async (report: RunReport, format: RunFormat, unicode: boolean): Promise<string> => {
  if (format === 'json') return runJson(report)
  if (format === 'text') return runText(report, unicode)
  if (format === 'story') return runStory(report, unicode)
  const [{ writeNetsplit }, { modelFor }] = await Promise.all([
    import('../check/history/read-netsplit.ts'),
    import('../check/partition.ts'),
  ])
  return writeNetsplit(report.history, modelFor(report.history)?.name ?? 'register')
}
