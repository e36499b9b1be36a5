import { sanitize, sanitizeLine } from '../tui/sanitize.ts'
import { cliCommands } from './command-list.ts'
import { homeCommand } from './commands/home.ts'
import { printCompletions } from './completion.ts'
import { type CliDependencies, type CommandContext, createCommandContext } from './context.ts'
import { expandHomeInArguments } from './expand-home.ts'
import type { Io } from './io.ts'
import { configureMainHelp } from './main-help.ts'
import { STDIN_PLACEHOLDER } from './options.ts'
import { createArgumentParser } from './parser.ts'
import { UsageError } from './usage-error.ts'

/** Errors whose message is meant for the user. They are matched by name, so that their modules need not be loaded. */
const USER_ERROR_NAMES = new Set([
  'UsageError',
  'ContentError',
  'LabError',
  'RunError',
  'ScriptError',
  'HistoryFileError',
  'InvalidRunCodeError',
])

/**
 * Returns the exit code: 0 for success, 1 for a negative result, 2 for wrong usage or input, and 3 for an undecided
 * result. Never throws: every failure becomes one line on `io.stderr` and exit code 2.
 */
export const runCli = async (argv: readonly string[], dependencies: CliDependencies, io: Io): Promise<number> => {
  // `printCompletions` catches its own errors and stays silent.
  if (argv[0] === '--complete') return printCompletions(argv.slice(1), io)
  try {
    return await dispatch(argv[0] === 'help' ? [...argv.slice(1), '--help'] : argv, dependencies, io)
  } catch (error) {
    io.stderr.write(`netsplit: ${describeError(error)}\n`)
    if (argv.includes('--verbose') && error instanceof Error) io.stderr.write(`${sanitize(error.stack ?? '')}\n`)
    return 2
  }
}

const dispatch = async (argv: readonly string[], dependencies: CliDependencies, io: Io): Promise<number> => {
  const parser = createArgumentParser(argv, dependencies.version)
  let context: CommandContext | undefined
  for (const command of [homeCommand, ...cliCommands])
    parser.command({
      ...command,
      // yargs cannot group commands, so they are hidden and `configureMainHelp` lists them instead. They stay visible
      // for completion, because yargs completes only the commands that it lists.
      describe: argv.includes('--get-yargs-completions') ? command.describe : false,
      builder: command === homeCommand ? configureMainHelp : command.builder,
      handler: async parsed => {
        const args = expandHomeInArguments(parsed, io.env)
        context = createCommandContext(args, dependencies, io)
        await command.handler(args, context)
      },
    })
  await parser.parseAsync(
    argv.map(word => (word === '-' ? STDIN_PLACEHOLDER : word)),
    {},
    (_error, _args, helpOrVersion) => {
      if (helpOrVersion) io.stdout.write(`${helpOrVersion}\n`)
    },
  )
  return context?.exitCode ?? 0
}

const describeError = (error: unknown): string => {
  if (!(error instanceof Error)) return `unexpected error (${sanitizeLine(String(error))})`
  const message = sanitizeLine(error.message)
  if (error instanceof UsageError || USER_ERROR_NAMES.has(error.name)) return message
  return `internal error: ${message}; please report this bug with the output of --verbose`
}
