import { ScriptError } from '../language/scanner.ts'

/** The location of a value in a lab definition: field names and list indexes from the root, such as `['keys', 'p']`. */
export type DefinitionPath = readonly (string | number)[]

/**
 * An error in a lab definition. `message` is one sentence that also says how to fix the error. The course loader turns
 * `path` into a line and column.
 */
export class LabError extends Error {
  readonly path: DefinitionPath
  constructor(path: DefinitionPath, message: string) {
    super(message)
    this.name = 'LabError'
    this.path = path
  }
}

/** Runs `parse`, and turns a ScriptError into a LabError. `path` is where the parsed text stands in the lab file. */
export const withLabErrorPath = <T>(path: DefinitionPath, parse: () => T): T => {
  try {
    return parse()
  } catch (error) {
    if (error instanceof ScriptError) throw new LabError(path, error.message)
    throw error
  }
}
