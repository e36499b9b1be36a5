/** The last value that a service (`service.ts`) has read for each key, which serves as its cache and its fallback. */

import type { Json } from '../../kernel/json.ts'
import { lookup } from '../../kernel/lookup.ts'
import { isRead } from '../../kernel/operation.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import type { Call, CallReply } from '../shared/call.ts'
import type { ServiceMemory } from './service-state.ts'

/** Records the output of a successful call, if it is a read. */
export const rememberRead = (memory: ServiceMemory, call: Call, output: Json, now: number): void => {
  if (!isRead(call)) return
  memory.lastSeen[call.key] = output
  if (memory.config.cacheMs > 0) memory.freshUntilUs[call.key] = now + memory.config.cacheMs * 1000
}

/** With `cacheMs`, the last value seen, as the result of a read. Null if it has expired, and for a write. */
export const cachedResult = (
  { config, lastSeen, freshUntilUs }: ServiceMemory,
  call: Call,
  now: number,
): CallReply['result'] | null => {
  const isFresh = config.cacheMs > 0 && isRead(call) && now < (lookup(freshUntilUs, call.key) ?? -Infinity)
  return isFresh ? { outcome: 'ok', output: lastSeen[call.key] ?? null } : null
}

/**
 * With `fallback`, the last value seen, as the result of a read that has failed or timed out. Null if there is none,
 * and for a write.
 */
export const fallbackResult = (
  { config, lastSeen }: ServiceMemory,
  { op, kind, key }: Call,
  out: Pick<Outbox<never, never>, 'note'>,
): CallReply['result'] | null => {
  if (!config.fallback || !isRead({ kind }) || !Object.hasOwn(lastSeen, key)) return null
  out.note('answered from memory', { op })
  return { outcome: 'ok', output: lastSeen[key] ?? null }
}
