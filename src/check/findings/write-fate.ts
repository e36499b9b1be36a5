import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Operation } from '../../kernel/operation.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { DetectorContext } from '../detector-context.ts'
import type { Finding, FindingName } from '../finding.ts'
import type { EventSkippingDetector } from './event-skipping.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'
import { appliedWritesOf, completedOperationsOf } from './run-notes.ts'
import {
  canCheckWriteForLoss,
  INITIAL_WRITE_SURVIVAL_STATE,
  isQuiescent,
  lossCheckDueUs,
  survivingWritesOf,
  type WriteSurvivalState,
  writeSurvivalStateAfterEvent,
} from './write-survival.ts'
import { writtenKeys } from './written-keys.ts'

/** A write that a detector follows, to see whether the replicas keep it or lose it. */
export interface TrackedWrite {
  readonly key: string
  /** The operation that made the write. */
  readonly writeId: RequestId
  readonly writeInvokedUs: number
  /** The operation that a finding would be about: the write itself or, for a dirty read, the read that saw it. */
  readonly reportedOpId: RequestId
  /** When the reported operation returned or its client gave up. For a pending operation, its invocation time. */
  readonly reportedOpEndedUs: number
  /** The client of the reported operation. */
  readonly client: NodeId
}

interface TrackedWriteState extends TrackedWrite {
  /**
   * The start of the fault-free period in which the write was last checked; null before the first check. One check is
   * scheduled per such period.
   */
  readonly lastCheckedPeriodStartUs: number | null
}

/** The state of a detector that follows writes to see whether the replicas keep them or lose them. */
export interface WriteFateDetectorState {
  readonly survival: WriteSurvivalState
  readonly tracked: readonly TrackedWriteState[]
  /** The earliest time at which a tracked write is due to be checked for loss (see `lossCheckDueUs`). */
  readonly nextCheckUs: number
  readonly ended: boolean
  /**
   * Findings that later events may disprove. A write reported as lost may reappear on a replica until the system is
   * quiescent (`isQuiescent`). An `unacked-but-kept` write may still be lost before the run ends.
   */
  readonly tentative: readonly Finding[]
  readonly final: FindingList
}

/**
 * Defines a detector that reports writes that were lost after being acknowledged or read, or that survived without
 * being acknowledged.
 */
export interface WriteFateDetectorOptions {
  readonly name: FindingName
  readonly definition: string
  /**
   * Selects the writes whose survival is to be checked later. It is called when `op` completes, or when the run ends
   * while `op` is pending and nothing is left to happen.
   */
  writesToTrack(op: Operation, context: DetectorContext): readonly TrackedWrite[]
  /** Which fate is reported. A write is `kept` if it is among `survivingWritesOf` at `lossCheckDueUs`. */
  readonly fateToReport: 'lost' | 'kept'
  /** The finding's evidence, in a sentence or two. */
  describe(write: TrackedWrite, context: DetectorContext): string
}

/** One `TrackedWrite` for each key that `op` writes. */
export const trackedWritesOf = (op: Operation): readonly TrackedWrite[] =>
  writtenKeys(op).map(key => ({
    key,
    writeId: op.id,
    reportedOpId: op.id,
    client: op.client,
    writeInvokedUs: op.invokedUs,
    reportedOpEndedUs: op.returnedUs ?? op.gaveUpUs ?? op.invokedUs,
  }))

/**
 * The most writes that a detector tracks, a heuristic limit that keeps its state small. Beyond it, the oldest writes
 * are dropped and no longer checked for loss.
 */
const MAX_TRACKED_WRITES = 256

const createFinding = (
  options: WriteFateDetectorOptions,
  write: TrackedWrite,
  context: DetectorContext,
  atIndex: number,
  final: boolean,
): Finding => ({
  name: options.name,
  atUs: context.nowUs,
  atIndex,
  by: write.client,
  nodes: [],
  key: write.key,
  ops: [...new Set([write.reportedOpId, write.writeId])],
  final,
  evidence: options.describe(write, context),
})

const isAbout = (write: TrackedWrite) => (finding: Finding) =>
  finding.key === write.key && finding.ops[0] === write.reportedOpId && finding.ops.at(-1) === write.writeId

const earliestCheckUs = (
  survival: WriteSurvivalState,
  writes: readonly TrackedWriteState[],
  context: DetectorContext,
): number => {
  let due = Number.POSITIVE_INFINITY
  for (const write of writes) {
    if (write.lastCheckedPeriodStartUs !== null && write.lastCheckedPeriodStartUs === survival.faultFreeSinceUs)
      continue
    due = Math.min(due, lossCheckDueUs(survival, write.reportedOpEndedUs, context) ?? Number.POSITIVE_INFINITY)
  }
  return due
}

const checkTrackedWrites = (
  options: WriteFateDetectorOptions,
  state: WriteFateDetectorState,
  context: DetectorContext,
  atIndex: number,
): WriteFateDetectorState => {
  const survivorsByKey = new Map<string, ReadonlySet<RequestId>>()
  const survives = (write: TrackedWrite): boolean => {
    const known = survivorsByKey.get(write.key) ?? survivingWritesOf(state.survival, write.key, context)
    survivorsByKey.set(write.key, known)
    return known.has(write.writeId)
  }
  const isFinal = options.fateToReport === 'lost' ? isQuiescent(context) : context.ended
  let { tentative, final } = state
  const stillTracked: TrackedWriteState[] = []
  for (const write of state.tracked) {
    const due = lossCheckDueUs(state.survival, write.reportedOpEndedUs, context)
    if (due === undefined || due > context.nowUs) {
      stillTracked.push(write)
      continue
    }
    if (!canCheckWriteForLoss(state.survival, write.key, write.writeInvokedUs)) continue
    const isFinding = survives(write) === (options.fateToReport === 'kept')
    const reported = tentative.length === 0 ? undefined : tentative.find(isAbout(write))
    if (reported !== undefined) tentative = tentative.filter(finding => finding !== reported)
    const { faultFreeSinceUs } = state.survival
    stillTracked.push(
      write.lastCheckedPeriodStartUs === faultFreeSinceUs
        ? write
        : { ...write, lastCheckedPeriodStartUs: faultFreeSinceUs },
    )
    if (!isFinding) continue
    // If the run was cut off before it was quiescent, the write's fate is still open, so report nothing new.
    if (reported === undefined && context.endedWithEventsPending && !isQuiescent(context)) continue
    const base = reported ?? createFinding(options, write, context, atIndex, isFinal)
    const finding = base.final === isFinal ? base : { ...base, final: isFinal }
    if (!finding.final) tentative = [...tentative, finding]
    else {
      final = appendFinding(final, finding)
      stillTracked.pop()
    }
  }
  return {
    ...state,
    tentative,
    final,
    tracked: stillTracked,
    nextCheckUs: earliestCheckUs(state.survival, stillTracked, context),
  }
}

const newlyTrackedWrites = (
  options: WriteFateDetectorOptions,
  state: WriteFateDetectorState,
  event: TraceEvent,
  context: DetectorContext,
): readonly TrackedWriteState[] => {
  const completed = completedOperationsOf(event, context)
  const includesPending = context.ended && !state.ended && !context.endedWithEventsPending
  const ops = includesPending ? [...completed, ...context.history.filter(op => op.returnedUs === null)] : completed
  if (ops.length === 0) return []
  return ops
    .flatMap(op => options.writesToTrack(op, context))
    .filter(
      write =>
        !state.tracked.some(known => known.writeId === write.writeId && known.reportedOpId === write.reportedOpId),
    )
    .map(write => ({ ...write, lastCheckedPeriodStartUs: null }))
}

/**
 * Creates a detector that checks whether writes survive on the replicas. For example, it can report acknowledged writes
 * that were lost.
 *
 * Replicas need time to repair themselves. So a write is checked only after `context.settlingUs` has passed since its
 * operation ended and since the last fault ended, or when the run ends with nothing left to happen. Nothing is checked
 * during a fault.
 */
export const createWriteFateDetector = (
  options: WriteFateDetectorOptions,
): EventSkippingDetector<WriteFateDetectorState> => ({
  name: options.name,
  definition: options.definition,
  initial: {
    survival: INITIAL_WRITE_SURVIVAL_STATE,
    tracked: [],
    nextCheckUs: Number.POSITIVE_INFINITY,
    ended: false,
    tentative: [],
    final: NO_FINDINGS,
  },
  observe(state, event, context) {
    const survival = writeSurvivalStateAfterEvent(state.survival, event, context)
    const fresh = newlyTrackedWrites(options, state, event, context)
    let next = state
    if (fresh.length > 0) next = { ...next, tracked: [...next.tracked, ...fresh].slice(-MAX_TRACKED_WRITES) }
    const hasJustEnded = context.ended && !state.ended
    if (survival !== state.survival || hasJustEnded) next = { ...next, survival, ended: context.ended }
    const faultsChanged = survival.faultFreeSinceUs !== state.survival.faultFreeSinceUs
    if (fresh.length > 0 || faultsChanged)
      next = { ...next, nextCheckUs: earliestCheckUs(survival, next.tracked, context) }
    // Check tentative findings again whenever a replica's data may have changed, because a lost write may reappear and
    // a kept one may be lost.
    const copiesMayHaveChanged =
      next.tentative.length > 0 && (appliedWritesOf(event).length > 0 || event.cause.type === 'start' || faultsChanged)
    const canFinalize = next.tentative.length > 0 && isQuiescent(context)
    const isDue =
      next.tracked.length > 0 &&
      (context.nowUs >= next.nextCheckUs || hasJustEnded || copiesMayHaveChanged || canFinalize)
    return isDue ? checkTrackedWrites(options, next, context, event.index) : next
  },
  needsAllEventsFromUs: ({ tentative, nextCheckUs }) => (tentative.length === 0 ? nextCheckUs : 0),
  report: state =>
    state.tentative.length === 0
      ? findingsToArray(state.final)
      : [...findingsToArray(state.final), ...state.tentative].sort((a, b) => a.atIndex - b.atIndex),
})
