import { defineCommand } from '../command.ts'
import { labNames } from '../names.ts'
import { choice, formatOption, repeatable, requiredWord, seedOf, value, wholeNumber } from '../options.ts'
import { UsageError } from '../usage-error.ts'

const MOST_TRIALS = 1e9
const MOST_REPLICAS = 100

export const sweepCommand = defineCommand({
  command: 'sweep <what>',
  describe: 'Make thousands of runs, and say how many show what the checkers find',
  positionals: {
    what: requiredWord(
      'A lesson, a protocol, the file of a lab or a run code; or staleness, for the reads of a quorum store',
    ),
  },
  options: {
    set: repeatable('A knob, as in policy=AP; can be repeated'),
    do: value('Commands, as in "p@500 w@1000"'),
    latency: choice('staleness: the latencies, as measured at LinkedIn and Yammer', [
      'lnkd-ssd',
      'lnkd-disk',
      'ymmr',
      'wan',
    ]),
    n: value('staleness: how many nodes hold a copy (default 3)'),
    r: value('staleness: how many copies a read waits for (default 1)'),
    w: value('staleness: how many copies must acknowledge a write (default 1)'),
    trials: value('How many runs (default 1000; staleness 1000000)'),
    seed: value('The seed of the first run; each further run has the next one'),
    format: formatOption(['text', 'json', 'csv']),
  },
  examples: [
    [
      '$0 sweep quorum --set quorum=n3r1w1 --set load=off --do "w@1000 s@when(alice ok)+1"',
      'how often is the value old that Bob reads?',
    ],
    ['$0 sweep staleness --latency lnkd-disk --n 3 --r 1 --w 1', 'how soon after a write do reads see it?'],
  ],
  complete: async course => ['staleness', ...(await labNames(course))],
  handler: async (args, context) => {
    const isStaleness = args.what === 'staleness'
    const trials = wholeNumber(args.trials, 'trials', MOST_TRIALS, isStaleness ? 1_000_000 : 1000)
    if (isStaleness) refuse(args, ['set', 'do'], 'belongs to the sweep of a lab, and staleness has none')
    else refuse(args, ['latency', 'n', 'r', 'w'], 'belongs to "netsplit sweep staleness", and a lab has its own')
    const n = wholeNumber(args.n, 'n', MOST_REPLICAS, 3)
    const [r, w] = [wholeNumber(args.r, 'r', n, 1), wholeNumber(args.w, 'w', n, 1)]
    const { sweepLab, sweepStaleness } = await import('./sweep/sweeps.ts')
    const printed = isStaleness
      ? await sweepStaleness({ latency: args.latency ?? 'lnkd-ssd', n, r, w }, seedOf(args.seed) ?? 1, trials, context)
      : await sweepLab(args, trials, context)
    if (printed === undefined) context.exitCode = 3
    else context.stdout.write(printed[args.format])
  },
})

const refuse = (args: Record<string, unknown>, names: readonly string[], why: string): void => {
  const name = names.find(one => args[one] !== undefined)
  if (name !== undefined) throw new UsageError(`--${name} ${why}; leave it away`)
}
