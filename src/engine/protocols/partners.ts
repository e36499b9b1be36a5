import type { RegisteredProtocol } from './registration.ts'
import { protocolsByName } from './registry.ts'

const namesOf = (matches: (registered: RegisteredProtocol) => boolean): readonly string[] =>
  [...protocolsByName].flatMap(([name, registered]) => (matches(registered) ? name : []))

/** The protocols that answer a `Call`. */
export const STORES: readonly string[] = namesOf(({ answers }) => answers !== 'no calls')

/** The stores that answer a balancer's health checks. */
export const CHECKED_STORES: readonly string[] = namesOf(({ answers }) => answers === 'calls and health checks')

/** Each option that names nodes to send to, with the protocols that understand what is sent. */
export const partnersByOption = (protocol: string): ReadonlyMap<string, readonly string[]> =>
  new Map(
    Object.entries(protocolsByName.get(protocol)?.partners ?? {}).flatMap(([option, partners]) =>
      partners === 'not sent to' ? [] : [[option, partners === 'stores' ? STORES : partners] as const],
    ),
  )

export const partnersOf = (protocol: string): readonly string[] => [
  ...new Set([...partnersByOption(protocol).values()].flat()),
]

export const callersOf = (protocol: string): readonly string[] =>
  namesOf(caller => partnersOf(caller.protocol.name).includes(protocol))
