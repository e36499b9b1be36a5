import { defineCommand } from '../command.ts'
import { formatTable } from '../format-table.ts'
import { formatRouteList, loadRouteRows } from '../routes.ts'
import { loadTrackRows, type TrackRow } from '../tracks.ts'
import { formatTrackList } from './list.ts'

/**
 * The command that runs when none is named (yargs calls it `$0`). It opens the tutor or, without a terminal, prints an
 * overview.
 */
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

/** What `netsplit` prints without a terminal: the course's contents, and how to start. */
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
