import { formatWithCommas } from '../../kernel/format-number.ts'
import { formatCount } from '../../kernel/plural.ts'
import { sanitizeLine } from '../../tui/sanitize.ts'
import { defineCommand } from '../command.ts'
import { isRunCode, loadLabNames } from '../names.ts'
import { flagOption, outputFormatOption, parseSeconds, requiredPositional, stringOption } from '../options.ts'
import { runWithTimeLimit } from '../run-with-time-limit.ts'
import { quoted, UsageError } from '../usage-error.ts'
import type { ExploreCommandOptions, ExploreReport } from './explore/explore-lab.ts'
import { formatRunStory } from './run/format-run.ts'

export const exploreCommand = defineCommand({
  command: 'explore <what>',
  describe: 'Search every run of a small lab for a finding, such as stale-read',
  details: 'Exits with 1 if a run shows it, 0 if none does, and 3 if the search is undecided.',
  positionals: {
    what: requiredPositional('A lesson, a protocol or the file of a lab; or a run code, to make that run shorter'),
  },
  options: {
    find: { ...stringOption('The finding, such as stale-read'), demandOption: true },
    do: stringOption('What clients ask for, as in "write(alice x) read(bob x)"; all keys that ask if not given'),
    faults: stringOption('What may break, as in cut,crash,drop; disk is a machine that comes back empty'),
    'most-faults': { ...stringOption('How many faults there may be in a run'), default: '2' },
    depth: { ...stringOption('How many steps a run may have'), default: '100' },
    prompt: flagOption('Messages arrive before any timer goes off'),
    count: flagOption('Also count in how many orders everything can happen if nothing is late or breaks'),
    seed: stringOption('The seed of the run'),
    set: stringOption('Switches to set, as in "policy=AP conflict=siblings"'),
    seconds: { ...stringOption('How long to search'), default: '60' },
    format: outputFormatOption(['text', 'json']),
  },
  examples: [
    ['$0 explore server --set again=at-once --find duplicate-applied', 'How can one write be applied twice?'],
    ["$0 explore 'RUN-CODE' --find stale-read", 'Shrink a run to the steps that cause the finding'],
  ],
  complete: loadLabNames,
  handler: async (args, context) => {
    const options: ExploreCommandOptions = {
      finding: args.find,
      isRunCode: isRunCode(args.what),
      faults: (args.faults ?? '').split(/[\s,]+/).filter(fault => fault !== ''),
      maxFaults: parseCount(args['most-faults'], 'most-faults'),
      maxSteps: parseCount(args.depth, 'depth'),
      deliversBeforeTimers: args.prompt === true,
      countOrders: args.count === true,
    }
    const seconds = parseSeconds(args.seconds)
    const { resolveRunArguments } = await import('../resolve-run.ts')
    const { exploreLab } = await import('./explore/explore-lab.ts')
    // A run code has its own seed, knob settings and commands, so --seed, --set and --do are ignored for a run code.
    const run = await resolveRunArguments(options.isRunCode ? { what: args.what } : args, context)
    const report = await runWithTimeLimit(exploreLab(run, options), seconds, context)
    if (args.format === 'json') context.stdout.write(formatExploreJson(report, options.countOrders))
    else
      context.stdout.write(
        `${options.countOrders ? formatOrderCounts(report) : ''}${formatExploreReport(report, options, context.unicode)}`,
      )
    if (report.found !== null) context.exitCode = 1
    else if (!report.complete) context.exitCode = 3
  },
})

const parseCount = (text: string, name: string): number => {
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw new UsageError(`--${name} ${quoted(text)} is no count; give a whole number, as in --${name} 20`)
}

/** The JSON fields of `--count` (see `formatExploreJson`) when there are too many interleavings to count. */
const UNKNOWN_ORDER_COUNTS = { orders: null, showing: null }

const formatOrderCounts = ({ orderCounts, finding, wasOnlyShrunk }: ExploreReport): string => {
  if (wasOnlyShrunk)
    return 'This is a single run, so there are no orders to count. For --count, name a lab, and give --do only requests without times.\n\n'
  if (orderCounts === null) return 'There are too many orders to count.\n\n'
  const verb = orderCounts.showing === 1 ? 'shows' : 'show'
  return `${formatCount(orderCounts.orders, 'order')}, ${orderCounts.showing} of which ${verb} ${finding}.\n\n`
}

/**
 * The output of `netsplit explore --format json`, on one line. `--count` adds `orders`, the number of interleavings of
 * the events, and `showing`, the number of those in which the finding occurs.
 */
const formatExploreJson = (
  { exploredStates, depth, complete, found, orderCounts, whyImpossible }: ExploreReport,
  countOrders: boolean,
): string => {
  const { code = null, trace = [] } = found ?? {}
  return `${JSON.stringify({ states: exploredStates, depth, complete, found: found !== null, code, trace, ...(countOrders ? (orderCounts ?? UNKNOWN_ORDER_COUNTS) : {}), ...(whyImpossible !== null && { missing: whyImpossible }) })}\n`
}

const describeBounds = ({ faults, maxFaults, deliversBeforeTimers }: ExploreCommandOptions): string =>
  [
    deliversBeforeTimers ? 'messages arrive before any timer fires' : 'messages arrive in any order, however late',
    faults.length === 0 ? 'no faults' : `up to ${formatCount(maxFaults, 'fault')} (${faults.join(', ')})`,
  ].join('; ')

const formatNotFound = (
  { finding, exploredStates, depth, complete, incompleteReason }: ExploreReport,
  options: ExploreCommandOptions,
): string => {
  const runs = depth < options.maxSteps ? 'run' : `run of up to ${formatCount(depth, 'step')}`
  const explored = `${formatWithCommas(exploredStates)} ${exploredStates === 1 ? 'state' : 'states'} explored`
  return [
    complete
      ? `No ${runs} shows ${finding}.`
      : `Undecided: ${finding} was not found, but ${sanitizeLine(incompleteReason ?? 'the search did not finish')}.`,
    `${explored}, to a depth of ${formatCount(depth, 'step')}.`,
    `Bounds: ${describeBounds(options)}.`,
    ...(complete ? [] : ['A smaller search is more likely to finish: see --prompt, --most-faults and --depth.']),
    '',
  ].join('\n')
}

const formatExploreReport = (report: ExploreReport, options: ExploreCommandOptions, unicode: boolean): string => {
  const { finding, depth, complete, found, whyImpossible } = report
  if (whyImpossible !== null)
    return `No run shows ${finding}, because ${whyImpossible}.\nSay what the clients do, as in --do "write(CLIENT KEY) read(CLIENT KEY)".\n`
  if (found === null)
    return report.wasOnlyShrunk ? `This run does not show ${finding}.\n` : formatNotFound(report, options)
  const steps =
    depth === 0 ? '' : ` It takes ${formatCount(depth, 'step')}${complete ? ', and no shorter run shows it' : ''}.`
  return [
    `Found ${finding}.${steps}`,
    sanitizeLine(found.evidence),
    '',
    formatRunStory(found, unicode).trimEnd(),
    '',
    `commands  ${sanitizeLine(found.commands)}`,
    `watch it  netsplit lab '${sanitizeLine(found.code)}'`,
    '',
  ].join('\n')
}
