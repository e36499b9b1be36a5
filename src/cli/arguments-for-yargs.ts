import type { Options } from 'yargs'
import type { Course } from '../course/catalogue/course-content.ts'
import { findCliCommand, isNonOptionArgument, nonOptionArgumentsOf } from './command-list.ts'
import { globalOptions, LITERAL_PREFIX } from './options.ts'
import { quoted, UsageError } from './usage-error.ts'

const flagsOf = (argv: readonly string[]): readonly string[] =>
  Object.entries<Options>({ ...globalOptions, ...findCliCommand(argv)?.options }).flatMap(([name, { type }]) =>
    type === 'boolean' ? `--${name}` : [],
  )

/** yargs takes every value but `true` for false. */
const withBooleanValue = (word: string, flags: readonly string[]): string => {
  const flag = flags.find(name => word.startsWith(`${name}=`))
  if (flag === undefined) return word
  const value = word.slice(flag.length + 1)
  if (/^(true|1|yes|on)$/i.test(value)) return `${flag}=true`
  if (/^(false|0|no|off|)$/i.test(value)) return `${flag}=false`
  throw new UsageError(`${flag} cannot be ${quoted(value)}; write just ${flag}, or leave it out`)
}

/**
 * yargs takes a final `help` for `--help`, and `true` or `false` after a flag for its value. Scripts may rely on
 * `--json true`, so such a word belongs to the query only if it begins a term, as in "false suspicion".
 */
const wordsToProtect = async (
  argv: readonly string[],
  loadCourse: () => Promise<Course>,
): Promise<readonly string[]> => {
  const [command, ...query] = nonOptionArgumentsOf(argv)
  if (command !== 'explain' || query.length < 2) return []
  const [first = '', ...rest] = query
  if (!['true', 'false'].includes(first) || rest.includes(first)) return ['help']
  const { findGlossaryEntries } = await import('../course/glossary/find-entries.ts')
  const isTerm = findGlossaryEntries(query.join(' '), (await loadCourse()).glossary()).length > 0
  return isTerm ? ['help', first] : ['help']
}

/** Rewrites the words that yargs would drop or misread. */
export const argumentsForYargs = async (
  argv: readonly string[],
  loadCourse: () => Promise<Course>,
): Promise<readonly string[]> => {
  const flags = flagsOf(argv)
  const literals = await wordsToProtect(argv, loadCourse)
  return argv.map((word, index) => {
    const isLiteral = word === '-' || (literals.includes(word) && isNonOptionArgument(word, index, argv))
    return isLiteral ? LITERAL_PREFIX + word : withBooleanValue(word, flags)
  })
}
