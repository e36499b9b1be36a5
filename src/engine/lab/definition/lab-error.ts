import { ScriptError } from '../language/scanner.ts'

/** Field names and list indexes from the root of a lab definition, such as `['keys', 'p']`. */
export type DefinitionPath = readonly (string | number)[]

/** `message` is one sentence that also says how to fix the error. */
export class LabError extends Error {
  readonly path: DefinitionPath
  constructor(path: DefinitionPath, message: string) {
    super(message)
    this.name = 'LabError'
    this.path = path
  }
}

export const withLabErrorPath = <T>(path: DefinitionPath, parse: () => T): T => {
  try {
    return parse()
  } catch (error) {
    if (error instanceof ScriptError) throw new LabError(path, error.message)
    throw error
  }
}
