import type { ReplicaValue } from '../../kernel/view.ts'
import type { KvMachineState, ValueWithOrigin } from './kv-machine.ts'

/**
 * Converts a node's stored values into what the screen shows for each key: the value, the operation that wrote it, and
 * a version, which `formatVersion` labels in the protocol's own terms.
 */
export const displayedValuesOf = (
  values: KvMachineState['values'],
  formatVersion: (stored: ValueWithOrigin) => string,
): { readonly [key: string]: ReplicaValue } => {
  const displayed: { [key: string]: ReplicaValue } = {}
  for (const [key, stored] of Object.entries(values))
    displayed[key] = { value: stored.value, op: stored.op, version: formatVersion(stored) }
  return displayed
}
