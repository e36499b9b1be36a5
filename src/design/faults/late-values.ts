// An app server that freezes keeps the value that it has, and delivers it when it thaws, however old it is by then.
import type { Sliced } from '#/engine/kernel/sliced.ts'
import { HOUR_MS } from '#/engine/kernel/time.ts'
import { openingMsOf } from '../compiling/timing.ts'
import type { DesignPlan } from '../reading/plan.ts'
import type { ReadAndWrite } from '../reading/promised-steps.ts'
import { carrierOf, withAncestors } from '../reading/steps.ts'
import { callsFor, chainTo, hasWorked, type RequestTrace, type Span } from '../running/spans.ts'
import { AMPLE_STOCK_DAY, GAP_MS, rehearse } from './aimed-scenario.ts'
import { detourTo } from './forks.ts'
import { readsAt } from './probes.ts'
import type { Cue, MessageMatcher } from './scenario.ts'
import { after, afterEvent, atStart, deliver, hold, onSending, pause, reconfigure, resume, send } from './scenario.ts'
import { timingOf } from './step-timing.ts'

export interface LateValue {
  /** The call whose sender freezes. */
  readonly span: Span
  /** The freeze has to last until the call has been tried elsewhere, and this much longer. */
  readonly extraMs: number
  cuesFor(forMs: number): readonly Cue[]
}

function* lastTraceOf(plan: DesignPlan, cues: readonly Cue[]): Sliced<RequestTrace> {
  return [...(yield* rehearse(plan, cues, AMPLE_STOCK_DAY)).traces.values()].at(-1) as RequestTrace
}

/**
 * A server freezes just before it passes a write on. A retry or a queue gets that write confirmed, a newer one follows,
 * and the server thaws as the database answers the newer one.
 */
function* lateWritesOf(plan: DesignPlan, { promise, read, write }: ReadAndWrite): Sliced<readonly LateValue[]> {
  const turnMs = Math.ceil((yield* timingOf(plan, write)).doneMs) + GAP_MS
  const isWrite: MessageMatcher = (_, content) => content?.t === 'call' && content.step === carrierOf(write).id
  const values: LateValue[] = []
  // Callers take turns among machines. Earlier writes shift the turns, so that the newer one avoids the frozen machine.
  const appsCalled = withAncestors(write).filter(({ action }) => action === 'invoke').length
  for (let earlier = 0; earlier <= appsCalled; earlier++) {
    const start = [
      ...detourTo(read, write).cues,
      ...Array.from({ length: earlier + 1 }, (_, turn) =>
        after(openingMsOf(plan) + turn * turnMs, send(plan, write.request)),
      ),
    ]
    const call = callsFor(yield* lastTraceOf(plan, start), write).find(hasWorked)
    if (call === undefined) continue
    const isOk: MessageMatcher = ({ from }, content) =>
      content?.t === 'answer' && content.result.outcome === 'ok' && plan.machines.get(from)?.part === call.to.part
    for (const span of chainTo(call).filter(({ from }) => from.part.kind === 'app' || from.part.kind === 'relay')) {
      const thaw: Cue = { when: onSending(isOk), acts: [resume(span.from)] }
      const cuesFor = (forMs: number): readonly Cue[] => [
        ...start,
        afterEvent(
          span.sent.index - 1,
          [pause(span.from)],
          {
            ...after(Math.max(0, forMs - turnMs), send(plan, write.request, -1)),
            follows: [{ when: onSending(isWrite), acts: [], follows: [thaw] }],
          },
          after(forMs, resume(span.from)),
          ...('freshMs' in promise ? readsAt(plan, read, forMs + turnMs + promise.freshMs) : []),
        ),
      ]
      values.push({ span, extraMs: turnMs, cuesFor })
    }
  }
  return values
}

/**
 * With real cache-aside, the app server fills the entry after a miss, so a frozen one fills it late with an old value.
 * In this model the cache fills itself, so the database's answer is held back until that server thaws.
 */
function* lateFillsOf(plan: DesignPlan, { promise, read, write }: ReadAndWrite): Sliced<readonly LateValue[]> {
  const { at: cache } = read
  if (cache.kind !== 'cache' || !('freshMs' in promise)) return []
  const noTimeouts = cache.machines.map(machine => reconfigure(plan, machine, { timeoutMs: 2 * HOUR_MS }))
  const start = [
    ...detourTo(read, write).cues,
    atStart(...noTimeouts),
    after(openingMsOf(plan), send(plan, read.request)),
  ]
  const [span] = callsFor(yield* lastTraceOf(plan, start), read)
  const answer = span?.children.find(hasWorked)?.answer
  if (!span || !answer) return []
  const { message, sent } = answer
  const writeMs = Math.ceil((yield* timingOf(plan, write)).doneMs) + GAP_MS
  const cuesFor = (forMs: number): readonly Cue[] => [
    ...start,
    afterEvent(
      sent.index,
      [hold(message), send(plan, write.request)],
      after(writeMs, pause(span.from)),
      after(writeMs + forMs, resume(span.from), deliver(message)),
      ...readsAt(plan, read, writeMs + Math.max(forMs, promise.freshMs) + GAP_MS),
    ),
  ]
  return [{ span, extraMs: Math.max(0, promise.freshMs - cache.ttlMs), cuesFor }]
}

/** A record is written only once, so no older version of it can come late. */
export function* lateValuesOf(plan: DesignPlan, pair: ReadAndWrite): Sliced<readonly LateValue[]> {
  return pair.write.action === 'write'
    ? [...(yield* lateWritesOf(plan, pair)), ...(yield* lateFillsOf(plan, pair))]
    : []
}
