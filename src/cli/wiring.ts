import { foldProgress, lessonProgress } from '../course/learner/progress.ts'
import { contentFolder } from '../course/loading/content-folder.ts'
import type { Course } from '../course/loading/load.ts'
import { openCompiled } from '../course/loading/load.ts'
import type { Follow } from '../course/loading/watch-lessons.ts'
import { configDirectory } from '../progress/config-directory.ts'
import { readProgress } from '../progress/read-progress.ts'
import type { Capabilities } from '../tui/terminal/capabilities.ts'
import type { AppStart } from '../tutor/start-app.ts'
import type { Actions, GlobalOptions, RunRequest, TrackRow, TutorStart } from './actions.ts'
import { isRunCode } from './lab-rows.ts'
import type { GoalReport, RunReport } from './run-report.ts'

/** The work behind the command line, put together out of the layers. What only one command needs is loaded by it. `tell` hears what takes long. */
export const actionsOf = (
  options: GlobalOptions,
  capabilities: Capabilities,
  tell: (text: string) => void = () => {},
  warn: (text: string) => void = () => {},
): Actions => {
  let opened: Course | undefined
  const course = async (): Promise<Course> => {
    opened ??= await openCourse(options.lessons, tell)
    return opened
  }
  const warnOfChange = async (code: string): Promise<void> => {
    const { runOfCode } = await import('../course/labs/run-of-code.ts')
    const { notice } = await runOfCode(await course(), code)
    if (notice !== null) warn(notice)
  }
  return {
    openTutor: async start => showTutor(start, await course(), capabilities, options.lessons),
    course,
    tracks: async () => tracksOf(await course()),
    topics: async () => {
      const { topicIds } = await import('../course/quiz/quiz-topic.ts')
      return topicIds((await course()).index)
    },
    atlas: async () => (await course()).atlas(),
    labs: async () => {
      const { labRows } = await import('../course/labs/labs.ts')
      return labRows(await course())
    },
    run: async request => {
      if (request.kind === 'code') await warnOfChange(request.code)
      return runRequest(await course(), request)
    },
    share: async (request, format) => {
      const { shareRun } = await import('../tui/share/share-run.ts')
      const plan = await planOf(await course(), request)
      return shareRun(plan.lab, plan, format)
    },
    gallery: async () => {
      const [{ galleryRun }, { printRunCode }, from] = await Promise.all([
        import('../course/catalogue/gallery.ts'),
        import('../lab/session/run-code.ts'),
        course(),
      ])
      return from.index.gallery.map(entry => {
        const { lab, run } = galleryRun(from, entry)
        return { ...entry, code: printRunCode(lab, run) }
      })
    },
    explore: async request => {
      const { exploreLab } = await import('./explore-lab.ts')
      if (isRunCode(request.what)) await warnOfChange(request.what)
      return exploreLab(await course(), request)
    },
    sweepRuns: async (request, count, stop) => {
      const [{ sweepRuns }, { requireActivity }, { lab, seed, settings, commands, endUs }] = await Promise.all([
        import('../tutor/all-cores.ts'),
        import('./require-activity.ts'),
        planOf(await course(), request),
      ])
      const choice = { seed, settings, commands, untilUs: endUs }
      if (request.kind === 'lab') requireActivity(lab, choice)
      else await warnOfChange(request.code)
      return { lab: lab.id, seed, soFar: sweepRuns({ lab, choice, count }, stop) }
    },
    sweepTrials: async function* (...wanted) {
      const { sweepTrials } = await import('../tutor/all-cores.ts')
      yield* sweepTrials(...wanted)
    },
    newLesson: async (folder, name) => {
      const { newLesson } = await import('./new-lesson.ts')
      return newLesson(folder, name)
    },
    partsToCheck: async folder => {
      const { checkLessons } = await import('./check-lessons.ts')
      return checkLessons(folder, openCompiled(contentFolder))
    },
  }
}

const showTutor = async (
  start: TutorStart,
  from: Course,
  capabilities: Capabilities,
  folder: string | null,
): Promise<void> => {
  const { openTutor } = await import('../tutor/tutor.ts')
  if (start.kind === 'lesson') {
    const { whatToLearn } = await import('./learn.ts')
    const found = await whatToLearn(start, from)
    return openTutor(found.course, capabilities, found.start, found.follow ?? (await followOf(folder, from)))
  }
  // What is wrong with a code or a file is said before the screen opens.
  const opened = await openedFor(start, from)
  return openTutor(from, capabilities, opened, await followOf(folder, from))
}

/** Reads the lab that the tutor is to open with, if it is one. */
const openedFor = async (start: TutorStart, course: Course): Promise<AppStart> => {
  if (start.kind === 'run') {
    const { runOfCode } = await import('../course/labs/run-of-code.ts')
    const { lab, seed, settings, commands, atUs, notice } = await runOfCode(course, start.code)
    return { kind: 'lab', opened: { type: 'lab-opened', lab, run: { seed, settings, commands }, atUs, notice } }
  }
  if (start.kind === 'lab') {
    const { openLab } = await import('./open-lab.ts')
    const lab = await openLab(course, start.lab ?? 'raft')
    return { kind: 'lab', opened: { type: 'lab-opened', lab, run: { seed: start.seed ?? lab.seed } } }
  }
  return start
}

const openCourse = async (folder: string | null, tell: (text: string) => void): Promise<Course> => {
  const bundled = openCompiled(contentFolder)
  if (folder === null) return bundled
  const { readLessons } = await import('../course/loading/read-lessons.ts')
  return readLessons(folder, bundled, tell)
}

/** The bundled course does not change; whoever writes lessons sees what they save. */
const followOf = async (folder: string | null, course: Course): Promise<Follow | undefined> => {
  if (folder === null) return undefined
  const [{ readLessons }, { watchLessons }] = await Promise.all([
    import('../course/loading/read-lessons.ts'),
    import('../course/loading/watch-lessons.ts'),
  ])
  return watchLessons(folder, course, () => readLessons(folder, openCompiled(contentFolder)))
}

const tracksOf = (course: Course): readonly TrackRow[] => {
  const stored = readProgress(configDirectory(process.env))
  const progress = foldProgress(stored.events)
  return course.index.tracks.map(track => ({
    id: track.id,
    title: track.title,
    lessons: track.lessons.map(lesson => ({
      id: lesson.id,
      track: lesson.track,
      title: lesson.title,
      minutes: lesson.minutes,
      goals: lesson.goals.length,
      quizItems: lesson.quizItems.length,
      predictions: lesson.predictions.length,
      claims: lesson.claims.length,
      status: lessonProgress(progress, lesson.id).status,
      teaches: lesson.teaches,
    })),
  }))
}

/** The run that was asked for, with every name and word in it understood. */
const planOf = async (course: Course, request: RunRequest) => {
  const [{ openLab }, { runOfCode }, { parseScript }, { parseKnobs }] = await Promise.all([
    import('./open-lab.ts'),
    import('../course/labs/run-of-code.ts'),
    import('../lab/language/script-text.ts'),
    import('../lab/language/knob-text.ts'),
  ])
  if (request.kind === 'code') return runOfCode(course, request.code)
  const lab = await openLab(course, request.lab)
  const commands = parseScript(request.commands ?? '', lab.names)
  const settings = parseKnobs(request.settings ?? '', lab.names)
  return { lab, seed: request.seed ?? lab.seed, settings, commands, endUs: null }
}

/** `netsplit run` may take its time: the checkers get more steps than on the screen. */
const STEPS_OF_A_CHECKER = 500_000

const runRequest = async (course: Course, request: RunRequest): Promise<RunReport> => {
  const [{ printRunCode }, { runLab }, { lab, seed, settings, commands, endUs }] = await Promise.all([
    import('../lab/session/run-code.ts'),
    import('../lab/run/run-lab.ts'),
    planOf(course, request),
  ])
  const run = runLab(lab, { seed, settings, commands, untilUs: endUs }, { trace: true, telling: true })
  const goals = lab.goals.map(({ id, say }): GoalReport => {
    const reached = run.goals[id] ?? null
    return { id, say, reached: reached !== null, atUs: reached?.atUs ?? null }
  })
  return {
    code: printRunCode(lab, { seed, settings, commands, endUs }),
    lab: lab.id,
    seed,
    nowUs: run.nowUs,
    trace: run.trace,
    history: run.history,
    phenomena: run.phenomena,
    verdicts: run.verdicts(STEPS_OF_A_CHECKER),
    goals,
    story: run.story,
    skipped: run.log.flatMap(({ text, why }) => (why === null ? [] : [{ command: text, why }])),
  }
}
