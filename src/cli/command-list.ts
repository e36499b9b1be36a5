import type { Options } from 'yargs'
import type { CliCommand } from './command.ts'
import { atlasCommand } from './commands/atlas.ts'
import { checkCommand } from './commands/check.ts'
import { classCommand } from './commands/class.ts'
import { completionCommand } from './commands/completion.ts'
import { designCommand } from './commands/design.ts'
import { exerciseCommand } from './commands/exercise.ts'
import { explainCommand } from './commands/explain.ts'
import { exploreCommand } from './commands/explore.ts'
import { galleryCommand } from './commands/gallery.ts'
import { incidentCommand } from './commands/incident.ts'
import { netsplitLabCommand } from './commands/lab.ts'
import { learnCommand } from './commands/learn.ts'
import { lessonCommand } from './commands/lesson.ts'
import { listCommand } from './commands/list.ts'
import { notesCommand } from './commands/notes.ts'
import { progressCommand } from './commands/progress.ts'
import { quizCommand } from './commands/quiz.ts'
import { reviewCommand } from './commands/review.ts'
import { netsplitRunCommand } from './commands/run.ts'
import { sweepCommand } from './commands/sweep.ts'
import { teachCommand } from './commands/teach.ts'
import { todayCommand } from './commands/today.ts'
import { globalOptions } from './options.ts'

interface CommandGroup {
  readonly title: string
  readonly commands: readonly CliCommand[]
}

export const commandGroups: readonly CommandGroup[] = [
  {
    title: 'Learn',
    commands: [
      learnCommand,
      listCommand,
      exerciseCommand,
      designCommand,
      quizCommand,
      reviewCommand,
      todayCommand,
      incidentCommand,
      explainCommand,
      notesCommand,
      progressCommand,
      completionCommand,
    ],
  },
  {
    title: 'Labs',
    commands: [
      // These two have a prefix because `runCommand` would read as a verb, and `labCommand` as a command within a lab.
      netsplitLabCommand,
      netsplitRunCommand,
      galleryCommand,
      sweepCommand,
      exploreCommand,
      checkCommand,
      atlasCommand,
    ],
  },
  { title: 'Teach', commands: [teachCommand, classCommand, lessonCommand] },
]

export const cliCommands: readonly CliCommand[] = commandGroups.flatMap(group => group.commands)

const takesValue = (word: string | undefined): boolean =>
  [globalOptions, ...cliCommands.map(({ options }) => options ?? {})]
    .flatMap(options => Object.entries<Options>(options))
    .some(([name, { requiresArg }]) => requiresArg && word === `--${name}`)

export const isNonOptionArgument = (word: string, index: number, argv: readonly string[]): boolean =>
  !word.startsWith('-') && !takesValue(argv[index - 1])

/** The command and its positionals. An option's value is left out along with the option. */
export const nonOptionArgumentsOf = (argv: readonly string[]): readonly string[] => argv.filter(isNonOptionArgument)

export const findCliCommand = (argv: readonly string[]): CliCommand | undefined => {
  const [first] = nonOptionArgumentsOf(argv)
  return cliCommands.find(({ name }) => name === first)
}
