import type { DefinitionPath } from './lab-error.ts'

export const stringsIn = (
  root: unknown,
  accepts: (text: string) => boolean = () => true,
): readonly (readonly [DefinitionPath, string])[] => {
  const found: (readonly [DefinitionPath, string])[] = []
  const path: (string | number)[] = []
  const search = (value: unknown): void => {
    if (typeof value === 'string' && accepts(value)) found.push([[...path], value])
    if (typeof value !== 'object' || value === null) return
    for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) {
      path.push(key)
      search((value as Record<string, unknown>)[key])
      path.pop()
    }
  }
  search(root)
  return found
}
