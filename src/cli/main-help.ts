import type { Argv } from 'yargs'
import { commandGroups } from './command-list.ts'
import { globalOptionNames } from './options.ts'

/** The global options are named but not described, so that the help fits on one screen. */
export const configureMainHelp = (parser: Argv): Argv => {
  for (const name of globalOptionNames) parser.hide(name)
  // In an epilogue, yargs lines up the columns at the tabs.
  const groups = commandGroups.map(({ title, commands }) =>
    [`${title}:`, ...commands.map(({ name, describe }) => `  ${name}  \t${describe}`)].join('\n'),
  )
  const options = globalOptionNames.filter(name => name !== 'help').map(name => `--${name}`)
  const footer = [
    `Options: ${options.join(', ')}`,
    'Exit codes: 0 success, 1 negative result, 2 wrong usage or input, 3 undecided',
    'Run "$0 COMMAND --help" for examples, and for what each option does.',
  ].join('\n')
  return parser.epilogue([...groups, footer].join('\n\n'))
}
