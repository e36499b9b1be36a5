// The requests of a day, which arrive at even intervals.

import { lookup } from '#/engine/kernel/lookup.ts'
import { msToUs } from '#/engine/kernel/time.ts'
import { startWorkloads } from '#/engine/lab/run/workloads.ts'
import { openingUsOf } from '../compiling/timing.ts'
import { BEFORE_FAULT_MS } from '../faults/derived-days.ts'
import type { ScenarioAct, SendAct } from '../faults/scenario.ts'
import { type Day, derivedFaultOf, isAimed, isDerived } from '../reading/demands.ts'
import { idsOf } from '../reading/parts.ts'
import { type DesignPlan, requestOf } from '../reading/plan.ts'
import { MIN_PER_S } from '../reading/scale-load.ts'
import type { RequestTrace } from './spans.ts'

/** Recovery is judged by the requests of this stretch. */
export const RECOVERY_WINDOW_US = 2_000_000
const MAX_UNSERVED_SHARE = 0.1

/** Whether nearly all the requests that were sent in the stretch before `toUs` have been served. */
export const isHealthy = (traces: Iterable<RequestTrace>, toUs: number): boolean => {
  const recent = [...traces].filter(({ sent }) => sent.atUs <= toUs && sent.atUs > toUs - RECOVERY_WINDOW_US)
  return recent.filter(({ op }) => op.outcome !== 'ok').length <= MAX_UNSERVED_SHARE * recent.length
}

export const ratesOf = (plan: DesignPlan, { perS = {} }: Pick<Day, 'perS'>): { readonly [request: string]: number } =>
  Object.fromEntries([...plan.requests.values()].map(({ name, perS: usual }) => [name, lookup(perS, name) ?? usual]))

/** One client that sends one kind of request. */
interface Source {
  readonly send: SendAct
  readonly intervalUs: number
  nextUs: number
}

const sourcesOf = (plan: DesignPlan, day: Day, seed: number, request: string, perS: number): readonly Source[] => {
  if (perS === 0) return []
  const startUs = openingUsOf(plan)
  const clients = idsOf(requestOf(plan, request).clients)
  const ratePerS = perS / clients.length
  const workload = {
    name: request,
    clients,
    load: { type: 'open', ratePerS, even: true } as const,
    mix: [],
    keys: [],
    neededSettings: {},
    startUs,
    endUs: Infinity,
    maxOperationsPerClient: 1,
  }
  const intervalUs = Math.max(1, msToUs(1000 / ratePerS))
  // A rare request could miss the whole day, so one is timed to meet the fault.
  const timedUs = isDerived(day) && perS < MIN_PER_S ? startUs + (msToUs(BEFORE_FAULT_MS + 1) % intervalUs) : null
  return startWorkloads([workload], clients, seed).map(({ client, nextUs }) => ({
    send: { act: 'send', request, client, counted: true },
    intervalUs,
    nextUs: client === clients[0] && timedUs !== null ? timedUs : (nextUs as number),
  }))
}

export class Traffic {
  /** When the last request is sent. It moves on while the system has not recovered. */
  endUs: number
  readonly #countedUntilUs: number
  readonly #gap: { readonly fromUs: number; readonly toUs: number } | undefined
  readonly #sources: readonly Source[]
  #next: Source | undefined

  constructor(plan: DesignPlan, day: Day, seed: number) {
    const startUs = openingUsOf(plan)
    const gap = derivedFaultOf(day)?.gap
    this.endUs = startUs + msToUs(day.lastsMs)
    this.#countedUntilUs = this.endUs
    if (gap) this.#gap = { fromUs: startUs + msToUs(gap.fromMs), toUs: startUs + msToUs(gap.toMs) }
    const rates = Object.entries(isAimed(day) ? {} : ratesOf(plan, day))
    this.#sources = rates.flatMap(([request, perS]) => sourcesOf(plan, day, seed, request, perS))
    this.#findNext()
  }

  /** Infinity once all have been sent. */
  get nextUs(): number {
    return this.#next !== undefined && this.#next.nextUs <= this.endUs ? this.#next.nextUs : Infinity
  }

  take(): ScenarioAct {
    const source = this.#next as Source
    const counted = source.nextUs <= this.#countedUntilUs
    const gap = this.#gap
    source.nextUs += source.intervalUs
    if (gap && source.nextUs > gap.fromUs && source.nextUs < gap.toUs)
      source.nextUs += source.intervalUs * Math.ceil((gap.toUs - source.nextUs) / source.intervalUs)
    this.#findNext()
    return counted ? source.send : { ...source.send, counted }
  }

  #findNext(): void {
    this.#next = undefined
    for (const source of this.#sources)
      if (this.#next === undefined || source.nextUs < this.#next.nextUs) this.#next = source
  }
}
