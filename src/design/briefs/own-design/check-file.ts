// Whether the parts, steps and demands of a user's file fit together.

import { deriveDays } from '#/design/faults/derived-days.ts'
import { CONFIRMED, type DataPromise } from '#/design/reading/demands.ts'
import { limitErrorsOf } from '#/design/reading/limits.ts'
import type { DesignPlan } from '#/design/reading/plan.ts'
import { readsAndWritesOf } from '#/design/reading/promised-steps.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { promiseErrorsOf } from '#/design/reading/validate-demands.ts'
import { designErrorsOf, errorIf, errorsAt, nameErrors, referenceErrorsOf } from '#/design/reading/validate-design.ts'
import { allWrittenSteps } from '#/design/reading/written-steps.ts'
import { fieldsOf } from '#/engine/kernel/fields-of.ts'
import { LabError } from '#/engine/lab/definition/lab-error.ts'
import type { OwnDesignFile } from './own-design-schema.ts'
import type { FileShape } from './read-shape.ts'

const placeErrorsOf = ({ design, parts, places }: DesignPlan): readonly LabError[] => [
  ...places.flatMap(place =>
    errorIf(parts.has(place), ['parts', place], `"${place}" is both a part and a place; rename one of them.`),
  ),
  ...[...parts.values()].flatMap(({ name, kind, machines }) => {
    const emptyPlace = design.parts[name]?.in?.[machines.length]
    const remedy = kind === 'app' || kind === 'database' ? 'raise "count"' : 'give each place a part of its own'
    return errorIf(emptyPlace, ['parts', name, 'in'], `"${name}" has no machine left for ${emptyPlace}; ${remedy}.`)
  }),
  ...Object.keys(design.distances ?? {})
    .filter(pair => new Set(pair.split('|')).size === 1)
    .map(pair => new LabError(['distances', pair], 'this is the same place twice; name two different ones.')),
]

const ownPromiseErrorsOf = (
  plan: DesignPlan,
  promises: readonly DataPromise[],
  days: readonly string[],
): readonly LabError[] =>
  promises.flatMap((promise, index) => {
    const path = ['promises', index]
    const errors = promiseErrorsOf(plan, promise, path)
    const isRepeated = promises.findIndex(({ says }) => says === promise.says) < index
    const isNeverWritten = errors.length === 0 && 'freshMs' in promise && readsAndWritesOf(plan, promise).length === 0
    return [
      ...errors,
      ...errorsAt(path, [
        isRepeated && 'an earlier promise says the same; reword one of them.',
        isNeverWritten &&
          `nothing writes what "${promise.request}" reads, so it is never out of date; add a request that does.`,
      ]),
      ...(promise.accepted ?? []).flatMap((day, at) => nameErrors('day', day, days, [...path, 'accepted', at])),
    ]
  })

/** Checks only the names in the promises, for a design that is too broken to have a plan. */
const promiseNameErrorsOf = (file: OwnDesignFile): readonly LabError[] => {
  const requests = Object.keys(file.requests)
  const allSteps = allWrittenSteps(file)
  return (file.promises ?? []).flatMap(({ request = requests[0] ?? '', ...rule }, index) => {
    const path = ['promises', index]
    if (!requests.includes(request)) return nameErrors('request', request, requests, path)
    const steps = allSteps.filter(step => step.path[1] === request)
    // A step whose verb could not be read may be the one that the promise names.
    if (steps.some(({ verb }) => verb === undefined)) return []
    const names = [...new Set(steps.map(({ name }) => name))]
    return Object.entries(rule).flatMap(([key, name]) =>
      typeof name === 'string' && name !== CONFIRMED && key !== 'says' && key !== 'unless'
        ? nameErrors('step', name, names, path)
        : [],
    )
  })
}

const fitErrorsOf = ({ file, isWhole }: FileShape): readonly LabError[] => {
  const { parts, requests, served, peak, promises, accepted } = file
  if (!parts || !requests) return []
  const dangling = referenceErrorsOf(file)
  const unknown = Object.keys(fieldsOf(served)).flatMap(name =>
    nameErrors('request', name, Object.keys(requests), ['served', name]),
  )
  if (!isWhole || dangling.length > 0) return [...dangling, ...promiseNameErrorsOf(file), ...unknown]
  const plan = planOf(file)
  const titles = deriveDays(plan, peak).map(day => day.title)
  return [
    ...designErrorsOf(file),
    ...limitErrorsOf(plan),
    ...placeErrorsOf(plan),
    ...ownPromiseErrorsOf(plan, promises, titles),
    ...unknown,
    ...accepted.flatMap((name, index) =>
      plan.parts.has(name) ? [] : nameErrors('day', name, titles, ['accepted', index]),
    ),
  ]
}

/** Where the schema has found a mistake, later errors are left out, because its placeholder may have caused them. */
export const errorsOfFile = (shape: FileShape): readonly LabError[] => {
  const isAtMistake = ({ path }: LabError): boolean =>
    shape.errors.some(error => path.every((key, index) => key === (error.path[index] ?? key)))
  return [...shape.errors, ...fitErrorsOf(shape).filter(error => !isAtMistake(error))]
}
