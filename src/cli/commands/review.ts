import { defineCommand } from '../command.ts'
import { requireTerminal } from '../context.ts'
import { requireKnownName } from '../names.ts'
import { variadicPositional } from '../options.ts'

export const reviewCommand = defineCommand({
  command: 'review [subjects..]',
  describe: 'Play for a few minutes with the ideas that you have met',
  positionals: { subjects: variadicPositional('Tracks or lessons to rehearse now (default: what is due)') },
  examples: [
    ['$0 review', 'Play a round on the ideas that are due'],
    ['$0 review cap', 'Rehearse a subject now, whether or not it is due'],
  ],
  handler: async ({ subjects = [] }, context) => {
    const { index } = await context.course()
    const known = index.tracks.flatMap(({ id, lessons }) => [id, ...lessons.map(lesson => lesson.id)])
    for (const subject of subjects) requireKnownName('track or lesson', subject, known, 'netsplit list')
    requireTerminal('review', context)
    await context.showTutor({ kind: 'review', subjects })
  },
})
