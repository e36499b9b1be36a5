import yargs from 'yargs'
import { globalOptionNames, globalOptions } from './options.ts'
import { UsageError } from './usage-error.ts'
import { describeYargsError, YARGS_ERROR_TEMPLATES } from './yargs-errors.ts'

/** `argv` is not parsed here. The error messages need it to name the command and option that were typed. */
export const createArgumentParser = (argv: readonly string[], version: string) =>
  yargs()
    .scriptName('netsplit')
    .usage('Usage: $0 [COMMAND] [options]   (without a command, opens the tutor)')
    .detectLocale(false)
    // yargs's typings omit the singular and plural forms that it documents.
    .updateStrings(YARGS_ERROR_TEMPLATES as unknown as Record<string, string>)
    .exitProcess(false)
    .wrap(80)
    .parserConfiguration({ 'boolean-negation': false, 'dot-notation': false })
    .strict()
    .version(version)
    .showHelpOnFail(false)
    .fail((message, error) => {
      throw error instanceof UsageError ? error : new UsageError(describeYargsError(message ?? error.message, argv))
    })
    .options(globalOptions)
    .group(globalOptionNames, 'Global options:')
