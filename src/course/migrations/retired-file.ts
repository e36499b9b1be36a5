import { fieldsOf } from '#/engine/kernel/fields-of.ts'
import type { TextFile } from '#/files/read-content-file.ts'
import { parseYamlFile, type YamlFile } from '#/files/yaml-file.ts'
import { mapValues } from './map-values.ts'

const LIST_OF_TASKS = /^[\s{]*["']?(goals|predictions)["']?\s*:/m

/** Up to 1.9.0, a retired task could name its place in the lab's list. */
const withoutPosition = (task: unknown): unknown => {
  const { position, ...rest } = fieldsOf(task)
  return position === undefined ? task : rest
}

/** Undefined if it lists no tasks: before 1.7.0, a lesson could keep anything in a `retired.yaml`. */
export const parseRetiredFile = ({ file, text }: TextFile): YamlFile | undefined => {
  if (!LIST_OF_TASKS.test(text)) return undefined
  const yaml = parseYamlFile(file, text)
  const value = mapValues(fieldsOf(yaml.value), list => (Array.isArray(list) ? list.map(withoutPosition) : list))
  return { ...yaml, value }
}
