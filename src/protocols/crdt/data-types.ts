import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { Call } from '../shared/call.ts'
import type { Item } from '../shared/versioned-item.ts'

// What the values of a `crdt` store can be. Each type says two things: which value a set of changes makes, in whatever order they came, and
// which change a request is. Sections named here are of Shapiro, Preguiça, Baquero and Zawirski, "A Comprehensive Study of Convergent and
// Commutative Replicated Data Types", INRIA RR-7506, 2011.

export type TypeName = 'register' | 'counter' | 'set' | 'text'

/** One change. `name` is that of the request where the client numbers its requests, so a request that two replicas took is one change. */
export type Change = { readonly name: string; readonly type: TypeName; readonly does: Json }

/** The changes of an item in the order of their time stamps, each of them once. Changes of another type do not count. */
export const changesOf = (item: Item | null, type: TypeName): readonly Change[] => {
  const byName = new Map<string, Change>()
  for (const { value } of item?.versions ?? []) {
    const change = value as Change
    if (change.type === type && !byName.has(change.name)) byName.set(change.name, change)
  }
  return [...byName.values()]
}

type Asked = Pick<Call, 'kind' | 'input'>

interface DataType {
  valueOf(changes: readonly Change[]): Json
  /**
   * What a request changes, or undefined where the type knows no such request. A write says what the whole value is to be. It changes only
   * what differs from what its client had `read`, so it takes nothing away that the client has not seen. `here` is all that the replica has.
   */
  changeFor(asked: Asked, read: readonly Change[], here: readonly Change[]): Json | undefined
  /** The changes in a few characters each, such as `+TV` and `-TV`. */
  describe?(changes: readonly Change[]): readonly string[]
}

export const isWrite = ({ kind }: Asked): boolean => kind === 'write' || kind === 'put'

/** The value with the largest time stamp (section 3.2.1). */
const register: DataType = {
  valueOf: changes => changes.at(-1)?.does ?? null,
  changeFor: asked => (isWrite(asked) ? asked.input : undefined),
}

/** A sum of numbers of either sign, as the PN-counter (section 3.1.3), which keeps two sums for each replica and not each number. */
const counter: DataType = {
  valueOf: changes => changes.reduce((sum, { does }) => sum + (does as number), 0),
  describe: changes => changes.map(({ does }) => `${(does as number) < 0 ? '' : '+'}${does}`),
  changeFor: ({ kind, input }, read) => {
    const number = kind === 'add' ? (input ?? 1) : input
    if (typeof number !== 'number') return undefined
    if (kind === 'add') return number
    return isWrite({ kind, input }) ? number - (counter.valueOf(read) as number) : undefined
  },
}

/** Elements and letters have names of their own: that of the change that brought them, and their place in it. */
const nameOf = (change: Change, place: number): string => `${change.name}:${place}`

type SetChange = { readonly add: readonly Json[]; readonly remove: readonly string[] }

interface Element {
  readonly name: string
  readonly value: Json
}

const addedBy = (change: Change): readonly Element[] =>
  (change.does as SetChange).add.map((value, place) => ({ name: nameOf(change, place), value }))

const elementsOf = (changes: readonly Change[]): readonly Element[] => {
  const removed = new Set(changes.flatMap(({ does }) => (does as SetChange).remove))
  return changes.flatMap(addedBy).filter(({ name }) => !removed.has(name))
}

/**
 * An observed-remove set (section 3.3.5): to remove an element takes away those of its additions that the client had seen. One that it had
 * not seen stays, so of an addition and a removal at the same time the addition wins.
 */
const set: DataType = {
  valueOf: changes => [
    ...new Map(elementsOf(changes).map(({ value }) => [canonicalJson(value), value] as const)).values(),
  ],
  describe: changes => {
    const added = new Map(changes.flatMap(addedBy).map(({ name, value }) => [name, value]))
    const shown = (value: Json = '?'): string => (typeof value === 'string' ? value : canonicalJson(value))
    return changes.flatMap(({ does }) => {
      const { add, remove } = does as SetChange
      return [...remove.map(name => `-${shown(added.get(name))}`), ...add.map(value => `+${shown(value)}`)]
    })
  },
  changeFor: (asked, read) => {
    const { kind, input } = asked
    if (kind === 'add') return { add: [input], remove: [] }
    if (!isWrite(asked) || !Array.isArray(input)) return undefined
    const before = elementsOf(read)
    const had = new Set(before.map(({ value }) => canonicalJson(value)))
    const wanted = new Set(input.map(canonicalJson))
    return {
      add: input.filter(value => !had.has(canonicalJson(value))),
      remove: before.filter(({ value }) => !wanted.has(canonicalJson(value))).map(({ name }) => name),
    }
  },
}

/** Letters that go behind the letter `after`, or to the beginning where it is empty, and letters that go away. */
type TextChange = { readonly after: string; readonly insert: string; readonly remove: readonly string[] }

interface Letter {
  readonly name: string
  readonly letter: string
  readonly removed: boolean
}

/** All letters that ever were, in their order. Of what was put behind one letter the latest comes first, with all that was put behind it. */
const lettersOf = (changes: readonly Change[]): readonly Letter[] => {
  const removed = new Set(changes.flatMap(({ does }) => (does as TextChange).remove))
  const behind = new Map<string, Change[]>()
  for (const change of changes) {
    const { after } = change.does as TextChange
    behind.set(after, [change, ...(behind.get(after) ?? [])])
  }
  const letters: Letter[] = []
  const place = (after: string): void => {
    for (const change of behind.get(after) ?? [])
      for (const [at, letter] of [...(change.does as TextChange).insert].entries()) {
        const name = nameOf(change, at)
        letters.push({ name, letter, removed: removed.has(name) })
        place(name)
      }
  }
  place('')
  return letters
}

const shownOf = (changes: readonly Change[]): readonly Letter[] => lettersOf(changes).filter(({ removed }) => !removed)

/** How many letters two texts have in common from the start on. */
const commonStart = (a: readonly string[], b: readonly string[]): number => {
  const end = a.findIndex((letter, at) => letter !== b[at])
  return end < 0 ? a.length : end
}

/**
 * A text in which several people write at once: a replicated growable array (section 3.5.1; Roh, Jeon, Kim and Lee, "Replicated Abstract
 * Data Types: Building Blocks for Collaborative Applications", JPDC 71(3), 2011). A letter stands behind the one after which it was
 * typed. Removed letters are hidden but kept, because others may stand behind them.
 */
const text: DataType = {
  valueOf: changes =>
    shownOf(changes)
      .map(({ letter }) => letter)
      .join(''),
  changeFor: (asked, read, here) => {
    const { kind, input } = asked
    if (typeof input !== 'string') return undefined
    if (kind === 'append') return { after: shownOf(here).at(-1)?.name ?? '', insert: input, remove: [] }
    if (!isWrite(asked)) return undefined
    const before = shownOf(read)
    const old = before.map(({ letter }) => letter)
    const now = [...input]
    const start = commonStart(old, now)
    const end = commonStart(old.slice(start).reverse(), now.slice(start).reverse())
    return {
      after: before[start - 1]?.name ?? '',
      insert: now.slice(start, now.length - end).join(''),
      remove: before.slice(start, before.length - end).map(({ name }) => name),
    }
  },
}

export const dataTypes: { readonly [type in TypeName]: DataType } = { register, counter, set, text }
