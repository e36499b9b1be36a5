import { allLessons } from '../../course/catalogue/course.ts'
import type { Course } from '../../course/loading/load.ts'
import { chosenCourse } from '../../course/workshop/chosen-course.ts'
import { MINUTES, planWorkshop } from '../../course/workshop/plan.ts'
import { sanitize } from '../../tui/plain.ts'
import { createTheme } from '../../tui/theme.ts'
import type { Actions, GlobalOptions } from '../actions.ts'
import type { Io } from '../io.ts'
import { requireLessons } from '../run-request.ts'
import { UsageError } from '../usage-error.ts'
import { classReport } from './class-report.ts'
import { type Person, readGroup } from './group.ts'
import { type Materials, materialsOf } from './materials.ts'
import { reportHtml, reportText } from './report-text.ts'
import type { ClassInvocation, TeachInvocation } from './rows.ts'
import { handoutText, notesText, planText, type Teaching } from './teach-text.ts'

const teach = (
  { minutes, only, launch }: TeachInvocation,
  course: Course,
  group: readonly Person[],
  materials: Materials,
): string => {
  const { tracks, misconceptions } = course.index
  const lessons = allLessons(course.index).map(({ id }) => course.lesson(id))
  const plan = planWorkshop(
    lessons,
    minutes,
    group.map(({ events }) => events),
  )
  if (plan.lessons.length === 0) {
    const least = MINUTES.welcome + (plan.leftOut[0]?.minutes ?? 0) + MINUTES.closing
    throw new UsageError(
      `the first lesson does not fit, with a welcome and a closing; give at least --minutes ${least}`,
    )
  }
  const teaching: Teaching = {
    title: tracks.map(({ title }) => title).join(', '),
    plan,
    misconceptions,
    launch,
    ...materials,
    exports: group.length,
  }
  const parts = Object.entries({ plan: planText, notes: notesText, handout: handoutText })
  return parts
    .flatMap(([name, part]) => (only === null || only === name ? part(teaching).join('\n\n') : []))
    .join('\n\n\n')
}

const report = ({ names, format }: ClassInvocation, course: Course, group: readonly Person[]): string => {
  const found = classReport(course, group, names)
  if (found.lessons.length === 0)
    throw new UsageError(
      'nobody in these exports has begun any of these lessons; name the ones that they used with --about',
    )
  return format === 'json' ? JSON.stringify(found, null, 2) : format === 'html' ? reportHtml(found) : reportText(found)
}

/** Performs `netsplit teach` and `netsplit class report`; returns the exit code. */
export const workshopCommand = async (
  asked: TeachInvocation | ClassInvocation,
  options: GlobalOptions,
  actions: Actions,
  io: Io,
): Promise<number> => {
  const what = asked.kind === 'teach' ? asked.what : asked.about
  if (what !== null) await requireLessons('track or lesson', what, actions)
  const whole = await actions.course()
  const course = what === null ? whole : chosenCourse(what, whole)
  const group = await readGroup(asked.files, io)
  const isForPrograms = asked.kind === 'class' && asked.format !== 'text'
  const theme = createTheme({ colour: false, unicode: isForPrograms || (io.unicode && !options.ascii) })
  const text =
    asked.kind === 'teach'
      ? teach(
          asked,
          course,
          group,
          materialsOf(asked.what, options.lessons, whole, name => theme.text(sanitize(name))),
        )
      : report(asked, course, group)
  io.stdout.write(`${sanitize(text).split('\n').map(theme.text).join('\n')}\n`)
  return 0
}
