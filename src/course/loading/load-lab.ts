import { type LabIdentity, parseLab } from '../lesson/parse-lab.ts'
import { isLegacyLab } from '../migrations/detect-format.ts'
import { type LabSource, migrateLab } from '../migrations/lab/migrate-lab.ts'
import type { LoadedLab } from '../migrations/notices.ts'
import type { LabRunner } from './lab-runner.ts'
import type { TextFile } from './read-content-file.ts'
import { parseYamlFile } from './yaml-file.ts'

/** Reads the YAML of a lab and migrates it if necessary, without validating the result. */
export const readLab = ({ file, text }: TextFile): LabSource => {
  const yaml = parseYamlFile(file, text)
  return isLegacyLab(yaml) ? migrateLab(yaml) : { yaml }
}

/**
 * Turns the YAML from `readLab` into a checked lab definition, with the report of its migration if there was one.
 * `identity` supplies the id and default title, and `labRunner` checks that the lab can be run. Throws ContentError.
 */
export const labFromSource = (
  { yaml, migration }: LabSource,
  identity: LabIdentity,
  labRunner: LabRunner,
): LoadedLab => ({
  ...parseLab(yaml, identity, labRunner),
  ...(migration && { migration }),
})

/** Loads a lab file in the current or the legacy format. Throws ContentError. */
export const loadLab = (text: TextFile, identity: LabIdentity, labRunner: LabRunner): LoadedLab =>
  labFromSource(readLab(text), identity, labRunner)
