import type { RequestId } from '../../../kernel/ids.ts'
import type { RunView } from '../../run/run-view.ts'

/**
 * The default label of each finding that the requests panel can show beside an operation. An operation with several
 * findings gets the label that comes first here. `causal` stands for a violation of causal consistency, and is not a
 * `FindingName`.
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

/**
 * A finding or a violation of causal consistency, reduced to the one or two requests that the `requests` panel marks.
 */
export interface RequestFinding {
  readonly name: RequestFindingName
  /** The operation beside which the finding's label is drawn, such as the stale read. */
  readonly anomalousOp: RequestId | undefined
  /** The operation that proves `anomalousOp` wrong, if any, such as the write that a stale read missed. */
  readonly contradictingOp: RequestId | undefined
}

/** Only this many of the latest findings of each kind are marked in the panel. */
const MAX_OCCURRENCES = 100

/**
 * The findings to mark in the requests panel, in the order of `REQUEST_FINDING_LABELS`.
 *
 * `labels` holds the lab file's own label for each kind of finding, and an empty label hides that kind. Causal
 * consistency is expensive to check, so it is checked only if `labels.causal` is set.
 */
export const findingsForRequestsPanel = (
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
