/**
 * A service's circuit breakers, one for each dependency that it calls during a read (the option `extras`). They are
 * separate so that one dependency's replies do not mask another's timeouts. Only the `circuit` of each `RetryState` is
 * used.
 */
import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import type { Fact } from '../../kernel/view.ts'
import {
  countBreakerFailure,
  createRetryState,
  type RetryPolicy,
  type RetryState,
  tryPassBreaker,
} from '../shared/retry-policy.ts'

export type BreakersByDependency = { [dependency: string]: RetryState }
type Service = {
  readonly config: RetryPolicy & { readonly extras: readonly NodeId[] }
  readonly dependencyBreakers: BreakersByDependency
}

/**
 * Asks a dependency's circuit breaker to let a call through, and returns whether it does. If so, the call must be sent,
 * because the breaker may have turned half-open and be waiting for this call as its probe.
 */
export const tryPassDependencyBreaker = (
  { config, dependencyBreakers }: Service,
  dependency: NodeId,
  now: number,
): boolean => {
  const retry = lookup(dependencyBreakers, dependency)
  return retry === undefined || tryPassBreaker({ config, retry }, now)
}

/**
 * Updates a dependency's circuit breaker with the outcome of a call. A call is `abandoned` if the client's request
 * ended before the dependency replied. That is no evidence of failure, but an abandoned probe must reopen the circuit,
 * which would otherwise stay half-open for ever.
 */
export const recordDependencyOutcome = (
  { config, dependencyBreakers }: Service,
  dependency: NodeId,
  outcome: 'replied' | 'timed-out' | 'abandoned',
  now: number,
  out: Pick<Outbox<never, never>, 'note'>,
): void => {
  if (config.breakerFailures === 0) return
  const retry = lookup(dependencyBreakers, dependency) ?? createRetryState(config)
  dependencyBreakers[dependency] = retry
  const previousState = retry.circuit.is
  // An open circuit lets no calls through, so this call was sent before it opened. Ignore the outcome.
  if (previousState === 'open') return
  if (outcome === 'replied') retry.circuit = { is: 'closed', failures: 0 }
  else if (outcome === 'timed-out' || previousState === 'half-open') countBreakerFailure({ config, retry }, now)
  if (retry.circuit.is !== previousState) out.note(`circuit ${retry.circuit.is}`, { extra: dependency })
}

/** The state of each dependency's circuit breaker, as lines for the node's card. Empty if breakers are off. */
export const dependencyBreakerFacts = ({ config, dependencyBreakers }: Service): readonly Fact[] =>
  config.breakerFailures === 0
    ? []
    : config.extras.map(dependency => ({
        label: `circuit ${dependency}`,
        value: lookup(dependencyBreakers, dependency)?.circuit.is ?? 'closed',
      }))

/**
 * The sentences that a run's story shows when a circuit breaker opens or closes, keyed by the name of the note in the
 * trace. `{node}` stands for the calling service, and `{extra}` for the dependency that it calls.
 */
export const breakerNoteSentences = {
  'circuit open': '{node} stops asking {extra}',
  'circuit closed': '{node} asks {extra} as usual again',
}
