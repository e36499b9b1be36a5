import { type LabIdentity, parseLab } from '../lesson/parse-lab.ts'
import { isLegacyLab } from '../migrations/detect-format.ts'
import { type LabSource, migrateLab } from '../migrations/lab/migrate-lab.ts'
import type { LoadedLab } from '../migrations/notices.ts'
import type { LabRunner } from './lab-runner.ts'
import type { TextFile } from './read-content-file.ts'
import { parseYamlFile } from './yaml-file.ts'

export const readLab = ({ file, text }: TextFile): LabSource => {
  const yaml = parseYamlFile(file, text)
  return isLegacyLab(yaml) ? migrateLab(yaml) : { yaml }
}

/** `identity` supplies the lab's id and default title. Throws ContentError. */
export const labFromSource = (
  { yaml, migration }: LabSource,
  identity: LabIdentity,
  labValidator: LabRunner,
): LoadedLab => ({
  ...parseLab(yaml, identity, labValidator),
  ...(migration && { migration }),
})

/** Loads a lab file in the current or the legacy format. Throws ContentError. */
export const loadLab = (text: TextFile, identity: LabIdentity, labValidator: LabRunner): LoadedLab =>
  labFromSource(readLab(text), identity, labValidator)
