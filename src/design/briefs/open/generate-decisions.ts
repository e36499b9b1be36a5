// Turns the steps and parts of an open brief into decisions, and into the subjects that its board lists.

import { applyChanges } from '#/design/changing/apply-changes.ts'
import { resolveParts } from '#/design/reading/resolve-parts.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import type { Design, PartDefinition } from '#/design/reading/schema.ts'
import { designErrorsOf, errorIf, errorsAt, nameErrors, throwFirst } from '#/design/reading/validate-design.ts'
import { actionsIn, allWrittenSteps } from '#/design/reading/written-steps.ts'
import { LabError } from '#/engine/lab/definition/lab-error.ts'
import type { Brief, Decision } from '../brief-schema.ts'
import type { BriefOffer } from './offer-schema.ts'
import { partOptionsOf } from './part-options.ts'
import { addedPartsOf, stepOptionsOf } from './step-options.ts'
import type { BoardRow, BoardSubject, ChangeableRow, RefusedRow, RowKind } from './subject.ts'
import { decisionIdOf, ROW_LABELS, stepIdOf, stepLabelOf } from './subject.ts'

const validate = (design: Design, offer: BriefOffer): void => {
  throwFirst(designErrorsOf(design).map(({ path, message }) => new LabError(['design', ...path], message)))
  const steps = allWrittenSteps(design)
  const stepIds = steps.map(stepIdOf)
  const parts = Object.keys(design.parts)
  const added = actionsIn(steps).flatMap(step => Object.keys(addedPartsOf(design, step, offer)))
  throwFirst([
    ...steps.flatMap((step, index) => {
      const { kind, definition, verb, path } = step
      const id = stepIdOf(step)
      const filePath = ['design', ...path]
      return errorsAt(filePath, [
        (kind === 'group' || definition.otherwise || (verb === 'enqueue' && !definition.steps)) &&
          'an open brief has plain lists of steps; leave out "parallel", "transaction" and "otherwise", and give each "enqueue" its "steps".',
        (stepIds.indexOf(id) < index || [...parts, ...added].includes(id)) &&
          `another step or a part goes by "${id}" too, so their decisions would have one name; rename one of them.`,
      ])
    }),
    ...parts.flatMap(name =>
      errorIf(added.includes(name), ['design', 'parts', name], `a change adds a part "${name}"; rename this one.`),
    ),
    ...Object.keys(offer.undos).flatMap(id => nameErrors('step', id, stepIds, ['changes', 'undos', id])),
    ...offer.fixed.flatMap(name => nameErrors('part', name, parts, ['changes', 'fixed'])),
  ])
}

/** A default timeout depends on the steps within its call, so it would change when the learner changes those. */
const withDefaultsStated = (design: Design): Design =>
  applyChanges(
    design,
    [...planOf(design).steps.values()]
      .filter(({ undoes, action }) => undoes === null && action !== 'sequence')
      .map(({ path, timeoutMs, retries }) => ({ step: path, set: { timeoutMs, retries } })),
  )

interface SubjectOptions extends Omit<BoardSubject, 'rows'> {
  readonly options: { readonly [kind in RowKind]?: ChangeableRow | RefusedRow }
  readonly onlyWith?: string
}

const optionsOf = ({ options }: SubjectOptions) => Object.entries(options) as [RowKind, ChangeableRow | RefusedRow][]

const subjectOf = (entry: SubjectOptions): BoardSubject => ({
  id: entry.id,
  label: entry.label,
  sort: entry.sort,
  rows: optionsOf(entry).map(([kind, option]): BoardRow => {
    if ('whyNot' in option) return { kind, ...option }
    const { values, priceTag } = option
    return { kind, valueIds: values.map(({ id }) => id), ...(priceTag && { priceTag }) }
  }),
})

const decisionsOf = (entry: SubjectOptions): readonly Decision[] =>
  optionsOf(entry).flatMap(([kind, option]) => {
    if ('whyNot' in option) return []
    const { about, values, start } = option
    return {
      id: decisionIdOf(entry.id, kind),
      label: `${entry.label}: ${ROW_LABELS[kind]}`,
      about,
      row: { subject: entry.id, kind },
      values: values.toSorted((a, b) => Number(b.id === start) - Number(a.id === start)),
      ...(entry.onlyWith && { onlyWith: entry.onlyWith }),
    }
  })

/** Throws LabError. */
export const generateDecisions = (
  written: Design,
  offer: BriefOffer,
): Pick<Brief, 'design' | 'decisions' | 'subjects'> => {
  validate(written, offer)
  const design = withDefaultsStated(written)
  const steps = actionsIn(allWrittenSteps(design))
  const parts: Design['parts'] = Object.assign(
    {},
    design.parts,
    ...steps.map(step => addedPartsOf(design, step, offer)),
  )
  const entries: readonly SubjectOptions[] = [
    ...steps.map(
      (step): SubjectOptions => ({
        id: stepIdOf(step),
        label: stepLabelOf(step),
        sort: 'step',
        options: stepOptionsOf(planOf(design), offer, step),
      }),
    ),
    ...[...resolveParts({ ...design, parts }).values()].map(
      (part): SubjectOptions => ({
        id: part.name,
        label: part.name,
        sort: 'part',
        options: partOptionsOf(part, parts[part.name] as PartDefinition, offer),
        ...(!Object.hasOwn(design.parts, part.name) && { onlyWith: part.name }),
      }),
    ),
  ]
  return { design, decisions: entries.flatMap(decisionsOf), subjects: entries.map(subjectOf) }
}
