/** Evicts the oldest key if the copy would have more than `maxSize` entries. */
export const withEntry = <Key, Value>(
  map: ReadonlyMap<Key, Value>,
  key: Key,
  value: Value,
  maxSize: number,
): ReadonlyMap<Key, Value> => {
  const next = new Map(map).set(key, value)
  if (next.size > maxSize) next.delete(next.keys().next().value as Key)
  return next
}

/** Returns the same map if it lacks the key. */
export const withoutKey = <Key, Value>(map: ReadonlyMap<Key, Value>, key: Key): ReadonlyMap<Key, Value> => {
  if (!map.has(key)) return map
  const rest = new Map(map)
  rest.delete(key)
  return rest
}
