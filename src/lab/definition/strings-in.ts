import type { DefinitionPath } from './lab-error.ts'

export const stringsIn = (
  value: unknown,
  path: DefinitionPath = [],
): readonly (readonly [DefinitionPath, string])[] => {
  if (typeof value === 'string') return [[path, value]]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, child]) =>
    stringsIn(child, [...path, Array.isArray(value) ? Number(key) : key]),
  )
}
