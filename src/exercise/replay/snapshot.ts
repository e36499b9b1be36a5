import { types } from 'node:util'

export type InspectedVariables = Readonly<Record<string, unknown>>

/** The key under which the snapshot of a class instance stores the name of its class. */
export const CLASS_NAME_KEY = '[class]'

const MAX_DEPTH = 12
const MAX_ENTRIES = 1000
const MAX_STRING_LENGTH = 300
const MAX_VARIABLES = 30
/** How many values, nested ones included, are copied from one variable. */
const MAX_VALUES = { normal: 5000, reduced: 50 }
/** Once the snapshots of one `Snapshotter` reach this size, further ones get only `MAX_VALUES.reduced` values. */
const SOFT_LIMIT_TOTAL_BYTES = 10e6

type Pair = readonly [unknown, unknown]

/**
 * A placeholder stands in for what a snapshot cannot hold, such as a function or a cycle. It is a boxed string, which
 * distinguishes it from the solution's own strings.
 */
const isPlaceholder = (value: unknown): boolean => types.isStringObject(value)

export const isContainerValue = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !isPlaceholder(value)

/** For an array or a Set, the keys are indexes. */
export const entriesOfContainer = (value: object): readonly Pair[] => {
  if (value instanceof Map) return [...value]
  return value instanceof Set || Array.isArray(value) ? [...[...value].entries()] : Object.entries(value)
}

type ContainerKind = 'array' | 'set' | 'map' | 'object'

export const containerKindOf = (value: object): ContainerKind => {
  if (Array.isArray(value)) return 'array'
  if (types.isSet(value)) return 'set'
  return types.isMap(value) ? 'map' : 'object'
}

const BUILDERS: Readonly<Record<ContainerKind, (pairs: readonly Pair[]) => object>> = {
  array: pairs => pairs.map(([, item]) => item),
  set: pairs => new Set(pairs.map(([, item]) => item)),
  map: pairs => new Map(pairs),
  object: pairs => Object.fromEntries(pairs),
}

/** Reuses an equal placeholder, because snapshots are compared by reference and a new one would look like a change. */
const toPlaceholder = (text: string, previous: unknown): unknown =>
  isPlaceholder(previous) && `${previous}` === text ? previous : Object(text)

/** The properties of a Date, an Error and the like would say little. Null for an ordinary object. */
const textOfBuiltIn = (value: object): string | null => {
  if (types.isDate(value)) return value.toJSON() ?? 'Invalid Date'
  if (Error.isError(value) || types.isRegExp(value)) return `${value}`.slice(0, MAX_STRING_LENGTH)
  if (types.isTypedArray(value)) return `${value[Symbol.toStringTag]}(${value.length})`
  const tag = Reflect.get(value, Symbol.toStringTag)
  return typeof tag === 'string' ? tag.slice(0, MAX_STRING_LENGTH) : null
}

/** The key-value pairs and their number. A class instance gets an extra pair with the name of its class. */
const liveEntriesOf = (value: object, kind: ContainerKind): readonly [Iterable<Pair>, number] => {
  if (kind === 'array') return [(value as unknown[]).entries(), (value as unknown[]).length]
  if (kind !== 'object') return [(value as Map<unknown, unknown>).entries(), (value as Map<unknown, unknown>).size]
  const pairs: Pair[] = Object.entries(value)
  const name = Object.getPrototypeOf(value)?.constructor?.name
  if (name && name !== 'Object') pairs.unshift([CLASS_NAME_KEY, name])
  return [pairs, pairs.length]
}

/**
 * Copies a solution's variables and disk values into plain data of bounded size: primitives, arrays, objects, Maps and
 * Sets. A nested value that is unchanged, and still at the same position in its container, is shared with the previous
 * snapshot. Comparing references is therefore enough to detect changes.
 */
export class Snapshotter {
  hasTruncated = false
  /** Roughly how many values have been visited so far. Callers use it to limit the time spent on snapshots. */
  visitedValueCount = 0
  /** An estimate for all snapshots so far. */
  #bytesCopied = 0
  #valuesLeft = 0

  /** Reuses the unchanged parts of the snapshot `before`. */
  take(value: unknown, before: unknown): unknown {
    this.#valuesLeft = this.#bytesCopied < SOFT_LIMIT_TOTAL_BYTES ? MAX_VALUES.normal : MAX_VALUES.reduced
    return this.#copy(value, before, [])
  }

  /** Each variable has its own size limit. Returns `before` itself if nothing has changed. */
  variablesOf(inspected: unknown, before: InspectedVariables): InspectedVariables {
    const hasNames =
      isContainerValue(inspected) && containerKindOf(inspected) === 'object' && textOfBuiltIn(inspected) === null
    const live = Object.entries(hasNames ? inspected : { state: inspected })
    this.visitedValueCount += live.length
    this.hasTruncated ||= live.length > MAX_VARIABLES
    const pairs = live.slice(0, MAX_VARIABLES).map(([name, value]) => [name, this.take(value, before[name])] as const)
    const isSame =
      pairs.length === Object.keys(before).length &&
      pairs.every(([name, value]) => Object.hasOwn(before, name) && Object.is(value, before[name]))
    return isSame ? before : Object.fromEntries(pairs)
  }

  #copy(value: unknown, before: unknown, parents: object[]): unknown {
    this.#valuesLeft--
    this.visitedValueCount++
    if (typeof value === 'function' || typeof value === 'symbol') return toPlaceholder(typeof value, before)
    if (typeof value === 'string' && value.length > MAX_STRING_LENGTH)
      return `${value.slice(0, MAX_STRING_LENGTH)}... (${value.length} characters)`
    if (typeof value !== 'object' || value === null) return value
    if (parents.includes(value)) return toPlaceholder('circular', before)
    if (parents.length >= MAX_DEPTH) return toPlaceholder('too deep', before)
    if (types.isMapIterator(value) || types.isSetIterator(value))
      return this.#copy([...(value as Iterable<unknown>)], before, parents)
    const kind = containerKindOf(value)
    const text = kind === 'object' ? textOfBuiltIn(value) : null
    if (text !== null) return toPlaceholder(text, before)
    parents.push(value)
    const copy = this.#copyContainer(value, kind, before, parents)
    parents.pop()
    return copy
  }

  #copyContainer(value: object, kind: ContainerKind, before: unknown, parents: object[]): unknown {
    const old = isContainerValue(before) && containerKindOf(before) === kind ? entriesOfContainer(before) : null
    const [entries, count] = liveEntriesOf(value, kind)
    const pairs: Pair[] = []
    for (const [key, item] of entries) {
      if (pairs.length >= MAX_ENTRIES || this.#valuesLeft <= 0) break
      const [oldKey, oldItem] = old?.[pairs.length] ?? []
      const copiedKey = kind === 'map' ? this.#copy(key, oldKey, parents) : kind === 'object' ? key : pairs.length
      pairs.push([copiedKey, this.#copy(item, oldItem, parents)])
    }
    if (pairs.length < count) {
      this.hasTruncated = true
      this.visitedValueCount += count
      const key = kind === 'array' || kind === 'set' ? pairs.length : '...'
      pairs.push([key, toPlaceholder(`${count - pairs.length} more`, old?.[pairs.length]?.[1])])
    }
    const isSame = ([key, item]: Pair, index: number): boolean =>
      Object.is(key, old?.[index]?.[0]) && Object.is(item, old?.[index]?.[1])
    if (old?.length === pairs.length && pairs.every(isSame)) return before
    for (const part of pairs.flat()) this.#bytesCopied += typeof part === 'string' ? part.length + 4 : 4
    return BUILDERS[kind](pairs)
  }
}
