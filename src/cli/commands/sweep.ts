import { defineCommand } from '../command.ts'
import { loadNamesOfAllLabs } from '../names.ts'
import {
  choiceOption,
  outputFormatOption,
  parsePositiveInteger,
  parseSeed,
  requiredPositional,
  runInputOptions,
  stringOption,
} from '../options.ts'
import { UsageError } from '../usage-error.ts'

const MAX_TRIALS = 1e9
const MAX_REPLICAS = 100

export const sweepCommand = defineCommand({
  command: 'sweep <lab>',
  describe: 'Run a lab with many seeds, and count what goes wrong',
  positionals: {
    lab: requiredPositional(
      'A lesson, protocol, lab file or run code, or "staleness" to estimate stale reads in a quorum store',
    ),
  },
  options: {
    ...runInputOptions,
    seed: { ...runInputOptions.seed, describe: 'The seed of the first run; later runs count up from it' },
    latency: choiceOption('For staleness: a latency profile, from measurements at LinkedIn and Yammer', [
      'lnkd-ssd',
      'lnkd-disk',
      'ymmr',
      'wan',
    ]),
    n: stringOption('For staleness: the number of replicas (default 3)'),
    r: stringOption('For staleness: the read quorum (default 1)'),
    w: stringOption('For staleness: the write quorum (default 1)'),
    trials: stringOption('Number of runs (default 1000; staleness 1000000)'),
    format: outputFormatOption(['text', 'json', 'csv']),
  },
  examples: [
    ['$0 sweep quorum --set quorum=n3r1w1 --do "w@1000 s@when(alice ok)+1"', 'How often does Bob read a stale value?'],
    ['$0 sweep staleness --latency lnkd-disk --n 3 --r 1 --w 1', 'How soon after a write do reads see it?'],
  ],
  complete: async course => ['staleness', ...(await loadNamesOfAllLabs(course))],
  handler: async (args, context) => {
    const isStaleness = args.lab === 'staleness'
    const trials = parsePositiveInteger(args.trials, 'trials', MAX_TRIALS) ?? (isStaleness ? 1_000_000 : 1000)
    if (isStaleness) rejectOptions(args, ['set', 'do'], 'does not apply to "netsplit sweep staleness"')
    else rejectOptions(args, ['latency', 'n', 'r', 'w'], 'applies only to "netsplit sweep staleness"')
    const n = parsePositiveInteger(args.n, 'n', MAX_REPLICAS) ?? 3
    const [r, w] = [parsePositiveInteger(args.r, 'r', n) ?? 1, parsePositiveInteger(args.w, 'w', n) ?? 1]
    const { runLabSweep, runStalenessSweep } = await import('./sweep/sweeps.ts')
    const output = isStaleness
      ? await runStalenessSweep(
          { latency: args.latency ?? 'lnkd-ssd', n, r, w },
          parseSeed(args.seed) ?? 1,
          trials,
          context,
        )
      : await runLabSweep({ ...args, labOrRunCode: args.lab }, trials, context)
    if (output === undefined) context.exitCode = 3
    else context.stdout.write(output[args.format])
  },
})

const rejectOptions = (args: Record<string, unknown>, names: readonly string[], why: string): void => {
  const name = names.find(option => args[option] !== undefined)
  if (name !== undefined) throw new UsageError(`--${name} ${why}; leave it out`)
}
