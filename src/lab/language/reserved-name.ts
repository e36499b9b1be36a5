/** Assigning to this member replaces an object's prototype, so no table can have an entry of that name. */
const PROTO = '__proto__'

/** Why a name is refused, with the remedy. */
export const reservedName = (name: string = PROTO): string =>
  `"${name}" is a reserved name in JavaScript; choose another one.`

/** The path to the first `__proto__` in a JSON value, as a string or as the name of a member; null when there is none. */
export const pathToProto = (value: unknown): readonly string[] | null => {
  if (typeof value !== 'object' || value === null) return value === PROTO ? [] : null
  for (const [name, member] of Object.entries(value)) {
    const rest = name === PROTO ? [] : pathToProto(member)
    if (rest !== null) return [name, ...rest]
  }
  return null
}
