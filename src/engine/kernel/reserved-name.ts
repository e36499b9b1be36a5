/** Assigning to this property replaces an object's prototype, so no plain object can have an entry of that name. */
const PROTOTYPE_KEY = '__proto__'

export const reservedNameMessage = (name: string = PROTOTYPE_KEY): string =>
  `"${name}" is a reserved name in JavaScript; choose another one.`

/** The path to the first key or string `__proto__`, or null. Strings count because they may later be used as keys. */
export const findPathToPrototypeKey = (value: unknown): readonly string[] | null => {
  if (typeof value !== 'object' || value === null) return value === PROTOTYPE_KEY ? [] : null
  for (const name of Object.keys(value)) {
    const rest = name === PROTOTYPE_KEY ? [] : findPathToPrototypeKey((value as Record<string, unknown>)[name])
    if (rest !== null) return [name, ...rest]
  }
  return null
}
