/**
 * The circuit breakers of a service, one for each optional service that it calls, such as a recommendation service. The
 * breakers are separate so that one dependency's replies do not mask another's timeouts.
 */
import type { NodeId } from '../../kernel/ids.ts'
import { lookup } from '../../kernel/lookup.ts'
import type { Outbox } from '../../kernel/protocol.ts'
import type { Fact } from '../../kernel/view.ts'
import {
  type CallOutcome,
  createRetryState,
  type RetryPolicy,
  type RetryState,
  recordCallOutcome,
  tryAcquireBreakerPermit,
} from '../shared/retry-policy.ts'

/** A `RetryState`, so that the functions of `retry-policy.ts` apply. Only `circuit` and `generation` are used. */
type Breaker = RetryState

/**
 * A service's circuit breakers. A dependency has no entry until a call to it has ended, and counts as closed.
 *
 * Do not change this structure, because users' labs can inject faults by path, as in `dependencyBreakers/ads/circuit`.
 */
export type BreakersByDependency = { [dependency: string]: Breaker }

type Service = {
  readonly config: RetryPolicy & { readonly extras: readonly NodeId[] }
  readonly dependencyBreakers: BreakersByDependency
}

type Job = { readonly breakerGenerations: { [dependency: string]: number } }

const createBreaker = (config: RetryPolicy): Breaker => createRetryState(config)

const hasBreakers = ({ breakerFailures }: RetryPolicy): boolean => breakerFailures !== 0

/** If this returns true, the call must be sent, because the breaker may have turned half-open and await its probe. */
export const tryAcquireDependencyPermit = (
  { config, dependencyBreakers }: Service,
  { breakerGenerations }: Job,
  dependency: NodeId,
  now: number,
): boolean => {
  const breaker = lookup(dependencyBreakers, dependency)
  if (breaker === undefined) return true
  const isPermitted = tryAcquireBreakerPermit({ config, retry: breaker }, now)
  breakerGenerations[dependency] = breaker.generation
  return isPermitted
}

export const recordDependencyOutcome = (
  { config, dependencyBreakers }: Service,
  { breakerGenerations }: Job,
  dependency: NodeId,
  outcome: CallOutcome,
  now: number,
  out: Pick<Outbox<never, never>, 'note'>,
): void => {
  if (!hasBreakers(config) && lookup(dependencyBreakers, dependency) === undefined) return
  const breaker = lookup(dependencyBreakers, dependency) ?? createBreaker(config)
  dependencyBreakers[dependency] = breaker
  const previousState = breaker.circuit.is
  recordCallOutcome({ config, retry: breaker }, lookup(breakerGenerations, dependency) ?? 0, outcome, now)
  // The story's templates refer to the dependency as `{extra}`.
  if (breaker.circuit.is !== previousState) out.note(`circuit ${breaker.circuit.is}`, { extra: dependency })
}

export const dependencyBreakerFacts = ({ config, dependencyBreakers }: Service): readonly Fact[] => {
  if (!hasBreakers(config)) return []
  return config.extras.map(dependency => ({
    label: `circuit ${dependency}`,
    value: lookup(dependencyBreakers, dependency)?.circuit.is ?? 'closed',
  }))
}

/** `{node}` is the calling service, and `{extra}` is the service being called. */
export const dependencyBreakerNoteSentences = {
  'circuit open': '{node} stops asking {extra}',
  'circuit closed': '{node} asks {extra} as usual again',
}
