/** How a client (`locator.ts`) learns a service's addresses: from its config, by lookup or by subscription. */

import { msToUs } from '../../kernel/time.ts'
import { afterMs } from '../shared/timer.ts'
import type { LocatorMemory, LocatorOutbox } from './locator-state.ts'
import type { Address, NamingMessageOf } from './messages.ts'

const SUBSCRIPTION_RENEWAL_MS = 10_000

/** The addresses that are valid now; undefined if they have to be fetched from the registry first. */
export const currentAddresses = ({ config, cache }: LocatorMemory, now: number): readonly Address[] | undefined => {
  if (config.discovery === 'fixed') return config.addresses
  return cache === null || (cache.untilUs !== null && cache.untilUs <= now) ? undefined : cache.addresses
}

/**
 * Queries the registry, unless a query is outstanding. A query is given up after half an attempt's timeout, so that the
 * next attempt can send another.
 */
export const lookUp = (memory: LocatorMemory, out: LocatorOutbox): void => {
  const { discovery, directory, name, timeoutMs } = memory.config
  if (memory.isQueryPending || discovery !== 'lookup') return
  memory.isQueryPending = true
  memory.lastQueryId += 1
  if (directory !== '') out.send(directory, { t: 'query', id: memory.lastQueryId, name })
  out.setTimer('lookup', afterMs(timeoutMs / 2))
}

export const subscribe = ({ config }: LocatorMemory, out: LocatorOutbox): void => {
  const { discovery, directory, name } = config
  if (discovery !== 'subscription' || directory === '') return
  out.send(directory, { t: 'watch', name })
  out.setTimer('renew', afterMs(SUBSCRIPTION_RENEWAL_MS))
}

/** Emits a note if the new list lacks an address that was cached. */
const noteRemovedAddress = (
  { config, cache }: LocatorMemory,
  addresses: readonly Address[],
  out: LocatorOutbox,
): void => {
  if (cache?.addresses.some(address => !addresses.includes(address)))
    out.note('hears', { name: config.name, addresses: [...addresses] })
}

/** Caches the reply to the pending query. Returns false for any other reply. */
export const receiveRecords = (
  memory: LocatorMemory,
  records: NamingMessageOf<'records'>,
  now: number,
  out: LocatorOutbox,
): boolean => {
  const { id, addresses, ttlMs } = records
  if (!memory.isQueryPending || id !== memory.lastQueryId) return false
  memory.isQueryPending = false
  out.cancelTimer('lookup')
  const untilUs = now + Math.max(1, msToUs(ttlMs))
  noteRemovedAddress(memory, addresses, out)
  memory.cache = { addresses, untilUs, ttlUs: untilUs - now, version: 0 }
  return true
}

/** Caches a subscribed list. Returns false if it is out of date, or if there is no subscription. */
export const receiveUpdate = (
  memory: LocatorMemory,
  update: NamingMessageOf<'update'>,
  out: LocatorOutbox,
): boolean => {
  const { addresses, version } = update
  if (memory.config.discovery !== 'subscription' || version < (memory.cache?.version ?? 0)) return false
  noteRemovedAddress(memory, addresses, out)
  memory.cache = { addresses, untilUs: null, version }
  return true
}
