import type { RegisteredProtocol } from './registration.ts'
import { APIS } from './registrations/apis.ts'
import { CONSENSUS } from './registrations/consensus.ts'
import { COORDINATION } from './registrations/coordination.ts'
import { NAMING } from './registrations/naming.ts'
import { OPERATIONS } from './registrations/operations.ts'
import { REPLICATION } from './registrations/replication.ts'
import { SECURITY } from './registrations/security.ts'
import { SERVICES } from './registrations/services.ts'
import { WEB } from './registrations/web.ts'

/** Throws if two protocols share a name. */
export const indexByProtocolName = (
  entries: readonly RegisteredProtocol[],
): ReadonlyMap<string, RegisteredProtocol> => {
  const byName = new Map<string, RegisteredProtocol>()
  for (const registered of entries) {
    const { name } = registered.protocol
    if (byName.has(name))
      throw new Error(`src/engine/protocols/registrations/ has two protocols named "${name}"; rename one`)
    byName.set(name, registered)
  }
  return byName
}

/** Every protocol, by the name that a lab gives after `protocol:`. */
export const protocolsByName: ReadonlyMap<string, RegisteredProtocol> = indexByProtocolName([
  ...SERVICES,
  ...OPERATIONS,
  ...COORDINATION,
  ...WEB,
  ...REPLICATION,
  ...SECURITY,
  ...APIS,
  ...NAMING,
  ...CONSENSUS,
])
