import { defineCommand } from '../command.ts'
import { requireLessons } from '../names.ts'
import { choice, flag, value, word, words } from '../options.ts'
import { UsageError } from '../usage-error.ts'
import { printable } from '../workshop/paper.ts'

export const classCommand = defineCommand({
  command: 'class <action> <files..>',
  describe: 'Report where a group stands',
  positionals: {
    action: { ...word('What to do'), choices: ['report'] },
    files: words('One file of "netsplit progress export" for each person'),
  },
  options: {
    about: value('Only this track, or anything else that "netsplit learn" opens'),
    format: choice('How to print the report (default text)', ['text', 'json', 'html']),
    names: flag('Say who is who, by the names of the files'),
  },
  examples: [['$0 class report *.jsonl', 'see what the group found hard']],
  handler: async ({ files = [], about, format = 'text', names = false }, context) => {
    const whole = await context.course()
    if (about !== undefined) requireLessons('track or lesson', about, whole)
    const { chosenCourse } = await import('../../course/workshop/chosen-course.ts')
    const { readGroup } = await import('../workshop/group.ts')
    const { classReport } = await import('./class/class-report.ts')
    const { reportHtml, reportText } = await import('./class/report-text.ts')
    const course = about === undefined ? whole : chosenCourse(about, whole)
    const found = classReport(course, await readGroup(files, context), names)
    if (found.lessons.length + found.exercises.length + found.incidents.length === 0)
      throw new UsageError(
        'nobody in these exports has begun any of these lessons; name the ones that they used with --about',
      )
    const text =
      format === 'json' ? JSON.stringify(found, null, 2) : format === 'html' ? reportHtml(found) : reportText(found)
    context.stdout.write(`${printable(text, format !== 'text' || context.unicode)}\n`)
  },
})
