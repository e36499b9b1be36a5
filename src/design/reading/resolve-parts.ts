import { assertNever } from '#/engine/kernel/assert-never.ts'
import { nodeId } from '#/engine/kernel/ids.ts'
import { lookup } from '#/engine/kernel/lookup.ts'
import { DEFAULTS } from './defaults.ts'
import type { Database, Machine, Part } from './parts.ts'
import type { Design, PartDefinition, ScaledTimes } from './schema.ts'
import { allWrittenSteps, databasesOf, innerStepsOf, usesOutbox } from './written-steps.ts'

/** Null for a part that is always one machine. That machine has the name of the part, without a number. */
const countOf = (definition: PartDefinition): number | null => {
  if (definition.kind === 'app' || definition.kind === 'database') return definition.count ?? 1
  const { kind, in: places = [] } = definition
  return kind === 'clients' && places.length > 1 ? places.length : null
}

/** Gives `db1`, `db2` and so on, and adds them to `taken`. A dash avoids a clash, and follows a digit: `s3-1`. */
const machineNamesOf = (name: string, count: number, taken: Set<string>): readonly string[] => {
  for (let stem = /\d$/.test(name) ? `${name}-` : name; ; stem += '-') {
    const names = Array.from({ length: count }, (_, index) => `${stem}${index + 1}`)
    if (names.some(each => taken.has(each))) continue
    for (const each of names) taken.add(each)
    return names
  }
}

type Settings<Each = Part> = Each extends Part ? Omit<Each, 'name' | 'called' | 'price' | 'machines'> : never

const databaseOf = (
  definition: Extract<PartDefinition, { kind: 'database' }>,
  { queryMs }: ScaledTimes,
): Settings<Database> => {
  const { count = 1, reads = 'latest', conflicts, queriesPerS, messagesPerS } = definition
  const replication = count === 1 ? 'single' : (definition.replication ?? 'asynchronous')
  const perS = queriesPerS ?? messagesPerS
  return {
    kind: 'database',
    replication,
    reads,
    primaryCalled: definition.primaryCalled ?? 'primary',
    merges: conflicts === 'merge' && (replication === 'leaderless' || replication === 'multi-primary'),
    capacity:
      perS === undefined
        ? null
        : { perS, counts: queriesPerS === undefined ? 'messages' : 'queries', queryMs: queryMs ?? 1000 / perS },
    failoverMs: definition.failoverMs ?? (replication === 'majority' ? DEFAULTS.electionMs : DEFAULTS.failoverMs),
  }
}

const settingsOf = (definition: PartDefinition, scaled: ScaledTimes): Settings => {
  switch (definition.kind) {
    case 'clients':
      return { ...DEFAULTS.clients, ...definition }
    case 'balancer':
      // A file may turn the checks off with `checkMs: 0`.
      return { ...definition, checkMs: definition.checkMs || null }
    case 'app':
      return { ...DEFAULTS.app, restMs: scaled.restMs ?? 0, ...definition }
    case 'cache':
      return { ...DEFAULTS.cache, ...definition }
    case 'queue': {
      const { kind, to, redeliverMs = DEFAULTS.queue.redeliverMs, maxDeliveries = null } = definition
      return { kind, consumers: [to].flat(), redeliverMs, maxDeliveries }
    }
    case 'provider':
      return { ...DEFAULTS.provider, ...definition }
    case 'database':
      return databaseOf(definition, scaled)
    default:
      return assertNever(definition)
  }
}

const withMachines = (
  definition: Settings & Pick<Part, 'name' | 'called' | 'price'>,
  names: readonly string[],
  places: readonly string[],
): Part => {
  // A part and its machines refer to each other, so the list is filled afterwards.
  const machines: Machine[] = []
  const part: Part = { ...definition, machines: machines as [Machine] }
  machines.push(...names.map((name, index) => ({ id: nodeId(name), part, place: places[index % places.length] })))
  return part
}

const databasesWithOutbox = (design: Design): ReadonlySet<string> =>
  new Set(
    allWrittenSteps(design)
      .filter(step => step.verb === 'transaction' && innerStepsOf(step).some(usesOutbox))
      .flatMap(transaction => databasesOf(design, transaction)),
  )

export const resolveParts = (design: Design): ReadonlyMap<string, Part> => {
  const { parts, scaled = {} } = design
  const taken = new Set(Object.keys(parts))
  const resolved = new Map<string, Part>()
  for (const [name, definition] of Object.entries(parts)) {
    const { called = name, price = 0, in: places = [] } = definition
    const count = countOf(definition)
    const part = { ...settingsOf(definition, lookup(scaled, name) ?? {}), name, called, price }
    resolved.set(name, withMachines(part, count === null ? [name] : machineNamesOf(name, count, taken), places))
  }
  for (const database of databasesWithOutbox(design)) {
    let name = `${database}-relay`
    while (taken.has(name)) name += '_'
    const relay = { kind: 'relay', name, called: name, price: 0, database } as const
    resolved.set(name, withMachines(relay, [name], parts[database]?.in ?? []))
  }
  return resolved
}
