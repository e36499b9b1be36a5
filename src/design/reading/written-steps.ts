import { fieldsOf } from '#/engine/kernel/fields-of.ts'
import type { DefinitionPath } from '#/engine/lab/definition/lab-error.ts'
import type { Design, StepDefinition } from './schema.ts'

/** In the order of the forms in `stepSchema`, because an invalid step's errors are looked up by its verb's index. */
export const VERBS = ['read', 'write', 'save', 'add', 'take', 'call', 'enqueue', 'parallel', 'transaction'] as const
export type StepVerb = (typeof VERBS)[number]

type WithVerb = { [verb in StepVerb]: { readonly [key in verb]: unknown } }[StepVerb]

/** `WithVerb` makes the compiler report any kind of step that is missing from `VERBS`. */
const verbOf = (definition: WithVerb): StepVerb => VERBS.find(verb => verb in definition) as StepVerb

interface WrittenStepBase {
  readonly definition: StepDefinition
  readonly path: DefinitionPath
  readonly verb: StepVerb
  /** The word after the verb. A group is named after its verb. */
  readonly name: string
}

/** A step that calls the part `at`. */
export interface WrittenAction extends WrittenStepBase {
  readonly kind: 'action'
  readonly at: string
}

/** A step as the file has it. A group is a `parallel` or a `transaction`. */
export type WrittenStep = WrittenAction | (WrittenStepBase & { readonly kind: 'group' })

export const writtenStepsOf = (list: readonly StepDefinition[] | undefined, listPath: DefinitionPath): WrittenStep[] =>
  (list ?? []).map((definition, index) => {
    const verb = verbOf(definition)
    const name = fieldsOf(definition)[verb]
    const path = [...listPath, index]
    return typeof name === 'string'
      ? { kind: 'action', definition, path, verb, name, at: 'at' in definition ? definition.at : name }
      : { kind: 'group', definition, path, verb, name: verb }
  })

export const actionsIn = (steps: readonly WrittenStep[]): readonly WrittenAction[] =>
  steps.filter(step => step.kind === 'action')

export const isSamePath = (a: DefinitionPath, b: DefinitionPath): boolean => a.join() === b.join()

/** The path of the next step in the same list, whether or not there is one. */
export const pathAfter = (path: DefinitionPath): DefinitionPath => path.with(-1, Number(path.at(-1)) + 1)

export const isInTransaction = (path: DefinitionPath): boolean => path.at(-2) === 'transaction'

/** The members of a group, or else a step's `steps`. For a topic, `consumer` limits them to one app's. */
export const innerStepsOf = (
  { kind, definition, path, verb }: WrittenStep,
  consumer?: string,
): readonly WrittenStep[] => {
  if (kind === 'group')
    return writtenStepsOf(fieldsOf(definition)[verb] as readonly StepDefinition[] | undefined, [...path, verb])
  const { steps = [] } = definition
  if (Array.isArray(steps)) return writtenStepsOf(steps, [...path, 'steps'])
  return Object.entries(steps).flatMap(([app, list]) =>
    app === (consumer ?? app) ? writtenStepsOf(list, [...path, 'steps', app]) : [],
  )
}

export const fallbackStepsOf = ({ definition, path }: WrittenStep): readonly WrittenStep[] =>
  writtenStepsOf(definition.otherwise, [...path, 'otherwise'])

const withNested = (step: WrittenStep): readonly WrittenStep[] => [
  step,
  ...[...innerStepsOf(step), ...fallbackStepsOf(step)].flatMap(withNested),
]

export const allWrittenSteps = ({ requests }: Design): readonly WrittenStep[] =>
  Object.entries(requests)
    .flatMap(([name, { steps }]) => writtenStepsOf(steps, ['requests', name, 'steps']))
    .flatMap(withNested)

/** Whether the verb changes a database. */
const IS_WRITE: { readonly [verb in StepVerb]: boolean } = {
  read: false,
  write: true,
  save: true,
  add: true,
  take: true,
  call: false,
  enqueue: false,
  parallel: false,
  transaction: false,
}

export const WRITE_VERBS = VERBS.filter(verb => IS_WRITE[verb])

/** A commit carries a transaction's writes, so only the whole transaction can have these. */
export const CALL_OPTIONS = ['timeoutMs', 'retries', 'breaker', 'optional', 'otherwise', 'undo']

export const isWrite = ({ verb }: WrittenStep): boolean => WRITE_VERBS.includes(verb)

export const usesOutbox = ({ definition }: WrittenStep): boolean => 'outbox' in definition && definition.outbox === true

/** Whether a member of a transaction takes effect only with the commit. */
export const waitsForCommit = (step: WrittenStep): boolean => isWrite(step) || usesOutbox(step)

/** The databases to which a transaction writes. A valid one has exactly one. */
export const databasesOf = ({ parts }: Design, transaction: WrittenStep): readonly string[] => [
  ...new Set(
    actionsIn(innerStepsOf(transaction))
      .filter(isWrite)
      .map(({ at }) => {
        const part = parts[at]
        return part?.kind === 'cache' ? part.of : at
      }),
  ),
]
