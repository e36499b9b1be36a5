import { defineCommand } from '../command.ts'
import { formatTable } from '../format-table.ts'
import { formatRouteList, loadRouteRows } from '../routes.ts'
import { loadTrackRows, type TrackRow } from '../tracks.ts'
import { formatTrackList } from './list.ts'

/** `$0` is yargs's name for the command that runs when none is named. */
export const homeCommand = defineCommand({
  command: '$0',
  describe: 'Open the tutor where you left off',
  examples: [],
  handler: async (_args, context) => {
    if (context.interactive) await context.showTutor({ kind: 'home' })
    else
      context.stdout.write(
        formatCourseOverview(
          await loadTrackRows(context),
          context.unicode,
          formatRouteList(await loadRouteRows(context)),
        ),
      )
  },
})

export const formatCourseOverview = (tracks: readonly TrackRow[], unicode: boolean, routeList = ''): string =>
  [
    'netsplit, a terminal tutor for distributed systems',
    '',
    formatTrackList(tracks, unicode) + routeList,
    'How to start',
    ...formatTable(
      [
        ['netsplit', 'in a terminal: open the tutor'],
        ['netsplit learn LESSON', 'in a terminal: open one lesson'],
        ['netsplit run LAB', 'run a lab and print the result (see netsplit lab --list)'],
        ['netsplit --help', 'list all commands'],
      ],
      ['left', 'left'],
    ),
    '',
  ].join('\n')
