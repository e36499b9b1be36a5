// Converts the files of an older course to today's format, in memory. Each function is called where its file is read.

import { dirname } from 'node:path'
import { fieldsOf } from '../../engine/kernel/fields-of.ts'
import type { LabDefinition } from '../../engine/lab/definition/lab-schema.ts'
import type { YamlFile } from '../../files/yaml-file.ts'
import type { Lesson } from '../lesson/lesson.ts'
import { courseFormatAround, formatOfCourseFile } from './course-format.ts'
import { labWithTodaysKeys, lessonWithTodaysKeys } from './former-keys.ts'

export const isOfFormat1 = ({ file }: { readonly file: string }): boolean => courseFormatAround(dirname(file)) === 1

const withoutFields = (yaml: YamlFile, names: readonly string[]): YamlFile => {
  const fields = Object.entries(fieldsOf(yaml.value))
  const kept = fields.filter(([name]) => !names.includes(name))
  return kept.length === fields.length ? yaml : { ...yaml, value: Object.fromEntries(kept) }
}

/** Throws ContentError for a later format. */
export const upgradeCourseFile = (yaml: YamlFile): YamlFile =>
  formatOfCourseFile(yaml) === 1 ? withoutFields(yaml, ['switchLetters', 'unseenRuns', 'faultKeys']) : yaml

export const upgradeFrontMatter = (yaml: YamlFile): YamlFile =>
  isOfFormat1(yaml) ? withoutFields(yaml, ['formerly']) : yaml

/** A lab, a file that labs build on, or a case, before it is merged with its bases. */
export const upgradeLabFile = (yaml: YamlFile): YamlFile => (isOfFormat1(yaml) ? withoutFields(yaml, ['model']) : yaml)

/** Only `readEditions` needs `formerly`. */
export const upgradeRouteFile = (yaml: YamlFile): YamlFile =>
  withoutFields(yaml, isOfFormat1(yaml) ? ['map', 'formerly'] : ['formerly'])

export const upgradeLesson = (lesson: Lesson, file: { readonly file: string }): Lesson =>
  isOfFormat1(file) ? lessonWithTodaysKeys(lesson) : lesson

/** A lab that belongs to no lesson. */
export const upgradeSandboxLab = (lab: LabDefinition, file: { readonly file: string }): LabDefinition =>
  isOfFormat1(file) ? labWithTodaysKeys(lab) : lab
