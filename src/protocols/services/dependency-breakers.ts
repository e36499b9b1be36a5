/**
 * The circuit breakers of a service, one for each dependency. A dependency is a node in the `extras` option, such as a
 * recommendation service, which is called beside the backend on every read. The breakers are separate so that one
 * dependency's replies do not mask another's timeouts.
 */
import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import type { Fact } from '../../kernel/view.ts'
import {
  createRetryState,
  type RetryPolicy,
  type RetryState,
  recordFailureInBreaker,
  tryAcquireBreakerPermit,
} from '../shared/retry-policy.ts'

/**
 * Each dependency's circuit breaker is the `circuit` of a `RetryState`, whose other fields are unused. Users' labs and
 * run codes may have faults with a path through `circuit`, and `former-state-names.ts` can rename a field but not
 * remove a level.
 */
export type BreakersByDependency = { [dependency: string]: RetryState }
type Service = {
  readonly config: RetryPolicy & { readonly extras: readonly NodeId[] }
  readonly dependencyBreakers: BreakersByDependency
}

/**
 * Asks a dependency's circuit breaker to let a call through. If this returns true, the call must be sent, because the
 * breaker may have turned half-open and be waiting for this call as its probe.
 */
export const tryAcquireDependencyPermit = (
  { config, dependencyBreakers }: Service,
  dependency: NodeId,
  now: number,
): boolean => {
  const retry = lookup(dependencyBreakers, dependency)
  return retry === undefined || tryAcquireBreakerPermit({ config, retry }, now)
}

/**
 * Updates a dependency's circuit breaker with the outcome of a call. A call is `abandoned` if the client's request
 * ended before the dependency replied. An abandoned call is no evidence of failure, and is normally ignored. But if it
 * was the probe of a half-open circuit, it reopens the circuit, which would otherwise stay half-open for ever.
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
  else if (outcome === 'timed-out' || previousState === 'half-open') recordFailureInBreaker({ config, retry }, now)
  if (retry.circuit.is !== previousState) out.note(`circuit ${retry.circuit.is}`, { extra: dependency })
}

/** The facts on a service's card that show the state of each dependency's circuit breaker, if it has breakers. */
export const dependencyBreakerFacts = ({ config, dependencyBreakers }: Service): readonly Fact[] => {
  const { extras: dependencies, breakerFailures } = config
  if (breakerFailures === 0) return []
  return dependencies.map(dependency => ({
    label: `circuit ${dependency}`,
    value: lookup(dependencyBreakers, dependency)?.circuit.is ?? 'closed',
  }))
}

/**
 * Templates that tell the learner when a dependency's circuit opens or closes, for a service's `noteSentences`. They
 * are keyed by the note in the trace, whose field `extra` names the dependency, after the `extras` option.
 */
export const breakerNoteSentences = {
  'circuit open': '{node} stops asking {extra}',
  'circuit closed': '{node} asks {extra} as usual again',
}
