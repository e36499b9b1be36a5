import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import type { Lesson } from '../course/lesson/lesson.ts'
import type { CoursePart } from '../course/loading/check-course.ts'
import { ContentError } from '../course/loading/content-error.ts'
import { findFile } from '../files/list-files.ts'
import { sanitizeLine } from '../tui/plain.ts'
import type { Actions } from './actions.ts'
import type { LessonInvocation } from './invocation.ts'
import type { Io } from './io.ts'
import { statusLine } from './status-line.ts'
import { count } from './table-text.ts'
import { quotedPath, UsageError } from './usage-error.ts'

type Work = Pick<Actions, 'newLesson' | 'partsToCheck'>

/** Performs `netsplit lesson ...`; returns the exit code. `lessons` is the folder of lessons. */
export const lessonCommand = (action: LessonInvocation, lessons: string, work: Work, io: Io): Promise<number> =>
  action.kind === 'new' ? begin(lessons, action.name, work, io) : check(action.folder ?? lessons, work, io)

const begin = async (lessons: string, name: string, work: Work, io: Io): Promise<number> => {
  const id = await work.newLesson(lessons, name)
  const place = join(lessons, id)
  io.stdout.write(
    `There is a small lesson in ${sanitizeLine(place)} now. It works, so change it as you like:\n\n` +
      `  netsplit --lessons ${asWord(lessons)} learn ${id}\n` +
      `  netsplit lesson check ${asWord(place)}\n\n` +
      'The first command opens it and shows what you save. The second one says what is wrong, and where.\n',
  )
  return 0
}

/** A path as one word of a shell. */
const asWord = (path: string): string => {
  const safe = sanitizeLine(path)
  return /^[\w./~+-]+$/.test(safe) ? safe : `'${safe.replaceAll("'", `'\\''`)}'`
}

const check = async (folder: string, work: Work, io: Io): Promise<number> => {
  if (!['lesson.md', 'course.yaml'].some(file => findFile(folder, file)))
    throw new UsageError(
      `there is neither a course.yaml nor a lesson.md in ${quotedPath(folder)}; name a folder of lessons, or begin one with "netsplit lesson new first-steps"`,
    )
  const show = statusLine(io.stderr)
  const say = (text: string): void => io.stdout.write(`${sanitizeLine(text)}\n`)
  const parts = await partsOf(folder, work)
  if (parts instanceof ContentError) {
    say(parts.message)
    return 1
  }
  let wrong = 0
  for (const [index, part] of parts.entries()) {
    show(`Making the runs of ${part.name}, ${index + 1} of ${parts.length}. Ctrl+c stops.`)
    const { lesson, troubles } = part.check()
    show('')
    for (const { message } of troubles) say(message)
    if (troubles.length === 0) say(`ok  ${part.name}${lesson === null ? '' : `: ${contentsOf(lesson)}`}`)
    wrong += troubles.length
    // What has been said should be read while the next lesson runs.
    await setImmediate()
  }
  if (wrong > 0) say(`${count(wrong, 'thing')} to correct.`)
  return wrong > 0 ? 1 : 0
}

/** What is wrong with a file that all lessons share keeps the others from being checked. */
const partsOf = async (folder: string, work: Work): Promise<readonly CoursePart[] | ContentError> => {
  try {
    return await work.partsToCheck(folder)
  } catch (error) {
    if (error instanceof ContentError) return error
    throw error
  }
}

const contentsOf = ({ lab, quiz }: Lesson): string =>
  [
    count(lab.goals?.length ?? 0, 'goal'),
    count(lab.predictions?.length ?? 0, 'prediction'),
    count(lab.claims?.length ?? 0, 'claim'),
    count(quiz.length, 'question'),
  ].join(', ')
