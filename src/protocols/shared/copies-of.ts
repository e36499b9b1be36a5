import type { Copy } from '../../kernel/view.ts'
import type { MachineState, StoredValue } from './kv-machine.ts'

/** The values of a key-value machine as a node shows them. `version` names a version in the protocol's own terms. */
export const copiesOf = (
  values: MachineState['values'],
  version: (stored: StoredValue) => string,
): { readonly [key: string]: Copy } => {
  const copies: { [key: string]: Copy } = {}
  for (const [key, stored] of Object.entries(values))
    copies[key] = { value: stored.value, op: stored.op, version: version(stored) }
  return copies
}
