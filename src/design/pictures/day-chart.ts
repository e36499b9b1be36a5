// A day over time. Its clock starts with the first request.
import { pluralOf } from '#/engine/kernel/plural.ts'
import { maxBy, sum } from '#/engine/kernel/sum.ts'
import { formatDuration, msToUs } from '#/engine/kernel/time.ts'
import type { ChartOutcome, TimeChartShape, TimeSeries } from '#/engine/pictures/shapes/time-chart.ts'
import { openingMsOf, openingUsOf } from '../compiling/timing.ts'
import type { Excerpt } from '../explaining/excerpt.ts'
import { placeNameOf } from '../explaining/names.ts'
import { periodOf } from '../faults/day-cues.ts'
import { INSTANT_RESTART_MS } from '../faults/derived-days.ts'
import { isServed, skippedStepsOf } from '../judging/shares.ts'
import { type DayFault, derivedFaultOf, isAimed, subjectsOf } from '../reading/demands.ts'
import type { Part } from '../reading/parts.ts'
import type { DesignPlan, Request } from '../reading/plan.ts'
import { jobsOf } from '../running/jobs.ts'
import type { DesignRun } from '../running/run-scenario.ts'
import type { RequestTrace } from '../running/spans.ts'
import { ratesOf } from '../running/traffic.ts'
import { backlogAt } from './running-system.ts'

/** Null for a fault that strikes a replica of a database that has none. */
const labelOfFault = (plan: DesignPlan, fault: DayFault): string | null => {
  const [name = '', other = ''] = subjectsOf(fault).map(each => (plan.parts.has(each) ? each : placeNameOf(each)))
  const [id, replica] = plan.parts.get(name)?.machines.map(machine => machine.id) ?? []
  if ('crash' in fault) {
    if (fault.forMs === INSTANT_RESTART_MS) return `${id} restarts`
    const victim = fault.replica ? replica : id
    return victim ? `${victim} is down` : null
  }
  if ('destroy' in fault) return `${id} is lost with its disk`
  if ('freeze' in fault) return `${id} is frozen`
  if ('error' in fault) return `errors from ${name}`
  if ('slow' in fault) return `${name} slowed to ${formatDuration(fault.takesMs)}`
  if ('lag' in fault) return replica ? `replicas lag by ${formatDuration(fault.takesMs)}` : null
  if ('lossy' in fault) return `${fault.percent} % of messages lost at ${name}`
  if ('loses' in fault) return `${fault.percent} % lost from ${name} to ${other}`
  if ('cut' in fault) return `${name} cut off from ${other}`
  if ('isolate' in fault) return `${name} is cut off`
  return 'outage' in fault ? `${name} is down` : `a poison job in ${name}`
}

/** A poison job has no set time. It is shown from its first crash to the restart after its last. */
const shownPeriodOf = ({ plan, scenario, statusChanges }: DesignRun, fault: DayFault): readonly [number, number] => {
  if (!('poison' in fault)) return periodOf(plan, scenario.day, fault)
  const crashesMs = statusChanges.flatMap(({ job, atUs }) => (job ? atUs / 1000 : []))
  return [crashesMs[0] ?? Infinity, (crashesMs.at(-1) ?? 0) + fault.restartMs]
}

const chartFaultsOf = (run: DesignRun): TimeChartShape['faults'] =>
  (run.scenario.day.faults ?? []).flatMap(fault => {
    const [fromMs, toMs] = shownPeriodOf(run, fault)
    const openingMs = openingMsOf(run.plan)
    const label = labelOfFault(run.plan, fault)
    return label === null ? [] : { fromMs: fromMs - openingMs, toMs: toMs - openingMs, label }
  })

const INTERVALS_MS = [250, 500, 1000]
/** With this many requests in an interval, one more or less hardly shows. */
const SMOOTH_COUNT = 16

/** Requests arrive evenly, so an interval that does not hold a whole number of them would make the chart jagged. */
const intervalMsOf = ({ plan, scenario }: DesignRun, requests: readonly Request[]): number => {
  // In a shorter interval, a burst's rate would be a multiple of its size.
  if (scenario.day.burst) return 1000
  const rates = ratesOf(plan, scenario.day)
  const isSmooth = (ms: number): boolean => {
    const countOf = ({ name }: Request): number => ((rates[name] ?? 0) * ms) / 1000
    const isWhole = requests.every(request => Number.isInteger(countOf(request) / request.clients.machines.length))
    return isWhole || sum(requests.map(countOf)) >= SMOOTH_COUNT
  }
  return INTERVALS_MS.find(isSmooth) ?? 1000
}

const chartOf = (run: DesignRun, title: string, intervalMs: number, series: TimeSeries): TimeChartShape => {
  const { burst } = run.scenario.day
  const gap = derivedFaultOf(run.scenario.day)?.gap
  const changes = [
    ...(burst ? [{ atMs: 0, label: `${burst.count} ${pluralOf(burst.request)} at once` }] : []),
    ...(gap ? [{ atMs: gap.fromMs, label: 'no requests are simulated' }] : []),
  ]
  return { title, fromMs: 0, intervalMs, series, faults: chartFaultsOf(run), changes }
}

const MAX_INTERVALS = 240

/** The longest backlog among the parts, at the end of each interval. A long chart has longer intervals. */
const backlogChartOf = (
  run: DesignRun,
  title: string,
  minIntervalMs: number,
  parts: readonly Part[],
  toUs: number,
): TimeChartShape => {
  const fromUs = openingUsOf(run.plan)
  const intervalMs = minIntervalMs * Math.ceil((toUs - fromUs) / msToUs(minIntervalMs) / MAX_INTERVALS)
  const values = Array.from({ length: Math.ceil((toUs - fromUs) / msToUs(intervalMs)) }, (_, index) =>
    Math.max(...parts.map(part => backlogAt(run, part, fromUs + (index + 1) * msToUs(intervalMs)) ?? 0)),
  )
  return chartOf(run, title, intervalMs, { kind: 'values', unit: 'count', values })
}

const chartOutcomeOf = (run: DesignRun, trace: RequestTrace): ChartOutcome => {
  if (!isServed(run, trace)) return 'failed'
  return skippedStepsOf(run, trace).length > 0 ? 'degraded' : 'served'
}

/** Counts each request in the interval in which it was sent. The last interval includes its end. */
const outcomeSeriesOf = (run: DesignRun, traces: readonly RequestTrace[], intervalMs: number): TimeSeries => {
  const positionOf = (atUs: number): number => (atUs - openingUsOf(run.plan)) / msToUs(intervalMs)
  const length = Math.ceil(positionOf(run.trafficEndUs))
  const counts = Array.from({ length }, () => ({ served: 0, degraded: 0, failed: 0 }))
  for (const trace of traces) {
    const position = positionOf(trace.sent.atUs)
    const interval = counts[position === length ? length - 1 : Math.floor(position)]
    if (interval) interval[chartOutcomeOf(run, trace)]++
  }
  return { kind: 'outcomes', counts }
}

/** Jobs that are done within this time after the last request do not count as a backlog. */
const LASTING_US = 2_000_000

/**
 * The outcomes of the requests, or only of one kind if that kind went unserved. It shows a backlog instead if the harm
 * is that work piles up, or if all requests were served but their jobs took much longer.
 * Null for a run without traffic, such as an aimed one.
 */
export const dayChartOf = (run: DesignRun, excerpt: Excerpt | undefined): TimeChartShape | null => {
  const { plan, scenario, trafficEndUs } = run
  if (isAimed(scenario.day)) return null
  const cause = excerpt?.breach ? null : excerpt?.cause
  const harmed = cause && excerpt?.participants[0].trace.request
  const requests = harmed ? [harmed] : [...plan.requests.values()]
  const intervalMs = intervalMsOf(run, requests)
  if (cause?.mechanism === 'growing-queue' || cause?.mechanism === 'stuck-job') {
    const queues = plan.wires.flatMap(({ from, to, kind }) => (to === cause.part && kind === 'job' ? from : []))
    return backlogChartOf(run, `work waiting for ${cause.part.name}`, intervalMs, [...queues, cause.part], trafficEndUs)
  }
  // During the day, a request that does not count is only a probe for a promise. After it, such requests show recovery.
  const dayEndUs = openingUsOf(run.plan) + msToUs(scenario.day.lastsMs)
  const traces = [...run.traces.values()].filter(
    ({ request, isCounted, sent, ended }) =>
      requests.includes(request) && ended !== null && (isCounted || sent.atUs > dayEndUs),
  )
  const jobs = traces.flatMap(jobsOf).flatMap(({ step, done }) => (done ? { queue: step.at, doneUs: done.atUs } : []))
  const last = maxBy(jobs, ({ doneUs }) => doneUs)
  if (last && last.doneUs > trafficEndUs + LASTING_US && traces.every(trace => chartOutcomeOf(run, trace) === 'served'))
    return backlogChartOf(run, `jobs in ${last.queue.name}`, intervalMs, [last.queue], last.doneUs + LASTING_US)
  const title = harmed ? pluralOf(harmed.name) : 'requests'
  return chartOf(run, title, intervalMs, outcomeSeriesOf(run, traces, intervalMs))
}
