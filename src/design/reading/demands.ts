// What a design has to withstand: days with their faults, promises, and aimed faults.
import type * as z from 'zod'
import { lookup } from '#/engine/kernel/lookup.ts'
import type { DeepReadonly } from '#/engine/lab/definition/deep-readonly.ts'
import type { aimedFaultSchema, daySchema, promiseSchema, stepPromiseSchema } from './demands-schema.ts'

export type DayDefinition = DeepReadonly<z.infer<typeof daySchema>>
export type DayFault = NonNullable<DayDefinition['faults']>[number]
export type StepPromise = DeepReadonly<z.infer<typeof stepPromiseSchema>>
export type DataPromise = DeepReadonly<z.infer<typeof promiseSchema>> | StepPromise
export type ReadPromise = Extract<DataPromise, { freshMs: number } | { seesOwn: string }>
/** A brief cannot ask for `long-faults`, because its author chooses the length of each fault. */
export type AimedFaultKind = z.infer<typeof aimedFaultSchema> | 'long-faults'

export const isAboutReads = (promise: DataPromise): promise is ReadPromise =>
  'freshMs' in promise || 'seesOwn' in promise

export const isAboutStep = (promise: DataPromise): promise is StepPromise => 'awaits' in promise || 'tries' in promise

/** How long a read may be out of date. */
export const freshMsOf = (promise: DataPromise): number => ('freshMs' in promise ? promise.freshMs : 0)

export const stepNameOf = (promise: StepPromise): string => ('awaits' in promise ? promise.awaits : promise.tries)

/** The `every` of a promise about the requests whose clients got an OK. */
export const CONFIRMED = 'confirmed'

/** The one fault of a day that has been derived from a file's parts. */
interface DerivedFault {
  readonly kind: 'fault'
  /** The part that fails. Null if the fault strikes places. */
  readonly part: string | null
  /** For how much longer requests are sent if the system has not recovered by the end. They do not count. */
  readonly recoveryMs: number
  /** The middle of a very long fault, in which no requests are sent, counted from the first request. */
  readonly gap: { readonly fromMs: number; readonly toMs: number } | null
  /** What is added to a stock, by its item, to make up for the sales before the fault. */
  readonly topUps: { readonly [item: string]: number }
}

export interface Day extends DayDefinition {
  /**
   * Undefined for a day that a brief's author has written. An `aimed` day has no traffic, and gets its requests from
   * cues. `calm` and `peak` run for seconds, but are judged as if they went on: calm for ever, and a peak for a while.
   */
  readonly origin?: { readonly kind: 'aimed' | 'calm' | 'peak' } | DerivedFault
}

/** The fields of a day that affect the machines' options. */
export type DaySetup = Pick<Day, 'stock' | 'origin'>

export const isAimed = ({ origin }: Pick<Day, 'origin'>): boolean => origin?.kind === 'aimed'

/** Whether the review has derived the day from a user's file, rather than an author having written it. */
export const isDerived = ({ origin }: Day): boolean => origin !== undefined && origin.kind !== 'aimed'

export const derivedFaultOf = ({ origin }: Pick<Day, 'origin'>): DerivedFault | undefined =>
  origin?.kind === 'fault' ? origin : undefined

export const stockOn = (day: DaySetup, take: { name: string; stock: number }): number =>
  day.stock ?? take.stock + (lookup(derivedFaultOf(day)?.topUps ?? {}, take.name) ?? 0)

export interface Demands {
  readonly days: readonly Day[]
  /** The percentage of each kind of request that has to be served on every day that does not say otherwise. */
  readonly served: { readonly [request: string]: number }
  readonly promises: readonly DataPromise[]
  readonly aimed: readonly AimedFaultKind[]
}

export const servedOn = (day: Day, served: Demands['served']): Demands['served'] => ({ ...served, ...day.served })

/** The parts or places that a fault strikes. */
export const subjectsOf = (fault: DayFault): readonly string[] => {
  if ('cut' in fault) return fault.cut
  if ('loses' in fault) return fault.loses
  return Object.values(fault).filter(value => typeof value === 'string')
}
