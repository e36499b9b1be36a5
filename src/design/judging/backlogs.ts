// The calm day and the peak stand for a load that lasts much longer than their runs. A growing queue would fail them
// in the end, so this compares the work that arrives with what each part can do.

import { groupBy } from '#/engine/kernel/group-by.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { NOTE_TEXTS } from '#/engine/kernel/trace-texts.ts'
import type { App, Database, Machine } from '../reading/parts.ts'
import { partsOfKind } from '../reading/plan.ts'
import { type EnqueuedJob, isInJob, jobsOf } from '../running/jobs.ts'
import { tracesOf } from '../running/observations.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import { noteOf, type RequestTrace, type Span } from '../running/spans.ts'
import { ratesOf } from '../running/traffic.ts'
import type { Shortfall } from './harm.ts'

/** A part in front of which work piles up. */
export interface Backlog {
  readonly part: string
  /** The workers of an app, or the queries a second of a database. Null if the backlog is of jobs that always fail. */
  readonly needed: number | null
  readonly available: number
}

export type BacklogFinding = { readonly backlog: Backlog; readonly harm: Shortfall }

/** The requests a second that each trace represents. Only the second half of a run counts, when caches are warm. */
const weightsOf = (run: DesignRun): ReadonlyMap<RequestTrace, number> =>
  new Map(
    Object.entries(ratesOf(run.plan, run.scenario.day)).flatMap(([name, perS]) => {
      const traces = tracesOf(run, name).filter(({ isCounted }) => isCounted)
      const later = traces.slice(Math.floor(traces.length / 2))
      return later.map(trace => [trace, perS / later.length] as const)
    }),
  )

interface Load {
  readonly weights: ReadonlyMap<RequestTrace, number>
  spansTo(machine: Machine): readonly Span[]
}

const demandOf = (spans: readonly Span[], { weights }: Load, workOf: (span: Span) => number): number =>
  sum(spans.map(span => (weights.get(span.trace) ?? 0) * workOf(span)))

export const workerSecondsOf = ({ started, finished, to: { part } }: Span): number =>
  started && finished ? (finished.atUs - started.atUs) / 1e6 + (part.kind === 'app' ? part.restMs / 1000 : 0) : 0

const findingAt = (spans: readonly Span[], backlog: Backlog): readonly BacklogFinding[] => {
  const last = spans.findLast(({ trace }) => trace.isCounted)
  if (last === undefined || (backlog.needed ?? 0) <= backlog.available) return []
  return [{ backlog, harm: { kind: 'pile-up', trace: last.trace, spans, last } }]
}

const findingsAtApp = (load: Load, app: App): readonly BacklogFinding[] => {
  const all = app.machines.flatMap(load.spansTo)
  const takesJobs = all.some(({ kind }) => kind === 'delivery')
  // A full queue has stopped growing, and its refusals show in the shares.
  if (!takesJobs && all.some(span => noteOf(span, NOTE_TEXTS.queueFull))) return []
  // Callers keep to the machines of their own place, but a queue hands its jobs to any.
  const pools = takesJobs ? [app.machines] : [...groupBy(app.machines, ({ place }) => place).values()]
  return pools
    .flatMap(machines => {
      const spans = machines.flatMap(load.spansTo)
      const needed = demandOf(spans, load, workerSecondsOf)
      return findingAt(spans, { part: app.name, needed, available: app.workers * machines.length })
    })
    .slice(0, 1)
}

const findingsAtDatabase = (load: Load, part: Database): readonly BacklogFinding[] =>
  part.machines
    .flatMap(machine => {
      const spans = load.spansTo(machine)
      const needed = demandOf(spans, load, () => 1)
      return part.capacity ? findingAt(spans, { part: part.name, needed, available: part.capacity.perS }) : []
    })
    .slice(0, 1)

const stuckJobsOf = (run: DesignRun, where: 'queue' | 'dead letters'): readonly BacklogFinding[] => {
  const isStuck = ({ done, deadLetter }: EnqueuedJob): boolean =>
    done === null && where === (deadLetter === undefined ? 'queue' : 'dead letters')
  const stuck = [...run.traces.values()].flatMap(trace =>
    jobsOf(trace).flatMap(job => (isStuck(job) ? { trace, job } : [])),
  )
  return [...groupBy(stuck, ({ job }) => job.step.at)].map(([part, [{ trace, job }]]) => ({
    backlog: { part: part.name, needed: null, available: 0 },
    harm: { kind: 'stuck-job', trace, job },
  }))
}

/** An overloaded database also keeps its callers' workers busy, so only the database is reported. */
const overloadsOf = (run: DesignRun, counts: (span: Span) => boolean): readonly BacklogFinding[] => {
  const load: Load = { weights: weightsOf(run), spansTo: machine => (run.spansTo.get(machine) ?? []).filter(counts) }
  const atDatabases = partsOfKind(run.plan, 'database').flatMap(part => findingsAtDatabase(load, part))
  return atDatabases.length > 0 ? atDatabases : partsOfKind(run.plan, 'app').flatMap(app => findingsAtApp(load, app))
}

/** The backlogs that fail a day. At a peak, jobs may wait in their queue, because that is what it is for. */
export const backlogsOf = (run: DesignRun): readonly BacklogFinding[] => {
  const kind = run.scenario.day.origin?.kind
  if (kind === 'peak') return overloadsOf(run, span => !isInJob(span))
  if (kind !== 'calm') return []
  if (run.ending === 'stalled') return stuckJobsOf(run, 'queue')
  // A job that waits too long for a worker becomes a dead letter too, and then the overload is the cause.
  const overloads = overloadsOf(run, () => true)
  return overloads.length > 0 ? overloads : stuckJobsOf(run, 'dead letters')
}

/** The work that piles up at a peak if jobs count too. */
export const peakBacklogsOf = (run: DesignRun): readonly Backlog[] =>
  run.scenario.day.origin?.kind === 'peak' ? overloadsOf(run, () => true).map(({ backlog }) => backlog) : []
