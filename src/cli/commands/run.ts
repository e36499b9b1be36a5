import { defineCommand } from '../command.ts'
import { labNames } from '../names.ts'
import { formatOption, repeatable, requiredWord, value } from '../options.ts'
import { runJson, runStory, runText } from './run/run-text.ts'

export const runCommand = defineCommand({
  command: 'run <what>',
  describe: 'Run a run code, or a lab to its end, without a screen',
  positionals: { what: requiredWord('A run code, a lesson, a protocol, or the file of a lab') },
  options: {
    seed: value('The seed of the run'),
    set: repeatable('Knobs, as in "policy=AP conflict=siblings"'),
    do: value('Commands, as in "p@500 w@1000"'),
    format: formatOption(['text', 'story', 'json', 'history', 'svg', 'cast', 'mermaid', 'shiviz', 'summary']),
  },
  examples: [
    [`$0 run cap/cp-or-ap --do "p@500 w@1000"`, 'cut the cluster after 500 ms, then write'],
    [`$0 run cap/cp-or-ap --set policy=AP --do "p@500 w@1000 b@1020 h@4000"`, 'the same with another policy'],
    ['$0 run raft --seed 7 --format json', 'trace, history, verdicts for other programs'],
    ["$0 run 'RUN-CODE' --format svg > run.svg", 'a moving picture of the run'],
    ['$0 run raft --do w@500 --format history | $0 check -', 'judge what the clients saw'],
  ],
  complete: labNames,
  handler: async ({ format, ...args }, context) => {
    const { stdout, unicode } = context
    const { chosenRun } = await import('../chosen-run.ts')
    const { runReport } = await import('./run/run-report.ts')
    const run = await chosenRun(args, context)
    const report = runReport(run)
    if (format === 'text') return stdout.write(runText(report, unicode))
    if (format === 'json') return stdout.write(runJson(report))
    // The other formats have no place for what was skipped.
    for (const { command, why } of report.skipped) context.warn(`${command} was not carried out: ${why}`)
    if (format === 'story') return stdout.write(runStory(report, unicode))
    if (format === 'history') {
      const { writeNetsplit } = await import('../../check/history/read-netsplit.ts')
      const { modelFor } = await import('../../check/partition.ts')
      return stdout.write(writeNetsplit(report.history, modelFor(report.history)?.name ?? 'register'))
    }
    const { shareRun } = await import('../../tui/share/share-run.ts')
    stdout.write(await shareRun(run.lab, run, format))
  },
})
