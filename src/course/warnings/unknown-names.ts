import { OPERATION_KINDS } from '../../kernel/operation.ts'
import { isLikelyTypo, sortBySimilarity } from '../../kernel/suggestion.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import type { RunInputs } from '../../lab/run/run-state.ts'
import { DEFAULT_SENTENCES, FINDING_SENTENCES } from '../../lab/story/default-sentences.ts'
import type { NameReference } from './name-references.ts'
import { type ObservedNames, observeNames } from './observed-names.ts'

type Reference = Pick<NameReference, 'kind' | 'name'>

const REQUEST_EVENTS = ['asks', 'answered', 'refused', 'unanswered'].flatMap(event => [
  event,
  ...OPERATION_KINDS.map(kind => `${event} ${kind}`),
])

const storyKeysOf = ({ nodes, roles, knobs }: Lab, { notes, faults }: ObservedNames): readonly string[] => {
  const substitutes = knobs.flatMap(({ values }) =>
    values.flatMap(({ protocolByRole }) => Object.values(protocolByRole)),
  )
  const narrated = [...Object.values(roles), ...substitutes].flatMap(({ protocol }) =>
    Object.keys(protocol.noteSentences ?? {}),
  )
  return [
    ...Object.keys({ ...DEFAULT_SENTENCES, ...FINDING_SENTENCES }),
    ...[...faults].map(kind => `after ${kind}`),
    ...[...REQUEST_EVENTS, ...narrated, ...notes].flatMap(key => [key, ...nodes.map(({ id }) => `${id} ${key}`)]),
  ]
}

const knownNames = (lab: Lab, observed: ObservedNames): Record<Reference['kind'], readonly string[]> => {
  const { facts, keys } = observed
  return {
    fact: [...facts],
    // A card shows the uncertain fact `x?` for `{x}`.
    card: [...facts, ...[...facts].map(label => label.replace(/\?$/, '')), ...keys, 'role'],
    field: [...facts, ...keys, 'role', 'term', 'answer'],
    event: storyKeysOf(lab, observed),
  }
}

/** A client shows a fact for each open request, such as `alice#4`, and the learner can make any number of requests. */
const isKnown = (name: string, known: readonly string[]): boolean =>
  known.includes(name) || known.includes(name.replace(/#\d+$/, '#1'))

const COMPLAINTS: Readonly<Record<Reference['kind'], string>> = {
  fact: 'no machine shows the fact',
  card: 'no machine has the key or fact',
  field: 'no machine has the key or fact',
  event: 'the story has no event',
}

/**
 * The references to names that come up in none of a lab's runs, each with a sentence about it. It simulates the lab
 * until all have come up. `extraRuns` are other runs in which they may, such as those of a lesson's pages.
 */
export const findUnknownNames = <T extends Reference>(
  lab: Lab,
  references: readonly T[],
  extraRuns: readonly RunInputs[],
): readonly (T & { readonly message: string })[] => {
  const isEnough = (observed: ObservedNames): boolean => {
    const known = knownNames(lab, observed)
    return references.every(({ kind, name }) => isKnown(name, known[kind]))
  }
  const known = knownNames(lab, observeNames(lab, extraRuns, isEnough))
  return references.flatMap(reference => {
    const { kind, name } = reference
    if (isKnown(name, known[kind])) return []
    // There is no list of the known names, because a long run has hundreds.
    const closest = sortBySimilarity(name, known[kind]).find(candidate => isLikelyTypo(name, candidate))
    const remedy = closest === undefined ? 'correct its spelling, or remove it.' : `did you mean "${closest}"?`
    return { ...reference, message: `${COMPLAINTS[kind]} "${name}" in any run that was tried; ${remedy}` }
  })
}
