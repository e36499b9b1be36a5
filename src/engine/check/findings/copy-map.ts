/** Detectors copy small maps after most events, and this loop takes two thirds of the time of `new Map(map)`. */
const copyOf = <Key, Value>(map: ReadonlyMap<Key, Value>): Map<Key, Value> => {
  const copy = new Map<Key, Value>()
  for (const [key, value] of map) copy.set(key, value)
  return copy
}

/** Evicts the oldest key if the copy would have more than `maxSize` entries. */
export const withEntry = <Key, Value>(
  map: ReadonlyMap<Key, Value>,
  key: Key,
  value: Value,
  maxSize = Infinity,
): ReadonlyMap<Key, Value> => {
  const next = copyOf(map).set(key, value)
  if (next.size > maxSize) next.delete(next.keys().next().value as Key)
  return next
}

/** Returns the same map if it lacks the key. */
export const withoutKey = <Key, Value>(map: ReadonlyMap<Key, Value>, key: Key): ReadonlyMap<Key, Value> => {
  if (!map.has(key)) return map
  const rest = copyOf(map)
  rest.delete(key)
  return rest
}
