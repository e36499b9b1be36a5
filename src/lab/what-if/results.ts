import { areDifferent } from './outcome.ts'
import { peopleOutcomes } from './people-outcomes.ts'
import type { Replay } from './replay.ts'

export interface ComparedResult {
  readonly label: string
  readonly before: string
  readonly now: string
  /** False for two waits that differ only by noise, although their texts differ. */
  readonly differs: boolean
}

export const resultsOf = (before: Replay, after: Replay): readonly ComparedResult[] =>
  peopleOutcomes([before, after]).flatMap(({ kind, label, results: [old, now] }) =>
    kind === 'person' && old && now ? { label, before: old.text, now: now.text, differs: areDifferent(old, now) } : [],
  )
