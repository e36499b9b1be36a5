import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import { maxBy } from '#/engine/kernel/sum.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { Machine, Part } from '../reading/parts.ts'
import { behind } from '../reading/plan.ts'
import { type Period, wasOut } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { answerOf, endUsOf, noteOf, type Span } from '../running/spans.ts'

/** The time from when a machine began to work on a call until it made a call of its own, or answered. */
export const computingUsOf = ({ started, children, finished }: Span): number =>
  (children[0]?.sent.atUs ?? finished?.atUs ?? started?.atUs ?? 0) - (started?.atUs ?? 0)

/** Whether an answer other than an error had come by `untilUs`, while its caller was still waiting. */
export const wasAnsweredBy = (span: Span, untilUs: number): boolean =>
  span.returned !== null && span.returned.atUs <= Math.min(untilUs, endUsOf(span)) && answerOf(span) !== 'failed'

/** What a server's workers have been doing for as long as requests have had to wait for them. */
export interface WorkerTime {
  /** The calls that they served in that time. */
  readonly served: readonly Span[]
  readonly computingUs: number
  /** For the part that they waited for most: the total time, the time for each call, and the longest call. */
  readonly longestWait: { readonly us: number; readonly perCallUs: number; readonly call: Span } | undefined
}

/** The shortest period to examine. A refused request has not waited at all, so its own wait would show nothing. */
const MIN_WATCH_US = 1_000_000
/** The longest period to examine. Anything earlier may have started the queue, but does not keep it long. */
const MAX_WATCH_US = 10_000_000

/** A call that a worker made, and the time for which it kept that worker. */
interface Wait extends Period {
  readonly call: Span
  readonly part: Part
}

/** What a worker did for one request. */
interface Work {
  readonly span: Span
  readonly hadFreeWorker: boolean
  readonly computing: Period
  readonly waits: readonly Wait[]
}

const waitsOf = ({ plan }: DesignRun, { children, finished }: Span): readonly Wait[] =>
  children.map((call, index) => {
    // A pause before a retry keeps the worker too.
    const nextUs = wasAnsweredBy(call, Infinity) ? 0 : ((children[index + 1]?.sent ?? finished)?.atUs ?? Infinity)
    return { call, part: behind(plan, call.to.part), fromUs: call.sent.atUs, toUs: Math.max(endUsOf(call), nextUs) }
  })

const workAt = memoizeWeakly((run: DesignRun) =>
  memoizeWeakly((machine: Machine): readonly Work[] =>
    (run.spansTo.get(machine) ?? []).flatMap(span =>
      span.started === null
        ? []
        : {
            span,
            hadFreeWorker: !noteOf(span, NOTE_TEXTS.noFreeWorker),
            computing: { fromUs: span.started.atUs, toUs: span.started.atUs + computingUsOf(span) },
            waits: waitsOf(run, span),
          },
    ),
  ),
)

const lastFreeUsIn = (work: readonly Work[], atUs: number): number =>
  work.findLast(({ hadFreeWorker, computing }) => hadFreeWorker && computing.fromUs <= atUs)?.computing.fromUs ?? 0

const workerTimeAt = (run: DesignRun, machine: Machine, atUs: number): WorkerTime => {
  const taken = workAt(run)(machine).filter(({ computing }) => computing.fromUs <= atUs)
  const fromUs = Math.max(atUs - MAX_WATCH_US, Math.min(lastFreeUsIn(taken, atUs), atUs - MIN_WATCH_US))
  const overlapUs = (period: Period): number =>
    Math.max(0, Math.min(period.toUs, atUs) - Math.max(period.fromUs, fromUs))
  const watched = taken.filter(({ span: { finished }, computing }) =>
    finished ? finished.atUs > fromUs : !wasOut(run, machine, { fromUs: computing.fromUs, toUs: fromUs }),
  )
  const totals = new Map<Part, { us: number; count: number; longest: Wait }>()
  for (const { waits } of watched)
    for (const wait of waits) {
      const total = totals.getOrInsert(wait.part, { us: 0, count: 0, longest: wait })
      total.count++
      total.us += overlapUs(wait)
      if (overlapUs(wait) >= overlapUs(total.longest)) total.longest = wait
    }
  const most = maxBy([...totals.values()], ({ us }) => us)
  return {
    served: watched.map(({ span }) => span),
    computingUs: watched.reduce((us, { computing }) => us + overlapUs(computing), 0),
    longestWait: most && { us: most.us, perCallUs: most.us / most.count, call: most.longest.call },
  }
}

/** Adding up anew for each request takes quadratic time. A long queue at a busy server is therefore only sampled. */
const MANY_REQUESTS = 2000
const OLD_QUEUE_US = 2_000_000
const SAMPLING_US = 250_000

const samplesOf = memoizeWeakly((_: readonly Work[]) => new Map<number, WorkerTime>())

export const workerTimeOf = (run: DesignRun, machine: Machine, atUs: number): WorkerTime => {
  const work = workAt(run)(machine)
  if (work.length < MANY_REQUESTS || atUs - lastFreeUsIn(work, atUs) < OLD_QUEUE_US)
    return workerTimeAt(run, machine, atUs)
  const samples = samplesOf(work)
  const sampleUs = atUs - (atUs % SAMPLING_US)
  return samples.getOrInsertComputed(sampleUs, () => workerTimeAt(run, machine, sampleUs))
}
