// Finds the parts that a request cannot do without. Only the parts that it has really called are made to fail, so this
// takes tens of runs instead of one for each combination.

import type { Sliced } from '#/engine/kernel/sliced.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import { STRATEGY_NAMES } from '../compiling/failing-machines.ts'
import { openingMsOf } from '../compiling/timing.ts'
import { firstTraceOf, rehearse } from '../faults/aimed-scenario.ts'
import { after, ON_COMPLETION, pause, resume, send, setStrategy } from '../faults/scenario.ts'
import type { Part } from '../reading/parts.ts'
import type { DesignPlan } from '../reading/plan.ts'
import { isGroup, type Step } from '../reading/steps.ts'
import { isInJob } from '../running/jobs.ts'
import { callsFor, hasWorked, noteOf, type RequestTrace, type Span } from '../running/spans.ts'

const MAX_SET_SIZE = 3

export interface Needs {
  readonly request: string
  /** The smallest sets of parts whose errors fail the request. A request that always fails has only the empty set. */
  readonly errors: readonly (readonly string[])[]
  /** The other parts that fail it if they hang. */
  readonly hangs: readonly string[]
}

/** A retry that stops at the record of a failed try gets an OK, although the rest of the work was never done. */
const isFalseOk = (trace: RequestTrace): boolean => {
  const isInTime = (call: Span): boolean => hasWorked(call) && Number(call.finished?.index) < Number(trace.ended?.index)
  const isDone = (step: Step): boolean =>
    step.optional ||
    !step.isAwaited ||
    ((isGroup(step) || callsFor(trace, step).some(isInTime)) && step.steps.every(isDone)) ||
    (step.otherwise.length > 0 && step.otherwise.every(isDone))
  const hasStopped = noteOf(trace, NOTE_TEXTS.stopsEarly) !== undefined && trace.spans.some(({ retry }) => retry > 0)
  return hasStopped && !trace.request.steps.every(isDone)
}

/** Null if the request fails. Otherwise the calls for which its client may have waited. */
function* callsDespite(
  plan: DesignPlan,
  request: string,
  parts: readonly Part[],
  fault: 'error' | 'freeze',
): Sliced<readonly Span[] | null> {
  const failing = { machines: parts.flatMap(({ machines }) => machines) }
  const [on, off] =
    fault === 'error'
      ? [setStrategy(failing, STRATEGY_NAMES.failsAll), setStrategy(failing, null)]
      : [failing.machines.map(pause), failing.machines.map(resume)]
  const cues = [after(openingMsOf(plan), ...on, send(plan, request)), { when: ON_COMPLETION, acts: off }]
  const trace = firstTraceOf(yield* rehearse(plan, cues))
  return trace.op.outcome === 'ok' && !isFalseOk(trace) ? trace.spans.filter(span => !isInJob(span)) : null
}

const alphabetical = (a: string, b: string): number => (a.toLowerCase() < b.toLowerCase() ? -1 : 1)

const partsIn = (calls: readonly Span[]): readonly Part[] => [...new Set(calls.map(({ to }) => to.part))]

/** A breadth-first search, which adds one failing part at a time. `usual` are the calls when nothing fails. */
function* searchErrors(plan: DesignPlan, request: string) {
  const fatal: (readonly Part[])[] = []
  const queue: { readonly parts: readonly Part[]; readonly before: readonly Span[] }[] = [{ parts: [], before: [] }]
  let usual: readonly Span[] = []
  for (const { parts, before } of queue) {
    if (fatal.some(set => set.every(part => parts.includes(part)))) continue
    const calls = yield* callsDespite(plan, request, parts, 'error')
    if (calls === null) fatal.push(parts)
    if (calls === null || parts.length === MAX_SET_SIZE) continue
    if (parts.length === 0) usual = calls
    // Only new calls, such as those of a fallback, are worth failing next. The others were tried with a smaller set.
    const added = calls.filter(({ step, to }) => !before.some(old => old.step === step && old.to.part === to.part))
    for (const part of partsIn(added)) if (!parts.includes(part)) queue.push({ parts: [...parts, part], before: calls })
  }
  return { fatal, usual }
}

export function* needsOf(plan: DesignPlan, request: string): Sliced<Needs> {
  const { fatal, usual } = yield* searchErrors(plan, request)
  const hangs: string[] = []
  for (const part of partsIn(usual).filter(each => !fatal.some(set => set.length === 1 && set[0] === each)))
    if ((yield* callsDespite(plan, request, [part], 'freeze')) === null) hangs.push(part.name)
  const errors = fatal.map(set => set.map(({ name }) => name).sort(alphabetical))
  return {
    request,
    errors: errors.sort((a, b) => alphabetical(a.join(' '), b.join(' '))),
    hangs: hangs.sort(alphabetical),
  }
}
