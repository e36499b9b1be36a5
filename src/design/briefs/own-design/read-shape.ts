// Checks a file against the schema. Each mistake is noted, and then corrected or replaced by a placeholder. So the
// later checks can run too, and all of a file's errors are reported at once.

import type * as z from 'zod'
import { VERBS } from '#/design/reading/written-steps.ts'
import { fieldsOf, valueAt } from '#/engine/kernel/fields-of.ts'
import { joinWithOr } from '#/engine/kernel/join-words.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { formatSuggestion, isLikelyTypo, sortBySimilarity } from '#/engine/kernel/suggestion.ts'
import { type DefinitionPath, LabError } from '#/engine/lab/definition/lab-error.ts'
import { describeIssue, knownKeysOf } from '#/files/yaml-file.ts'
import { convertLooseValues } from './forgiving-yaml.ts'
import { type OwnDesignFile, ownDesignSchema } from './own-design-schema.ts'

type Issue = z.core.$ZodIssue & { readonly knownKeys?: readonly string[] | undefined }
type Container = { [key: string | number]: unknown }

/** What people call a kind or a key before they have read the manual. */
const SYNONYMS: { readonly [word: string]: readonly string[] } = {
  clients: ['client', 'users', 'browser', 'browsers', 'mobile'],
  balancer: ['nginx', 'haproxy', 'envoy', 'alb', 'elb', 'lb', 'loadbalancer', 'load-balancer', 'proxy', 'ingress'],
  app: ['service', 'server', 'worker', 'api', 'gateway', 'lambda', 'function', 'microservice', 'consumer'],
  cache: ['redis', 'valkey', 'memcached', 'cdn', 'varnish'],
  queue: ['kafka', 'rabbitmq', 'sqs', 'sns', 'nats', 'pubsub', 'topic', 'broker', 'stream'],
  provider: ['external', 'stripe', 'smtp', 'saas', 'third-party', 's3'],
  database: ['db', 'postgres', 'postgresql', 'mysql', 'sqlite', 'mongodb', 'mongo', 'dynamodb', 'cassandra', 'store'],
  asynchronous: ['async'],
  synchronous: ['sync'],
  majority: ['raft', 'paxos'],
  leaderless: ['quorum'],
  kind: ['type'],
  count: ['replicas', 'instances', 'machines'],
  perS: ['rps', 'qps', 'rate', 'load'],
  takesMs: ['latency', 'latencyms', 'takes'],
  ttlMs: ['ttl'],
  otherwise: ['fallback', 'else'],
  undo: ['compensate', 'compensation', 'rollback'],
}

const meantBy = (word: string, known: readonly string[]): string | undefined =>
  known.find(each => lookup(SYNONYMS, each)?.includes(word.toLowerCase())) ??
  sortBySimilarity(word, known)
    .slice(0, 1)
    .find(each => isLikelyTypo(word, each))

const suggest = (word: string, known: readonly string[]): string =>
  formatSuggestion(meantBy(word, known) ?? word, known)

const RULES = ['once', 'every', 'freshMs', 'seesOwn', 'keeps', 'withinStock']
const NAME_KEYS: readonly unknown[] = ['to', 'of', 'at', 'from', 'request', ...VERBS, ...RULES]

/** The placeholder for a name. It is deliberately invalid, so that a file with it does not count as whole. */
const NO_NAME = '?'
/** For the keys that the schema requires. */
const PLACEHOLDERS: Container = {
  title: NO_NAME,
  perS: 1,
  stock: 1,
  freshMs: 1,
  to: NO_NAME,
  of: NO_NAME,
  at: NO_NAME,
  from: NO_NAME,
}

/** The values that a union's discriminator can have. */
const optionsOf = (issue: Issue): readonly unknown[] | undefined =>
  'options' in issue && Array.isArray(issue.options) ? issue.options : undefined

/** The keys that tell the forms of a step or a promise apart, in the order of those forms. */
const formKeysAt = (path: readonly PropertyKey[]): readonly string[] =>
  typeof path.at(-1) !== 'number' ? [] : path[0] === 'promises' ? RULES : VERBS

/** The known keys for each issue about unknown ones. `parse` fills it, because a finished issue has no schema. */
const knownKeysByUnknown = new WeakMap<readonly string[], readonly string[] | undefined>()

/** Gives each unknown key an issue of its own, and replaces a union's issue by those of the form that was meant. */
const leafIssuesOf = (root: unknown, issues: readonly Issue[], base: readonly PropertyKey[] = []): readonly Issue[] =>
  issues.flatMap(({ ...issue }) => {
    issue.path = [...base, ...issue.path]
    if (issue.code === 'unrecognized_keys')
      return issue.keys.map(key => ({ ...issue, keys: [key], knownKeys: knownKeysByUnknown.get(issue.keys) }))
    if (issue.code !== 'invalid_union') return issue
    const formKeys = formKeysAt(issue.path)
    const meant =
      formKeys.length > 0
        ? issue.errors[formKeys.findIndex(key => key in fieldsOf(valueAt(root, issue.path)))]
        : issue.errors.find(form => form.every(({ code, path }) => code !== 'invalid_type' || path.length > 0))
    return meant ? leafIssuesOf(root, meant, issue.path) : issue
  })

/** The key or value that the schema does not know here, with those that it does. */
const unknownWordIn = (
  root: unknown,
  issue: Issue,
): { readonly word: string; readonly known: readonly string[] } | null => {
  if (issue.code === 'unrecognized_keys') return { word: issue.keys[0] ?? '', known: issue.knownKeys ?? [] }
  const word = valueAt(root, issue.path)
  const options = issue.code === 'invalid_value' ? issue.values : optionsOf(issue)
  return options && typeof word === 'string' ? { word, known: options.map(String) } : null
}

const errorOf = (root: unknown, issue: Issue): LabError => {
  const path = issue.path as DefinitionPath
  const value = valueAt(root, path)
  const name = path.join('.')
  const unknown = unknownWordIn(root, issue)
  const at = (message: string): LabError => new LabError(path, message)
  if (unknown) {
    const message = suggest(unknown.word, unknown.known)
    if (issue.code !== 'unrecognized_keys') return at(`${name} cannot be "${unknown.word}"; ${message}`)
    return new LabError([...path, unknown.word], describeIssue({ ...issue, message }))
  }
  if (issue.code === 'invalid_type' && Array.isArray(value) && NAME_KEYS.includes(path.at(-1)))
    return at(`${name} takes one name, not a list; name one, and let an app call the others in its steps`)
  if (issue.code === 'invalid_type' && typeof value === 'string' && String(path.at(-1)).endsWith('Ms'))
    return at(`${name} is not a time; write it like 500, 500ms, 2s, 5min or 1h`)
  if (path.at(-1) === 'kind' && value === undefined)
    return at(`this part has no "kind"; give it the kind ${joinWithOr(optionsOf(issue)?.map(String) ?? [])}`)
  if (issue.code !== 'invalid_union' || 'options' in issue) return at(describeIssue(issue))
  const formKeys = formKeysAt(path)
  if (formKeys.length === 0)
    return at(
      `${name} ${value === undefined ? 'is missing; add it' : 'has the wrong form; see docs/reference/design-files.md'}`,
    )
  const lack = formKeys === RULES ? 'this promise has no rule' : 'this step does not say what to do'
  return at(`${lack}; give it the key ${joinWithOr(formKeys)}`)
}

/** Replaces an unknown word by the one that was probably meant. Returns false if there is none. */
const respell = (root: unknown, issue: Issue): boolean => {
  const unknown = unknownWordIn(root, issue)
  const meant = unknown && meantBy(unknown.word, unknown.known)
  if (!meant || meant === unknown.word) return false
  if (issue.code === 'unrecognized_keys') {
    const container = valueAt(root, issue.path) as Container
    container[meant] ??= convertLooseValues(container[unknown.word], meant)
    delete container[unknown.word]
  } else (valueAt(root, issue.path.slice(0, -1)) as Container)[String(issue.path.at(-1))] = meant
  return true
}

/** Removes what is invalid, or replaces it by a placeholder if something has to be there. */
const neutralise = (root: unknown, issue: Issue): void => {
  const isUnknownKey = issue.code === 'unrecognized_keys'
  const path = isUnknownKey ? [...issue.path, ...issue.keys] : issue.path
  const container = fieldsOf(valueAt(root, path.slice(0, -1))) as Container
  const key = String(path.at(-1))
  const isEntry = Array.isArray(container) || (path.length === 2 && (path[0] === 'parts' || path[0] === 'requests'))
  if (['to', 'in', 'accepted'].includes(String(path.at(-2))) && Array.isArray(container)) container[key] = NO_NAME
  else if (isEntry) container[key] = path[0] === 'requests' && path.length === 2 ? { from: NO_NAME } : {}
  else if (!isUnknownKey && Object.hasOwn(PLACEHOLDERS, key)) container[key] = PLACEHOLDERS[key]
  else delete container[key]
}

export interface FileShape {
  /** Each mistake has been corrected, removed or replaced by a placeholder. */
  readonly file: OwnDesignFile
  /** If false, something that the schema requires is missing, and only its names can be checked. */
  readonly isWhole: boolean
  readonly errors: readonly LabError[]
}

const parse = (value: unknown) =>
  ownDesignSchema.safeParse(value, {
    error: issue => {
      if (issue.code === 'unrecognized_keys') knownKeysByUnknown.set(issue.keys, knownKeysOf(issue))
      return undefined
    },
  })

export const readShape = (written: unknown): FileShape => {
  const value = structuredClone(written)
  const errors: LabError[] = []
  // A corrected word can remove other issues or bring new ones, so the file is parsed again until none is left.
  for (let result = parse(value); !result.success; result = parse(value)) {
    const issues = leafIssuesOf(value, result.error.issues).map(issue => ({ issue, error: errorOf(value, issue) }))
    const corrected = issues.filter(({ issue }) => respell(value, issue))
    errors.push(...(corrected.length > 0 ? corrected : issues).map(({ error }) => error))
    if (corrected.length > 0) continue
    for (const { issue } of issues) neutralise(value, issue)
    break
  }
  const { success, data = value } = parse(value)
  return { file: data as OwnDesignFile, isWhole: success, errors }
}
