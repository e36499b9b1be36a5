import { fileNamesIn } from '../../files/list-files.ts'
import type { LabRunner } from '../loading/lab-runner.ts'
import { readContentFile } from '../loading/read-content-file.ts'
import { parseYamlFile } from '../loading/yaml-file.ts'
import type { LoadedLab } from './notices.ts'

/** A lab from an old netsplit that still ships, already migrated, and the hash by which old run codes refer to it. */
export interface ShippedLegacyLab {
  readonly hash: string
  readonly lab: LoadedLab
}

/**
 * Reads the legacy labs from their folder, `first-labs`. Each file holds an already migrated lab and its `hash`. Throws
 * LabError if one cannot be run.
 */
export const readShippedLegacyLabs = (folder: string, labRunner: LabRunner): readonly ShippedLegacyLab[] =>
  fileNamesIn(folder, ['.yaml']).map(name => {
    const { file, text } = readContentFile(folder, name)
    const { hash, ...lab } = parseYamlFile(file, text).value as Pick<ShippedLegacyLab, 'hash'> & ShippedLegacyLab['lab']
    labRunner.check(lab)
    return { hash, lab }
  })
