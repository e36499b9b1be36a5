import { readFile, textOf, tooLarge, UnreadableFile } from '../files/read-file.ts'
import type { Io } from './io.ts'
import { quotedPath, UsageError } from './usage-error.ts'

/** The text of a file named on the command line, `-` for standard input. Throws UsageError for what is no text or too large. */
export const readTextInput = async (file: string, limit: number, io: Pick<Io, 'stdin'>): Promise<string> => {
  const name = nameOf(file)
  try {
    const bytes = file === '-' ? await io.stdin.read(limit) : readFile(file, limit)
    if (bytes === null) throw new UsageError(`there is no file ${name}; check the path`)
    if (bytes.length > limit) throw tooLarge(limit)
    if (bytes.length === 0) throw new UsageError(`${name} is empty`)
    return textOf(bytes)
  } catch (error) {
    throw error instanceof UnreadableFile ? new UsageError(`${name} ${error.message}`) : error
  }
}

/** How a file is called in a sentence. */
export const nameOf = (file: string): string => (file === '-' ? 'standard input' : quotedPath(file))
