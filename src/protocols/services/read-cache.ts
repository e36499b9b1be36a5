/**
 * This file keeps the last value that a service has read for each key. The value is served again as a cache hit
 * (`cacheMs`), or when the backend fails (`fallback`).
 */

import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import { isRead } from '../../kernel/operation.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import type { Call, CallReply } from '../shared/call.ts'
import type { ServiceMemory } from './service-state.ts'

/** Records the output of a successful call, if it is a read. */
export const rememberRead = (memory: ServiceMemory, call: Call, output: Json, now: number): void => {
  if (!isRead(call)) return
  memory.lastReadValues[call.key] = output
  if (memory.config.cacheMs > 0) memory.freshUntilUs[call.key] = now + memory.config.cacheMs * 1000
}

/** With `cacheMs`, the last value seen, as the result of a read. Null if it has expired, and for a write. */
export const cachedResult = (
  { config, lastReadValues, freshUntilUs }: ServiceMemory,
  call: Call,
  now: number,
): CallReply['result'] | null => {
  const isFresh = config.cacheMs > 0 && isRead(call) && now < (lookup(freshUntilUs, call.key) ?? -Infinity)
  return isFresh ? { outcome: 'ok', output: lastReadValues[call.key] ?? null } : null
}

/**
 * With `fallback`, the last value seen, as the result of a read that has failed or timed out. Null if there is none,
 * and for a write.
 */
export const fallbackResult = (
  { config, lastReadValues }: ServiceMemory,
  { op, kind, key }: Call,
  out: Pick<Outbox<never, never>, 'note'>,
): CallReply['result'] | null => {
  if (!config.fallback || !isRead({ kind }) || !Object.hasOwn(lastReadValues, key)) return null
  out.note('answered from memory', { op })
  return { outcome: 'ok', output: lastReadValues[key] ?? null }
}
