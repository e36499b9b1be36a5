import { plain } from '../wording.ts'
import { BadHistory } from './bad-history.ts'
import { type Edn, EdnReader, type Syntax, untagged } from './edn.ts'
import { nameOf } from './edn-json.ts'
import { type Entry, isGiven, isNemesis, wordOf } from './entry.ts'

type Members = ReadonlyMap<string, Edn>

const fields: ReadonlySet<string> = new Set(['process', 'type', 'f', 'key', 'value', 'error', 'history'])

const membersOf = (map: Edn, file: string): Members => {
  if (map.is !== 'map')
    throw new BadHistory(file, map.line, 'expected an operation map {:process … :type … :f … :value …}')
  const members = new Map<string, Edn>()
  for (const [key, value] of map.entries) {
    const name = wordOf(key)
    if (members.has(name)) throw new BadHistory(file, key.line, `the operation has :${name} twice; remove one`)
    if (fields.has(name)) members.set(name, value)
  }
  return members
}

const entryOf = (members: Members, line: number, file: string): Entry => {
  const need = (name: string): Edn => {
    const value = members.get(name)
    if (isGiven(value)) return value
    throw new BadHistory(file, line, `the operation has no :${name}; each needs :process, :type and :f`)
  }
  const process = need('process')
  if (isNemesis(process)) return { line, process, type: 'info', f: '' }
  const error = members.get('error')
  return {
    line,
    process,
    type: wordOf(need('type')),
    f: wordOf(need('f')),
    key: members.get('key'),
    value: members.get('value'),
    error: isGiven(error) ? plain(nameOf(error)) : undefined,
  }
}

function* entriesIn(values: Iterable<Edn>, file: string): Generator<Entry> {
  for (const tagged of values) {
    const value = untagged(tagged)
    if (value.is === 'list') {
      yield* entriesIn(value.items, file)
      continue
    }
    const members = membersOf(value, file)
    const history = members.has('process') ? undefined : members.get('history')
    if (history === undefined) yield entryOf(members, value.line, file)
    else yield* entriesIn([history], file)
  }
}

/** Reads Jepsen's operation maps, or their export to JSON: one after another, in lists, or as the `:history` of a test map. */
export const readJepsenEdn = (text: string, file: string, syntax: Syntax): readonly Entry[] => [
  ...entriesIn(new EdnReader(text, file, syntax).values(), file),
]
