// The changes that the review tries as remedies, and that the board of an open brief offers as decisions.
import { valueAt } from '#/engine/kernel/fields-of.ts'
import { copyJson, type Json } from '#/engine/kernel/json.ts'
import { type DefinitionPath, LabError } from '#/engine/lab/definition/lab-error.ts'
import { planOf } from '../reading/resolve-plan.ts'
import type { Design } from '../reading/schema.ts'
import {
  actionsIn,
  allWrittenSteps,
  CALL_OPTIONS,
  isInTransaction,
  isSamePath,
  WRITE_VERBS,
  type WrittenStep,
} from '../reading/written-steps.ts'

/** Null removes a key, so that its default applies. */
export type Settings = { readonly [key: string]: Json }

/** `step` is a path in the design as it was before any change. */
export type DesignChange =
  | { readonly part: string; readonly set: Settings }
  | { readonly step: DefinitionPath; readonly set: Settings }
  | { readonly step: DefinitionPath; readonly moveTo: 'before' | 'after'; readonly other: DefinitionPath }
  | { readonly step: DefinitionPath; readonly defer: 'queue' | 'outbox'; readonly withRest: boolean }
  | { readonly step: DefinitionPath; readonly commitWith: DefinitionPath }
  | { readonly step: DefinitionPath; readonly cacheMs: number }

/** A part or a step of the draft, which changes may edit. */
type Entry = { [key: string]: Json | undefined }

interface Draft {
  readonly original: Design
  readonly design: Design
  readonly parts: { [name: string]: Entry }
}

/** The parts that a change adds are named after the step or the database that they serve. */
export const addedPartsFor = (name: string) =>
  ({ queue: `${name}-queue`, workers: `${name}-workers`, cache: `${name}-cache` }) as const

const assign = (entry: Entry | undefined, settings: Settings): void => {
  if (entry === undefined) return
  for (const [key, value] of Object.entries(settings))
    if (value === null) delete entry[key]
    else entry[key] = copyJson(value)
}

/** Where a step is in the draft, after the changes so far. */
const locate = ({ design }: Draft, step: Entry) => {
  const written = allWrittenSteps(design).find(({ definition }) => (definition as object) === step) as WrittenStep
  const list = valueAt(design, written.path.slice(0, -1)) as Entry[]
  return { ...written, list, index: list.indexOf(step) }
}

const remove = (draft: Draft, step: Entry): Entry => {
  const { list, index } = locate(draft, step)
  return list.splice(index, 1)[0] as Entry
}

/** The commit carries a write, so the write's options go to its transaction. */
const joinTransaction = (draft: Draft, write: Entry, member: Entry): void => {
  const { list, index, path } = locate(draft, write)
  for (const option of CALL_OPTIONS) delete member[option]
  if (isInTransaction(path)) list.push(member)
  else if ('transaction' in write) (write.transaction as Entry[]).push(member)
  else {
    const options = Object.entries(write).filter(([key]) => CALL_OPTIONS.includes(key))
    for (const [key] of options) delete write[key]
    list[index] = { transaction: [write, member] as Json, ...Object.fromEntries(options) }
  }
}

/** A new part is put in the place of the app that uses it. */
const placesFor = ({ original }: Draft, path: DefinitionPath): Settings => {
  const step = [...planOf(original).steps.values()].find(each => isSamePath(each.path, path))
  const place = step?.runner.machines[0].place
  return place === undefined ? {} : { in: [place] }
}

/** Turns a step into a job of a new queue, unless it is an `enqueue` already, and puts that into an outbox if asked. */
const defer = (draft: Draft, step: Entry, change: Extract<DesignChange, { defer: string }>): void => {
  const { list, index, name, verb, path } = locate(draft, step)
  if (verb !== 'enqueue') {
    const { queue, workers } = addedPartsFor(name)
    const places = placesFor(draft, change.step)
    draft.parts[queue] ??= { kind: 'queue', to: workers, ...places }
    draft.parts[workers] ??= { kind: 'app', ...places }
    const steps = list.splice(index, change.withRest ? Infinity : 1) as Json
    list.splice(index, 0, { enqueue: queue, steps })
  } else step.steps ??= list.splice(index + 1) as Json
  const job = list[index] as Entry
  if (change.defer === 'queue') return
  job.outbox = true
  const write = list.slice(0, index).findLast(each => [...WRITE_VERBS, 'transaction'].some(key => key in each))
  if (isInTransaction(path)) for (const option of CALL_OPTIONS) delete job[option]
  else if (write) joinTransaction(draft, write, remove(draft, job))
  else throw new LabError(change.step, `an outbox shares the transaction of a write, and none comes before "${name}".`)
}

/** The writes of the value go through the cache too, so that they delete its entry. */
const addCache = (draft: Draft, step: Entry, change: Extract<DesignChange, { cacheMs: number }>): void => {
  const { at, read: name } = step as { at: string; read: string }
  const { cache } = addedPartsFor(at)
  draft.parts[cache] ??= { kind: 'cache', of: at, ttlMs: change.cacheMs, ...placesFor(draft, change.step) }
  const writes = actionsIn(allWrittenSteps(draft.design)).filter(
    each => each.verb === 'write' && each.name === name && each.at === at,
  )
  for (const user of [step, ...writes.map(({ definition }) => definition as object as Entry)])
    assign(user, { at: cache, primary: null })
}

export interface Revision {
  readonly design: Design
  /** The path in the original design of each step of `design` that is not new. */
  readonly origins: ReadonlyMap<unknown, DefinitionPath>
}

/** Applies the changes in order. A change to a part that is not there does nothing. Throws LabError. */
export const revise = (original: Design, changes: readonly DesignChange[]): Revision => {
  const design = copyJson(original)
  const draft = { original, design, parts: design.parts as Draft['parts'] }
  const steps = allWrittenSteps(design)
  const entries = new Map(steps.map(({ path, definition }) => [path.join(), definition as object]))
  const entryAt = (path: DefinitionPath): Entry => entries.get(path.join()) as Entry
  for (const change of changes) {
    if ('set' in change) assign('part' in change ? draft.parts[change.part] : entryAt(change.step), change.set)
    else if ('defer' in change) defer(draft, entryAt(change.step), change)
    else if ('cacheMs' in change) addCache(draft, entryAt(change.step), change)
    else if ('commitWith' in change)
      joinTransaction(draft, entryAt(change.commitWith), remove(draft, entryAt(change.step)))
    else {
      const step = remove(draft, entryAt(change.step))
      const { list, index } = locate(draft, entryAt(change.other))
      list.splice(index + Number(change.moveTo === 'after'), 0, step)
    }
  }
  return { design, origins: new Map(steps.map(({ definition, path }) => [definition, path])) }
}

export const applyChanges = (original: Design, changes: readonly DesignChange[]): Design =>
  revise(original, changes).design
