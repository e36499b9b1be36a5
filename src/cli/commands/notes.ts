import { defineCommand } from '../command.ts'
import { requireKnown, trackAndLessonIds } from '../names.ts'
import { word } from '../options.ts'

export const notesCommand = defineCommand({
  command: 'notes [track]',
  describe: 'Print a cheat sheet in Markdown',
  positionals: { track: word('A track or a lesson; the whole course if not given') },
  examples: [['$0 notes fallacies > fallacies.md', 'what to remember of each fallacy, with its terms']],
  complete: trackAndLessonIds,
  handler: async ({ track = null }, context) => {
    const course = await context.course()
    if (track !== null) requireKnown('track', track, trackAndLessonIds(course), 'netsplit list')
    const { cheatSheet } = await import('./notes/cheat-sheet.ts')
    context.stdout.write(cheatSheet(course, track))
  },
})
