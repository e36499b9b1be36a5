/** A service has a circuit breaker (`retry-policy.ts`) for each of its extras, so that answers from one do not hide the silence of another. */
import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import type { Fact } from '../../kernel/view.ts'
import { countFailure, freshRetryState, mayCall, type RetryPolicy, type RetryState } from '../shared/retry-policy.ts'

export type ExtraCircuits = { [extra: string]: RetryState }
type Service = {
  readonly config: RetryPolicy & { readonly extras: readonly NodeId[] }
  readonly circuits: ExtraCircuits
}

export const mayAskExtra = ({ config, circuits }: Service, extra: NodeId, now: number): boolean => {
  const retry = lookup(circuits, extra)
  return retry === undefined || mayCall({ config, retry }, now)
}

/** An abandoned call proves nothing. But it may have been the probe, and then the breaker must open again, or it would wait for ever. */
export const recordExtra = (
  { config, circuits }: Service,
  extra: NodeId,
  outcome: 'answered' | 'late' | 'abandoned',
  now: number,
  out: Pick<Outbox<never, never>, 'note'>,
): void => {
  if (config.breakerFailures === 0) return
  const retry = lookup(circuits, extra) ?? freshRetryState(config)
  circuits[extra] = retry
  const before = retry.circuit.is
  // Calls that were sent before the circuit opened tell nothing new.
  if (before === 'open') return
  if (outcome === 'answered') retry.circuit = { is: 'closed', failures: 0 }
  else if (outcome === 'late' || before === 'half-open') countFailure({ config, retry }, now)
  if (retry.circuit.is !== before) out.note(`circuit ${retry.circuit.is}`, { extra })
}

export const circuitFacts = ({ config, circuits }: Service): readonly Fact[] =>
  config.breakerFailures === 0
    ? []
    : config.extras.map(extra => ({
        label: `circuit ${extra}`,
        value: lookup(circuits, extra)?.circuit.is ?? 'closed',
      }))

export const circuitTells = {
  'circuit open': '{node} stops asking {extra}',
  'circuit closed': '{node} asks {extra} as usual again',
}
