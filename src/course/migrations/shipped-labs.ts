import { fileNamesIn } from '../../files/list-files.ts'
import type { LabEvaluator } from '../loading/lab-evaluator.ts'
import { readContentFile } from '../loading/read-content-file.ts'
import { parseYamlFile } from '../loading/yaml-file.ts'
import type { LoadedLabDefinition } from './notices.ts'

/** A lab of the first release, already migrated to the current format, and the hash by which old run codes name it. */
export interface FirstReleaseLab {
  readonly hash: string
  readonly lab: LoadedLabDefinition
}

/**
 * Reads the labs of netsplit's first release, which still ship so that their run codes keep working. Each file is in
 * the current format, with an extra field `hash` by which those run codes identify the lab. Throws LabError if a lab
 * cannot be run.
 */
export const readFirstReleaseLabs = (folder: string, labEvaluator: LabEvaluator): readonly FirstReleaseLab[] =>
  fileNamesIn(folder, ['.yaml']).map(name => {
    const { file, text } = readContentFile(folder, name)
    const { hash, ...lab } = parseYamlFile(file, text).value as Pick<FirstReleaseLab, 'hash'> & FirstReleaseLab['lab']
    labEvaluator.validate(lab)
    return { hash, lab }
  })
