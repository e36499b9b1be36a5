import type { Revision } from '#/design/changing/apply-changes.ts'
import { deriveDays } from '#/design/faults/derived-days.ts'
import { DEFAULT_SERVED_PERCENT } from '#/design/reading/defaults.ts'
import type { AimedFaultKind, DataPromise, Demands } from '#/design/reading/demands.ts'
import { derivedFaultOf, isAboutReads } from '#/design/reading/demands.ts'
import type { DesignPlan } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { type ScaledDesign, scaleLoad } from '#/design/reading/scale-load.ts'
import type { Design } from '#/design/reading/schema.ts'
import { canBeRefused } from '#/design/reading/steps.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import type { OwnDesignFile } from './own-design-schema.ts'

/** A user's system, with the days that follow from its parts. Its `design` is what is run, and may be scaled. */
export interface OwnDesign extends Demands, ScaledDesign {
  readonly title: string
  readonly file: OwnDesignFile
  readonly promises: OwnDesignFile['promises']
  /** The design before it was scaled. */
  readonly written: Design
  readonly peak: number
  /** The titles of the days on which only the promises count. */
  readonly accepted: readonly string[]
  /** Rewrites the file's text. Throws ContentError if that leaves no legal design. */
  patchedTo(file: OwnDesignFile, origins: Revision['origins']): Patched
}

export interface Patched {
  /** Read from the patched file. */
  readonly own: OwnDesign
  /** A unified diff, for `git apply` in the file's folder. */
  readonly patch: string
  /** The lines of the patch, without its header. */
  readonly difference: readonly string[]
  /** False for a file in UTF-16, or with lines that end in a lone CR. Its patch is for the text as it was read. */
  readonly isApplicable: boolean
}

/** Every kind of promise meets every aimed fault that could break it. */
export const aimedFaultsFor = (plan: DesignPlan, promises: readonly DataPromise[]): readonly AimedFaultKind[] => {
  const steps = [...plan.steps.values()]
  const canDecline = steps.some(canBeRefused)
  const writes = steps.some(({ action, target }) => action !== 'read' && target.kind === 'database')
  const isContended = promises.some(promise => 'keeps' in promise || 'withinStock' in promise)
  const when = (applies: boolean, ...kinds: readonly AimedFaultKind[]): readonly AimedFaultKind[] =>
    applies ? kinds : []
  return [
    'lost-answers',
    'crashes',
    ...when(writes, 'failovers'),
    ...when(canDecline, 'declines'),
    'errors',
    'delays',
    ...when(isContended, 'races', 'partitions'),
    ...when(promises.some(isAboutReads), 'stale-reads', 'later-reads'),
    'long-faults',
  ]
}

/** The file must have no errors. Throws LabError if its load cannot be scaled. */
export const deriveOwnDesign = (file: OwnDesignFile): Omit<OwnDesign, 'patchedTo'> => {
  const { title, peak, served, promises, accepted, ...written } = file
  const [byKind, others] = typeof served === 'number' ? [{}, served] : [served, DEFAULT_SERVED_PERCENT]
  const scaled = scaleLoad(written, peak)
  const days = deriveDays(planOf(scaled.design), peak)
  return {
    ...scaled,
    file,
    title,
    written,
    peak,
    days,
    served: Object.fromEntries(
      Object.keys(written.requests).map(name => [name, lookup<number>(byKind, name) ?? others]),
    ),
    promises,
    aimed: promises.length === 0 ? [] : aimedFaultsFor(planOf(written), promises),
    accepted: days.flatMap(day =>
      accepted.some(name => name === day.title || name === derivedFaultOf(day)?.part) ? day.title : [],
    ),
  }
}
