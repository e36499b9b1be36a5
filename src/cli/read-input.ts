import { expandPath, isPattern } from '../files/expand-path.ts'
import { readFile, textOf, tooLarge, UnreadableFile } from '../files/read-file.ts'
import type { Io } from './io.ts'
import { quotedPath, UsageError } from './usage-error.ts'

/** What counts as input in a folder. */
const DATA_EXTENSIONS = ['.edn', '.json', '.jsonl', '.log', '.txt']

/**
 * The text of the one file that an argument stands for: a path, `-` for standard input, or a folder or pattern with a single
 * match. Throws UsageError if it is empty, too large or not text.
 */
export const readTextInput = async (
  argument: string,
  limit: number,
  io: Pick<Io, 'stdin' | 'stderr'>,
): Promise<string> => {
  const [file = argument, ...others] = expandArgument(argument, DATA_EXTENSIONS) ?? []
  if (others.length > 0)
    throw new UsageError(
      `${nameOf(argument)} matches ${others.length + 1} files; name one of them, such as ${nameOf(file)}`,
    )
  const text = await readInput(file, limit, io)
  if (text === '') throw new UsageError(`${nameOf(file)} is empty`)
  if (file !== argument) io.stderr.write(`netsplit: reading ${nameOf(file)}\n`)
  return text
}

/** The files of a folder or a pattern; null for any other argument. Throws UsageError for a pattern that matches nothing. */
export const expandArgument = (argument: string, extensions: readonly string[]): readonly string[] | null => {
  const files = argument === '-' ? null : expandPath(argument, extensions)
  if (files?.length === 0 && isPattern(argument))
    throw new UsageError(`no file matches ${nameOf(argument)}; check the path`)
  return files
}

/** The text of a file, or of standard input for `-`. It may be empty. Throws UsageError if it is too large or not text. */
export const readInput = async (file: string, limit: number, io: Pick<Io, 'stdin'>): Promise<string> => {
  const name = nameOf(file)
  try {
    const bytes = file === '-' ? await io.stdin.read(limit) : readFile(file, limit)
    if (bytes === null) throw new UsageError(`there is no file ${name}; check the path`)
    if (bytes.length > limit) throw tooLarge(limit)
    return textOf(bytes)
  } catch (error) {
    throw error instanceof UnreadableFile ? new UsageError(`${name} ${error.message}`) : error
  }
}

/** How a file is called in a sentence. */
export const nameOf = (file: string): string => (file === '-' ? 'standard input' : quotedPath(file))
