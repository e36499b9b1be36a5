const MAX_ENTRIES = 64

export type KeyedCache<Value> = (key: string, create: () => Value) => Value

/** A full cache evicts the value that was added first, even if it was used recently. */
export const createKeyedCache = <Value>(): KeyedCache<Value> => {
  const entries = new Map<string, Value>()
  return (key, create) => {
    const value = entries.has(key) ? (entries.get(key) as Value) : create()
    entries.set(key, value)
    if (entries.size > MAX_ENTRIES) entries.delete(entries.keys().next().value!)
    return value
  }
}
