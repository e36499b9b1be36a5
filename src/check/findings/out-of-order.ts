import type { NodeId, RequestId } from '../../kernel/ids.ts'
import type { Detector } from '../finding.ts'
import { timeInSeconds, toDisplayName, toShortText } from '../format.ts'
import { appendFinding, type FindingList, findingsToArray, NO_FINDINGS } from './finding-list.ts'
import { appliedNotesOf } from './run-notes.ts'

/**
 * What one server has applied from one client. An ordinal is the client's sequence number for an operation: the 3 in
 * `alice#3`.
 */
interface AppliedFromClient {
  readonly highestOrdinal: number
  readonly highestOp: RequestId
  readonly recentOrdinals: readonly number[]
}

interface OutOfOrderState {
  /** Keyed like `n1 alice`. */
  readonly appliedByServerAndClient: ReadonlyMap<string, AppliedFromClient>
  readonly findings: FindingList
}

/**
 * How many of a client's sequence numbers are remembered for each server. An operation whose number is among them is a
 * duplicate, and is not reported as out of order.
 */
const MAX_RECENT_ORDINALS = 64

/** Splits an id like `alice#3` into client and ordinal. */
const parseRequestId = (op: RequestId): readonly [client: string, ordinal: number] | undefined => {
  const at = op.lastIndexOf('#')
  const ordinal = Number(op.slice(at + 1))
  return at > 0 && Number.isInteger(ordinal) ? [op.slice(0, at), ordinal] : undefined
}

/**
 * Detects a server that applied a client's operations in a different order from the one in which the client invoked
 * them.
 */
export const outOfOrderDetector: Detector<OutOfOrderState> = {
  name: 'out-of-order',
  definition:
    "A server applied one client's operations in a different order from the one in which the client sent them.",
  initial: { appliedByServerAndClient: new Map(), findings: NO_FINDINGS },
  observe(state, event) {
    let { appliedByServerAndClient, findings } = state
    for (const { node, op: highestOp, key } of appliedNotesOf(event)) {
      const [client, ordinal] = parseRequestId(highestOp) ?? []
      if (client === undefined || ordinal === undefined) continue
      const serverClient = `${node} ${client}`
      const before = appliedByServerAndClient.get(serverClient)
      if (before?.recentOrdinals.includes(ordinal)) continue
      const recentOrdinals = [...(before?.recentOrdinals ?? []), ordinal].slice(-MAX_RECENT_ORDINALS)
      const isOvertaken = before !== undefined && before.highestOrdinal > ordinal
      appliedByServerAndClient = new Map(appliedByServerAndClient).set(
        serverClient,
        isOvertaken ? { ...before, recentOrdinals } : { highestOrdinal: ordinal, highestOp, recentOrdinals },
      )
      // If the client's sequence number is far below those in `recentOrdinals`, the operation may be a duplicate of a
      // forgotten one, so it is not reported.
      if (!isOvertaken || ordinal < (before.recentOrdinals[0] ?? 0) - MAX_RECENT_ORDINALS) continue
      findings = appendFinding(findings, {
        name: 'out-of-order',
        atUs: event.atUs,
        atIndex: event.index,
        by: client as NodeId,
        nodes: [node],
        key,
        ops: [before.highestOp, highestOp],
        final: true,
        evidence: `${toDisplayName(node)} carried out ${toShortText(highestOp)} ${timeInSeconds.at(event.atUs)}, after ${toShortText(before.highestOp)}, which ${toDisplayName(client)} had sent later.`,
      })
    }
    return appliedByServerAndClient === state.appliedByServerAndClient && findings === state.findings
      ? state
      : { appliedByServerAndClient, findings }
  },
  report: state => findingsToArray(state.findings),
}
