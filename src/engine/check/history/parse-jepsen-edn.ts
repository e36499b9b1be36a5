import { sanitizeAndElideMiddle } from '../format.ts'
import { type Edn, EdnReader, type EdnReaderSyntax, stripTags } from './edn.ts'
import { ednToPlainText } from './edn-json.ts'
import { isDefaultNemesisProcess, isNonNil, type JepsenEntry, keywordNameOf } from './entry.ts'
import { HistoryFileError } from './history-file-error.ts'

type Fields = ReadonlyMap<string, Edn>

const KNOWN_FIELDS: ReadonlySet<string> = new Set(['process', 'type', 'f', 'key', 'value', 'error', 'history'])
/** A map may have these twice, and then the last one counts. */
const STAMP_FIELDS: ReadonlySet<string> = new Set(['time', 'index'])

const fieldsOf = (map: Edn, file: string): Fields => {
  if (map.is !== 'map')
    throw new HistoryFileError(file, map.line, 'expected an operation map {:process … :type … :f … :value …}')
  const fields = new Map<string, Edn>()
  for (const [key, value] of map.entries) {
    const name = keywordNameOf(key)
    if (fields.has(name) && KNOWN_FIELDS.has(name))
      throw new HistoryFileError(file, key.line, `the operation has :${name} twice; remove one`)
    if (KNOWN_FIELDS.has(name) || STAMP_FIELDS.has(name)) fields.set(name, value)
  }
  return fields
}

const stampOf = (value: Edn | undefined): string | undefined => {
  if (!isNonNil(value)) return undefined
  const bare = stripTags(value)
  // N and M are Clojure's suffixes for arbitrary precision.
  return bare.is === 'number' ? bare.text.replace(/[NM]$/, '') : ednToPlainText(bare)
}

const entryOf = (fields: Fields, line: number, file: string): JepsenEntry => {
  const requireField = (name: string): Edn => {
    const value = fields.get(name)
    if (isNonNil(value)) return value
    throw new HistoryFileError(file, line, `the operation has no :${name}; each needs :process, :type and :f`)
  }
  const process = requireField('process')
  if (isDefaultNemesisProcess(process)) return { line, process, type: 'info', f: '' }
  const error = fields.get('error')
  return {
    line,
    process,
    type: keywordNameOf(requireField('type')),
    f: keywordNameOf(requireField('f')),
    key: fields.get('key'),
    value: fields.get('value'),
    error: isNonNil(error) ? sanitizeAndElideMiddle(ednToPlainText(error)) : undefined,
    time: stampOf(fields.get('time')),
    index: stampOf(fields.get('index')),
  }
}

function* entriesIn(values: Iterable<Edn>, file: string): Generator<JepsenEntry> {
  for (const tagged of values) {
    const value = stripTags(tagged)
    if (value.is === 'list') {
      yield* entriesIn(value.items, file)
      continue
    }
    const fields = fieldsOf(value, file)
    const history = fields.has('process') ? undefined : fields.get('history')
    if (history === undefined) yield entryOf(fields, value.line, file)
    else yield* entriesIn([history], file)
  }
}

/** The entries may come one after another, in lists, or as the `:history` of a test map. */
export const parseJepsenEdnOrJson = (text: string, file: string, syntax: EdnReaderSyntax): readonly JepsenEntry[] => [
  ...entriesIn(new EdnReader(text, file, syntax).values(), file),
]
