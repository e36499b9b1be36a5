// The functions in this file are copied as source text into the realm, the `node:vm` context of an exercise's code.
// They change that realm's globals, not the process's, and cannot use imports or module constants.

import type { RealmHost } from './realm-host.ts'

// This file has polyfills for what Node 20 lacks. They are installed on newer versions too, so that a verdict cannot
// depend on the version of Node.

export const installStaticMethodPolyfills = ({ define, isError }: RealmHost): void => {
  type Callback = (value: unknown, index: number) => unknown
  const groupBy = (items: Iterable<unknown>, keyOf: Callback): Map<unknown, unknown[]> => {
    const groups = new Map<unknown, unknown[]>()
    let index = 0
    for (const item of items) {
      const key = keyOf(item, index++)
      if (groups.has(key)) groups.get(key)?.push(item)
      else groups.set(key, [item])
    }
    return groups
  }
  const propertyKey = (key: unknown): PropertyKey => (typeof key === 'symbol' ? key : String(key))
  define(Map, { groupBy })
  define(Object, {
    groupBy: (items: Iterable<unknown>, keyOf: Callback) =>
      Object.setPrototypeOf(Object.fromEntries(groupBy(items, (item, i) => propertyKey(keyOf(item, i)))), null),
  })
  define(Array, {
    fromAsync: async (items: AsyncIterable<unknown>, map: Callback = value => value) => {
      const isIterable = Symbol.asyncIterator in Object(items) || Symbol.iterator in Object(items)
      const all: unknown[] = []
      for await (const item of isIterable ? items : Array.from(items as never)) all.push(await map(item, all.length))
      return all
    },
  })
  define(Error, { isError })
  define(Promise, {
    try: async (action: (...values: unknown[]) => unknown, ...values: unknown[]) => action(...values),
    withResolvers: () => {
      const parts = {}
      const promise = new Promise((resolve, reject) => Object.assign(parts, { resolve, reject }))
      return { promise, ...parts }
    },
  })
}

export const installSetMethods = ({ define }: RealmHost): void => {
  type AnySet = Set<unknown>
  const requireSetLike = (other: AnySet): AnySet => {
    if (typeof other?.size === 'number' && typeof other.has === 'function') return other
    throw new TypeError('the argument must be a Set or a Map; wrap an array in new Set(...)')
  }
  const onlyIn = (set: AnySet, other: AnySet): unknown[] => [...set.keys()].filter(item => !other.has(item))
  // The specification iterates over the smaller set, which determines the order of the result.
  const inBoth = (set: AnySet, other: AnySet): unknown[] =>
    set.size > other.size ? inBoth(other, set) : [...set.keys()].filter(item => other.has(item))
  const operations: Record<string, (set: AnySet, other: AnySet) => unknown> = {
    union: (set, other) => new Set([...set, ...other.keys()]),
    intersection: (set, other) => new Set(inBoth(set, other)),
    difference: (set, other) => new Set(onlyIn(set, other)),
    symmetricDifference: (set, other) => new Set([...onlyIn(set, other), ...onlyIn(other, set)]),
    isSubsetOf: (set, other) => onlyIn(set, other).length === 0,
    isSupersetOf: (set, other) => onlyIn(other, set).length === 0,
    isDisjointFrom: (set, other) => inBoth(set, other).length === 0,
  }
  for (const [name, operation] of Object.entries(operations))
    define(Set.prototype, {
      [name](this: AnySet, other: AnySet) {
        return operation(this, requireSetLike(other))
      },
    })
}

type Items = Iterable<unknown>
type Visitor = (value: unknown, index: number) => unknown

export const installLazyIteratorHelpers = ({ define }: RealmHost): void =>
  define(Object.getPrototypeOf(Object.getPrototypeOf([].values())), {
    *map(this: Items, change: Visitor) {
      let index = 0
      for (const item of this) yield change(item, index++)
    },
    *flatMap(this: Items, expand: Visitor) {
      let index = 0
      for (const item of this) yield* expand(item, index++) as Items
    },
    *filter(this: Items, isKept: Visitor) {
      let index = 0
      for (const item of this) if (isKept(item, index++)) yield item
    },
    *take(this: Items, count: number) {
      let left = Math.trunc(count)
      if (left <= 0) return
      for (const item of this) {
        yield item
        if (--left <= 0) return
      }
    },
    *drop(this: Items, count: number) {
      let index = 0
      for (const item of this) if (++index > count) yield item
    },
  })

export const installConsumingIteratorHelpers = ({ define }: RealmHost): void => {
  const prototype = Object.getPrototypeOf(Object.getPrototypeOf([].values()))
  const findFirst = (items: Items, predicate: Visitor): [unknown] | null => {
    let index = 0
    for (const item of items) if (predicate(item, index++)) return [item]
    return null
  }
  define(prototype, {
    find(this: Items, predicate: Visitor) {
      return findFirst(this, predicate)?.[0]
    },
    some(this: Items, predicate: Visitor) {
      return findFirst(this, predicate) !== null
    },
    every(this: Items, predicate: Visitor) {
      return findFirst(this, (item, index) => !predicate(item, index)) === null
    },
    forEach(this: Items, visit: Visitor) {
      findFirst(this, (item, index) => void visit(item, index))
    },
    reduce(this: Items, ...values: [never]) {
      return [...this].reduce(...values)
    },
    toArray(this: Items) {
      return [...this]
    },
  })
}

export const installIteratorGlobal = ({ define }: RealmHost): void => {
  // An array's iterator inherits from the prototype of array iterators, and that from the prototype of all iterators.
  const prototype = Object.getPrototypeOf(Object.getPrototypeOf([].values()))
  function* from(source: Items | Iterator<unknown>) {
    yield* Symbol.iterator in Object(source) ? (source as Items) : ({ [Symbol.iterator]: () => source } as Items)
  }
  // This is a function rather than a class, because the `prototype` of a class cannot be replaced.
  function emptyConstructor() {}
  define(globalThis, { Iterator: Object.assign(emptyConstructor, { prototype, from }) })
}

/**
 * Removes the features that only newer versions of Node have and that have no polyfill here, so that a solution behaves
 * alike on every version. WebAssembly is removed too, because compiling it takes wall-clock time, which would make runs
 * nondeterministic.
 */
export const removeUnsupportedBuiltIns = (): void => {
  const remove = (target: object, names: string): void => {
    for (const name of names.split(' ')) Reflect.deleteProperty(target, name)
  }
  remove(globalThis, 'AsyncDisposableStack DisposableStack Float16Array SuppressedError Temporal WebAssembly')
  remove(ArrayBuffer.prototype, 'detached transfer transferToFixedLength')
  remove(Atomics, 'pause')
  remove(DataView.prototype, 'getFloat16 setFloat16')
  remove(Date.prototype, 'toTemporalInstant')
  remove(Intl, 'DurationFormat')
  remove(Intl.Locale.prototype, 'firstDayOfWeek getCalendars getCollations getHourCycles getNumberingSystems')
  remove(Intl.Locale.prototype, 'getTextInfo getTimeZones getWeekInfo')
  remove(JSON, 'isRawJSON rawJSON')
  for (const { prototype } of [Map, WeakMap]) remove(prototype, 'getOrInsert getOrInsertComputed')
  remove(Math, 'f16round sumPrecise')
  remove(RegExp, 'escape')
  remove(Uint8Array, 'fromBase64 fromHex')
  remove(Uint8Array.prototype, 'setFromBase64 setFromHex toBase64 toHex')
}

/**
 * A solution must see the same built-ins on every version of Node. Newer versions have `Symbol.dispose` and
 * `Symbol.asyncDispose`, which cannot be deleted, so older versions get them too.
 */
export const installDisposeSymbols = (): void => {
  for (const name of ['dispose', 'asyncDispose'])
    if (!(name in Symbol)) Object.defineProperty(Symbol, name, { value: Symbol(`Symbol.${name}`) })
}
