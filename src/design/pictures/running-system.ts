// The diagram at one moment of a run. It shows what was recorded, and knows nothing of the faults.
import { groupBy } from '#/engine/kernel/group-by.ts'
import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import { mean, sum } from '#/engine/kernel/sum.ts'
import type { SystemMachine, SystemPart, SystemShape, SystemWire } from '#/engine/pictures/shapes/system.ts'
import { placeNameOf } from '../explaining/names.ts'
import type { Rates } from '../reading/offered-load.ts'
import { type App, failsOver, type Machine, type Part } from '../reading/parts.ts'
import { type DesignPlan, partOf } from '../reading/plan.ts'
import { jobsOf } from '../running/jobs.ts'
import { type Period, primaryAt, spansToPart } from '../running/observations.ts'
import type { DesignRecording } from '../running/recorder.ts'
import { answerOf, endUsOf, outcomeOf, type Span, wasRedirected } from '../running/spans.ts'
import { plannedLoadsOf, plannedSystemOf } from './planned-system.ts'

/** Loads are measured over this time, so a count within it is a rate. */
const WINDOW_US = 1_000_000
/** From this load on, a database keeps its callers waiting, so they send it less than their requests need. */
const SATURATED = 0.9
/** A wire is drawn as failing if more than this share of its recent calls failed. */
const FAILING_SHARE = 0.1
/** An overload is attributed to one place if every other place has less than this share of that place's load. */
const BUSY_SHARE = 0.5

/** The second before the moment, or the first second of the traffic. */
const windowAt = ({ traces }: DesignRecording, atUs: number): Period => {
  const [first] = traces.values()
  const fromUs = Math.max(Math.min(atUs, first?.sent.atUs ?? 0), atUs - WINDOW_US)
  return { fromUs, toUs: fromUs + WINDOW_US }
}

const isIn = (atUs: number, { fromUs, toUs }: Period): boolean => fromUs <= atUs && atUs < toUs

/** The calls that a part was sent in the second over which the diagram's loads are measured. */
export const recentSpansTo = (run: DesignRecording, part: Part, atUs: number): readonly Span[] => {
  const window = windowAt(run, atUs)
  return spansToPart(run, part).filter(({ sent }) => isIn(sent.atUs, window))
}

const statusAt = ({ statusChanges }: DesignRecording, machine: Machine, atUs: number): SystemMachine['state'] => {
  const status = statusChanges.findLast(change => change.machine === machine && change.atUs <= atUs)?.status ?? 'up'
  return status === 'paused' ? 'frozen' : status
}

/** When its machine had answered it, given it up, or lost it in a crash. */
const leftUsOf = ({ statusChanges }: DesignRecording, { to, arrived, finished }: Span): number =>
  finished?.atUs ??
  statusChanges.find(
    ({ machine, status, index }) => machine === to && status === 'down' && index > (arrived?.index ?? 0),
  )?.atUs ??
  Infinity

const waitingAt = (run: DesignRecording, machine: Machine, atUs: number): number => {
  const present = (run.spansTo.get(machine) ?? []).filter(
    span => (span.arrived?.atUs ?? Infinity) <= atUs && leftUsOf(run, span) > atUs,
  )
  if (machine.part.kind === 'app') return present.filter(({ started }) => (started?.atUs ?? Infinity) > atUs).length
  return Math.max(0, present.length - 1)
}

const unfinishedJobsOf = memoizeWeakly(({ traces }: DesignRecording) =>
  [...traces.values()].flatMap(jobsOf).map(({ step, queued, done, deadLetter }) => ({
    queue: step.at,
    fromUs: queued.atUs,
    toUs: (done ?? deadLetter)?.atUs ?? Infinity,
  })),
)

/** The jobs that a queue holds, or the calls that wait at another part. Undefined for a part at which none can wait. */
export const backlogAt = (run: DesignRecording, part: Part, atUs: number): number | undefined => {
  if (part.kind === 'queue') return unfinishedJobsOf(run).filter(job => job.queue === part && isIn(atUs, job)).length
  const hasLimit = part.kind === 'app' || (part.kind === 'database' && part.capacity !== null)
  return hasLimit ? sum(part.machines.map(machine => waitingAt(run, machine, atUs))) : undefined
}

/** How long such calls keep a worker, going by those that got one in the window, or else before or after it. */
const serviceUsOf = (spans: readonly Span[], { fromUs, toUs }: Period): number => {
  const periods = spans.flatMap(({ started, finished }) =>
    started && finished ? { fromUs: started.atUs, toUs: finished.atUs } : [],
  )
  const samples = [
    periods.filter(period => isIn(period.fromUs, { fromUs, toUs })),
    periods.filter(period => isIn(fromUs, period)),
    periods.filter(period => period.fromUs >= toUs).slice(0, 1),
  ]
  const sample = samples.find(({ length }) => length > 0)
  return sample ? mean(sample.map(period => period.toUs - period.fromUs)) : 0
}

/** By Little's law: what arrives in a second, times how long each keeps its worker. Those that get none count too. */
const loadOfServers = (
  run: DesignRecording,
  { workers, restMs }: App,
  machines: readonly Machine[],
  atUs: number,
): number => {
  const window = windowAt(run, atUs)
  const countOf = (spans: readonly Span[]): number =>
    spans.filter(({ arrived }) => arrived && isIn(arrived.atUs, window)).length
  const kinds = groupBy(spansToPart(run, { machines }), ({ step, trace }) => step ?? trace.request)
  const workUs = [...kinds.values()].map(spans => {
    // A queue holds its jobs back until a worker is free, so they count from when they reach the queue.
    const [{ kind, from, step }] = spans
    const queued = kind === 'delivery' ? (run.spansTo.get(from) ?? []).filter(span => span.step === step) : []
    return Math.max(countOf(spans), countOf(queued)) * (serviceUsOf(spans, window) + 1000 * restMs)
  })
  return sum(workUs) / (WINDOW_US * workers * machines.length)
}

const messagesPerSAt = (run: DesignRecording, machine: Machine, atUs: number): number => {
  const window = windowAt(run, atUs)
  const queries = (run.spansTo.get(machine) ?? []).filter(({ arrived }) => arrived && isIn(arrived.atUs, window))
  const fromPeers = run.peerMessages.filter(message => message.to === machine && isIn(message.atUs, window))
  return queries.length + fromPeers.length
}

const ratesAt = (plan: DesignPlan, run: DesignRecording, atUs: number): Rates => {
  const window = windowAt(run, atUs)
  const recent = [...run.traces.values()].filter(({ sent }) => isIn(sent.atUs, window))
  return Object.fromEntries(
    [...plan.requests.values()].map(request => [request.name, recent.filter(each => each.request === request).length]),
  )
}

/** The name of the place that all these machines of a part are in, if the part is in other places too. */
export const solePlaceOf = (machines: readonly Machine[]): string | undefined => {
  const [first] = machines
  if (first?.place === undefined) return undefined
  const isThere = ({ place }: Machine): boolean => place === first.place
  return machines.every(isThere) && !first.part.machines.every(isThere) ? placeNameOf(first.place) : undefined
}

const loadAt = (
  plan: DesignPlan,
  run: DesignRecording,
  part: Part,
  atUs: number,
): Pick<SystemPart, 'load' | 'loadIn'> => {
  const up = part.machines.filter(machine => statusAt(run, machine, atUs) === 'up')
  if (part.kind === 'app') {
    // Callers keep to the servers of their own place, so the busiest place counts. A queue hands its jobs to any.
    const takesJobs = plan.wires.some(({ to, kind }) => to === part && kind === 'job')
    const pools = [...groupBy(up, ({ place }) => (takesJobs ? undefined : place)).values()].map(machines => ({
      machines,
      load: loadOfServers(run, part, machines, atUs),
    }))
    const load = Math.max(0, ...pools.map(pool => pool.load))
    const busy = pools.filter(pool => pool.load >= BUSY_SHARE * load).flatMap(({ machines }) => machines)
    return { load, loadIn: load >= 1 ? solePlaceOf(busy) : undefined }
  }
  const capacity = part.kind === 'database' && part.capacity ? part.capacity.perS : Infinity
  const measured = Math.max(0, ...up.map(machine => messagesPerSAt(run, machine, atUs))) / capacity
  const needed = measured < SATURATED ? 0 : (plannedLoadsOf(plan, ratesAt(plan, run, atUs)).get(part) ?? 0)
  return { load: Math.max(measured, needed) }
}

/** An answer that is lost because its caller has crashed says nothing about the wire. */
const hasLostCaller = ({ loss }: Span): boolean => loss?.leg === 'answer' && loss.reason === 'receiver-down'

/** A call that is lost counts from when it is lost, and not only when its caller gives up. */
const troubleOf = (
  run: DesignRecording,
  from: Part,
  to: Part,
  atUs: number,
): Pick<SystemWire, 'trouble' | 'troubleIn'> => {
  const window = { fromUs: atUs - WINDOW_US / 2, toUs: atUs + 1 }
  const ended = spansToPart(run, to).filter(
    span =>
      span.from.part === from &&
      !hasLostCaller(span) &&
      isIn(Math.min(span.loss?.atUs ?? Infinity, endUsOf(span)), window),
  )
  const cut = ended.filter(({ loss }) => loss?.reason === 'cut')
  const failed = ended.filter(
    span =>
      span.timedOut !== null || outcomeOf(span) === 'unknown' || (answerOf(span) === 'failed' && !wasRedirected(span)),
  )
  if (cut.length === 0 && failed.length <= FAILING_SHARE * ended.length) return {}
  return {
    trouble: cut.length > 0 ? 'cut' : 'failing',
    troubleIn: solePlaceOf([...cut, ...failed].map(span => span.from)),
  }
}

/** `rates` are those that the clients' boxes state. A load is what the part is offered, and so can exceed 1. */
export const runningSystemOf = (
  plan: DesignPlan,
  run: DesignRecording,
  atUs: number,
  rates: Rates = {},
): SystemShape => {
  const planned = plannedSystemOf(plan, rates, false)
  return {
    ...planned,
    parts: planned.parts.map(box => {
      const part = partOf(plan, box.id)
      const { load, loadIn } = box.load === undefined ? box : loadAt(plan, run, part, atUs)
      const machines = box.machines.map((drawn, index): SystemMachine => {
        const machine = part.machines[index] as Machine
        const status = statusAt(run, machine, atUs)
        const mayBeFull = part.kind === 'app' || (load ?? 0) >= 1
        return {
          ...drawn,
          state: status === 'up' && mayBeFull && waitingAt(run, machine, atUs) > 0 ? 'full' : status,
          isPrimary: failsOver(part) && primaryAt(run, part, atUs) === machine,
        }
      })
      // Workers that are stuck, or are working off a backlog, are busy however little has just arrived.
      const fullShare = machines.filter(({ state }) => state === 'full').length / machines.length
      return {
        ...box,
        machines,
        load: load === undefined ? load : Math.max(load, fullShare),
        loadIn,
        waiting: backlogAt(run, part, atUs),
      }
    }),
    wires: planned.wires.map(wire => ({
      ...wire,
      ...troubleOf(run, partOf(plan, wire.from), partOf(plan, wire.to), atUs),
    })),
  }
}
