import type { RequestId } from '../../../kernel/ids.ts'
import type { RunView } from '../../run/run-view.ts'

/**
 * The default label of each consistency anomaly that the requests panel can show next to a request. All are names of
 * findings, except for `causal`, which comes from the checker of causal consistency.
 *
 * If a request has several anomalies, the first in this list is shown.
 */
export const REQUEST_FINDING_LABELS = {
  causal: 'effect seen, cause missing',
  'stale-read': 'stale: missed a write',
  'new-then-old': 'asked later, got an older value',
  'dirty-read': 'never committed',
  'lost-update': 'overwritten unseen',
  'acked-write-lost': 'confirmed, then lost',
} as const

type RequestFindingName = keyof typeof REQUEST_FINDING_LABELS

/** A consistency anomaly, reduced to the one or two requests that the requests panel marks for it. */
export interface RequestFinding {
  readonly name: RequestFindingName
  /** The request that shows the anomaly and gets its label, such as the read that was stale. */
  readonly anomalousOp: RequestId | undefined
  /**
   * The request that proves `anomalousOp` wrong, such as the write that a stale read missed. Undefined if the finding
   * names none.
   */
  readonly contradictingOp: RequestId | undefined
}

/** How many of the latest occurrences of each finding are considered. */
const MAX_OCCURRENCES = 100

/**
 * The anomalies to mark in the requests panel, in the order of `REQUEST_FINDING_LABELS`.
 *
 * `labels` holds the lab file's own label for each kind of anomaly, and an empty label hides that kind. Causal
 * consistency is expensive to check, so it is checked only if it has a label there.
 */
export const requestFindingsOf = (
  run: RunView,
  labels: { readonly [name in RequestFindingName]?: string | undefined },
): readonly RequestFinding[] =>
  (Object.keys(REQUEST_FINDING_LABELS) as RequestFindingName[]).flatMap((name): readonly RequestFinding[] => {
    if (labels[name] === '') return []
    if (name === 'causal') {
      const verdict = labels.causal === undefined ? undefined : run.verdict(name)
      return verdict?.answer === 'violated'
        ? [{ name, anomalousOp: verdict.evidence.clash[0], contradictingOp: undefined }]
        : []
    }
    return run
      .findingsOf(name)
      .slice(-MAX_OCCURRENCES)
      .map(({ ops }) => {
        const [anomalousOp, contradictingOp] = name === 'new-then-old' ? ops.toReversed() : ops
        return { name, anomalousOp, contradictingOp }
      })
  })
