// Remedies for writes that a database loses, or lets race with each other.
import { hasNoPrimary } from '../reading/parts.ts'
import { isListStep } from '../reading/steps.ts'
import type { DesignChange } from './apply-changes.ts'
import { databasesOf, onParts, onSteps, type RemedyInput, stepsCallingPart, type Tactics } from './tactic.ts'

const semiSynchronous = (problem: RemedyInput): readonly DesignChange[] =>
  onParts(databasesOf(problem), ({ machines }) => ({
    count: Math.max(3, machines.length),
    replication: 'semi-synchronous',
    conflicts: null,
  }))

export const DATABASE_TACTICS = {
  confirmWithReplica: problem => ({
    says: `Confirm writes once ${hasNoPrimary(problem.part) ? 'a single primary and one of its replicas have' : 'a replica has'} them`,
    changes: semiSynchronous(problem),
  }),
  usePrimary: problem => ({
    says: 'Read and write at one primary, which confirms a write once a replica has it',
    changes: [...semiSynchronous(problem), ...onParts(databasesOf(problem), { reads: null })],
  }),
  raft: problem => ({
    says: 'Let a majority agree on each write',
    isLastResort: true,
    changes: onParts(databasesOf(problem), ({ machines, capacity }) => ({
      count: Math.max(3, machines.length % 2 === 0 ? machines.length + 1 : machines.length),
      replication: 'majority',
      failoverMs: null,
      conflicts: null,
      reads: null,
      ...(capacity?.counts === 'queries' && { queriesPerS: null, messagesPerS: capacity.perS }),
    })),
  }),
  applyAtomically: problem => ({
    says: 'Let the database make the change in one operation',
    changes: onSteps(stepsCallingPart(problem, [...problem.plan.steps.values()]).filter(isListStep), { atomic: null }),
  }),
  mergeWrites: problem => ({
    says: 'Merge concurrent writes',
    changes: onParts(databasesOf(problem), { conflicts: 'merge' }),
  }),
} satisfies Tactics
