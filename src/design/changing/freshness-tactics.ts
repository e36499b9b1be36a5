// Remedies for reads that are out of date.
import { freshMsOf } from '../reading/demands.ts'
import { hasPrimaryAndReplicas, ofKind } from '../reading/parts.ts'
import type { Candidate, RemedyInput, Tactics } from './tactic.ts'
import { databasesOf, onParts, onSteps, promisedReadsOf, promisedWritesOf } from './tactic.ts'

const shortTtl = ({ part, promises }: RemedyInput): Candidate => {
  const ttlMs = Math.floor(Math.min(...promises.map(freshMsOf)) / 2)
  const caches = ofKind('cache', [part]).filter(cache => ttlMs > 0 && cache.ttlMs > ttlMs)
  return { says: 'Let entries expire well within the promise', changes: onParts(caches, { ttlMs }) }
}

export const FRESHNESS_TACTICS = {
  // Leases stop a late fill from bringing the old value back, and the TTL limits the harm of a lost deletion.
  invalidate: problem => {
    const { part } = problem
    const expiry = shortTtl(problem).changes
    return {
      says: `Delete the entry after each write, and give ${part.called} leases${expiry.length > 0 ? ' and a TTL well within the promise' : ''}`,
      changes: [
        ...onSteps(promisedWritesOf(problem), { at: part.name }),
        ...onParts(ofKind('cache', [part]), { leases: true }),
        ...expiry,
      ],
    }
  },
  shortTtl,
  leases: ({ part }) => ({
    says: `Give ${part.called} leases`,
    changes: onParts(ofKind('cache', [part]), { leases: true }),
  }),
  readDatabase: problem => ({
    says: `Read past ${problem.part.called}`,
    changes: onSteps(
      promisedReadsOf(problem).filter(({ at }) => at.kind === 'cache'),
      ({ target }) => ({ at: target.name }),
    ),
  }),
  readLatest: problem => {
    const reads = promisedReadsOf(problem).filter(({ target }) => target === problem.part)
    // A step cannot tell a cache which machine to ask.
    const canAskPrimary = reads.length > 0 && reads.every(({ at }) => hasPrimaryAndReplicas(at))
    return {
      says: 'Read the latest confirmed value',
      changes: canAskPrimary ? onSteps(reads, { primary: true }) : onParts(databasesOf(problem), { reads: null }),
    }
  },
} satisfies Tactics
