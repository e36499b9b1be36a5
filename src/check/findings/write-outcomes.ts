import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Operation } from '../../kernel/operation.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import type { Finding, FindingName } from '../finding.ts'
import type { RunContext } from '../run-context.ts'
import type { DetectorWithSkipHint } from './event-skipping.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'
import { appliedNotesOf, completedOperationsOf } from './run-notes.ts'
import {
  canTellSurvival,
  INITIAL_WRITE_SURVIVAL,
  isQuiescent,
  settledAtUs,
  survivingWritesOf,
  trackWriteSurvival,
  type WriteSurvival,
} from './write-survival.ts'
import { writtenKeys } from './written-keys.ts'

/**
 * A write whose fate a detector follows, to see whether it survives on the replicas. It is tracked either because it
 * completed or because a read saw it.
 */
export interface TrackedWrite {
  readonly key: string
  readonly write: RequestId
  readonly invokedUs: number
  /**
   * When `triggerOp` returned or its client gave up. For an operation that is still pending, this is its invocation
   * time.
   */
  readonly closedUs: number
  /** The client of `triggerOp`. */
  readonly client: NodeId
  /** The operation that started the tracking: the write itself, or a read that saw the write. */
  readonly triggerOp: RequestId
}

/** A tracked write, with a record of when its survival was last checked. */
interface TrackedWriteState extends TrackedWrite {
  /**
   * A write's survival is checked once in each fault-free period. This is the start of the period in which it was last
   * checked, or null if it has not been checked yet.
   */
  readonly checkedPeriodStartUs: number | null
}

/** The state of a detector that `createWriteOutcomeDetector` makes. */
export interface WriteOutcomes {
  readonly survival: WriteSurvival
  readonly tracked: readonly TrackedWriteState[]
  /**
   * The earliest time at which the replicas have had long enough to settle, so that a tracked write can be checked for
   * survival.
   */
  readonly nextCheckUs: number
  /** Whether the detector has already seen the end of the run. */
  readonly ended: boolean
  /**
   * Findings that later events may still disprove. A write that seems lost can reappear until all servers are up, with
   * no fault and no message in flight. An unacknowledged write that seems to have survived can vanish until the run
   * ends.
   */
  readonly tentative: readonly Finding[]
  readonly final: FindingList
}

/**
 * Defines a detector that reports writes that were lost although a client relied on them, or that survived although
 * they were not acknowledged.
 */
export interface WriteOutcomeDetectorOptions {
  readonly name: FindingName
  readonly definition: string
  /**
   * Selects the writes whose survival is to be checked later. It is called when `op` completes, or when the run ends
   * while `op` is pending.
   */
  writesToTrack(op: Operation, context: RunContext): readonly TrackedWrite[]
  /**
   * Which fate of a tracked write is reported. A write is `kept` if a live replica holds it, or holds a later write
   * that was applied on top of it. Otherwise it is `lost`.
   */
  readonly fateToReport: 'lost' | 'kept'
  /** The finding's evidence, in a sentence or two. */
  describe(write: TrackedWrite, context: RunContext): string
}

/** Creates the entries for tracking an operation's own writes, one for each key that it writes. */
export const trackedWritesOf = (op: Operation): readonly TrackedWrite[] =>
  writtenKeys(op).map(key => ({
    key,
    write: op.id,
    triggerOp: op.id,
    client: op.client,
    invokedUs: op.invokedUs,
    closedUs: op.returnedUs ?? op.gaveUpUs ?? op.invokedUs,
  }))

/**
 * Beyond this many tracked writes, the oldest are dropped and their survival is no longer checked. The limit is a
 * heuristic that keeps the state small.
 */
const MAX_TRACKED_WRITES = 256

const createFinding = (
  options: WriteOutcomeDetectorOptions,
  write: TrackedWrite,
  context: RunContext,
  atIndex: number,
  final: boolean,
): Finding => ({
  name: options.name,
  atUs: context.nowUs,
  atIndex,
  by: write.client,
  nodes: [],
  key: write.key,
  ops: [...new Set([write.triggerOp, write.write])],
  final,
  evidence: options.describe(write, context),
})

const isAbout = (write: TrackedWrite) => (finding: Finding) =>
  finding.key === write.key && finding.ops[0] === write.triggerOp && finding.ops.at(-1) === write.write

const earliestCheckUs = (
  survival: WriteSurvival,
  writes: readonly TrackedWriteState[],
  context: RunContext,
): number => {
  let due = Number.POSITIVE_INFINITY
  for (const write of writes) {
    if (write.checkedPeriodStartUs !== null && write.checkedPeriodStartUs === survival.faultFreeSinceUs) continue
    due = Math.min(due, settledAtUs(survival, write.closedUs, context) ?? Number.POSITIVE_INFINITY)
  }
  return due
}

const checkTrackedWrites = (
  options: WriteOutcomeDetectorOptions,
  state: WriteOutcomes,
  context: RunContext,
  atIndex: number,
): WriteOutcomes => {
  const survivorsByKey = new Map<string, ReadonlySet<RequestId>>()
  const survives = (write: TrackedWrite): boolean => {
    const known = survivorsByKey.get(write.key) ?? survivingWritesOf(state.survival, write.key, context)
    survivorsByKey.set(write.key, known)
    return known.has(write.write)
  }
  const isFinal = options.fateToReport === 'lost' ? isQuiescent(context) : context.ended
  let { tentative, final } = state
  const stillTracked: TrackedWriteState[] = []
  for (const write of state.tracked) {
    const due = settledAtUs(state.survival, write.closedUs, context)
    if (due === undefined || due > context.nowUs) {
      stillTracked.push(write)
      continue
    }
    if (!canTellSurvival(state.survival, write.key, write.invokedUs)) continue
    const isFinding = survives(write) === (options.fateToReport === 'kept')
    const earlier = tentative.length === 0 ? undefined : tentative.find(isAbout(write))
    if (earlier !== undefined) tentative = tentative.filter(finding => finding !== earlier)
    const { faultFreeSinceUs } = state.survival
    stillTracked.push(
      write.checkedPeriodStartUs === faultFreeSinceUs ? write : { ...write, checkedPeriodStartUs: faultFreeSinceUs },
    )
    if (!isFinding) continue
    const base = earlier ?? createFinding(options, write, context, atIndex, isFinal)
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
  options: WriteOutcomeDetectorOptions,
  state: WriteOutcomes,
  event: TraceEvent,
  context: RunContext,
): readonly TrackedWriteState[] => {
  const completed = completedOperationsOf(event, context)
  const ops =
    context.ended && !state.ended ? [...completed, ...context.history.filter(op => op.returnedUs === null)] : completed
  if (ops.length === 0) return []
  return ops
    .flatMap(op => options.writesToTrack(op, context))
    .filter(write => !state.tracked.some(known => known.write === write.write && known.triggerOp === write.triggerOp))
    .map(write => ({ ...write, checkedPeriodStartUs: null }))
}

/**
 * Creates a detector that checks whether writes survive on the replicas. For example, it can report acknowledged writes
 * that were lost.
 *
 * Replicas need time to repair themselves, so a write is checked only when `context.settlingUs` has passed since both
 * the operation and the last fault, or when the run ends. Nothing is checked during a fault.
 */
export const createWriteOutcomeDetector = (
  options: WriteOutcomeDetectorOptions,
): DetectorWithSkipHint<WriteOutcomes> => ({
  name: options.name,
  definition: options.definition,
  initial: {
    survival: INITIAL_WRITE_SURVIVAL,
    tracked: [],
    nextCheckUs: Number.POSITIVE_INFINITY,
    ended: false,
    tentative: [],
    final: NO_FINDINGS,
  },
  observe(state, event, context) {
    const survival = trackWriteSurvival(state.survival, event, context)
    const fresh = newlyTrackedWrites(options, state, event, context)
    let next = state
    if (fresh.length > 0) next = { ...next, tracked: [...next.tracked, ...fresh].slice(-MAX_TRACKED_WRITES) }
    const hasJustEnded = context.ended && !state.ended
    if (survival !== state.survival || hasJustEnded) next = { ...next, survival, ended: context.ended }
    const faultsChanged = survival.faultFreeSinceUs !== state.survival.faultFreeSinceUs
    if (fresh.length > 0 || faultsChanged)
      next = { ...next, nextCheckUs: earliestCheckUs(survival, next.tracked, context) }
    // A write that seemed lost may reappear, and vice versa, so tentative findings are checked again whenever a
    // replica's data may have changed.
    const copiesMayHaveChanged =
      next.tentative.length > 0 && (appliedNotesOf(event).length > 0 || event.cause.type === 'start' || faultsChanged)
    const canFinalize = next.tentative.length > 0 && isQuiescent(context)
    const isDue =
      next.tracked.length > 0 &&
      (context.nowUs >= next.nextCheckUs || hasJustEnded || copiesMayHaveChanged || canFinalize)
    return isDue ? checkTrackedWrites(options, next, context, event.index) : next
  },
  canSkipEventsUntilUs: ({ tentative, nextCheckUs }) => (tentative.length === 0 ? nextCheckUs : 0),
  report: state =>
    state.tentative.length === 0
      ? findingsToArray(state.final)
      : [...findingsToArray(state.final), ...state.tentative].sort((a, b) => a.atIndex - b.atIndex),
})
