// Reads a design as people type or paste it: with units, "yes" for true, a code fence, or a # in a title.

import { fieldsOf } from '#/engine/kernel/fields-of.ts'
import { HOUR_MS } from '#/engine/kernel/time.ts'
import { ContentError } from '#/files/content-error.ts'
import type { TextFile } from '#/files/read-content-file.ts'
import { parseYamlFile, type YamlFile } from '#/files/yaml-file.ts'

const TEXT_KEYS = ['title', 'called', 'says']
const SWITCH_KEYS = [
  ...['keys', 'backoff', 'coalesce', 'leases'],
  ...['key', 'atomic', 'primary', 'unique', 'optional', 'breaker', 'outbox', 'stopIfDone'],
]
const MS_PER_UNIT: { readonly [unit: string]: number } = { ms: 1, s: 1000, m: 60_000, min: 60_000, h: HOUR_MS }

/** Stands in for a `#` that is text, while YAML is parsed. */
const HASH = '\ue000'
/** Unquoted text in which a # is followed by a word, as in `title: Shop #2`. YAML would take that for a comment. */
const HASH_IN_TEXT = new RegExp(
  `(?:^[ -]*(?:${TEXT_KEYS.join('|')}): [^"'#\\n]|[{,] *(?:${TEXT_KEYS.join('|')}): [^"'#,}\\n])[^#}\\n]*?(?<![,\\s]) (?:#[^\\s#][^#}\\n]*)+`,
  'gm',
)

const withHashes = (text: string): string => text.replaceAll(HASH, '#')

/** Converts strings such as `yes`, `2s` and `99 %`. That is safe for numbers, because no name begins with a digit. */
export const convertLooseValues = (value: unknown, key = ''): unknown => {
  if (Array.isArray(value)) return value.map(item => convertLooseValues(item))
  if (typeof value === 'object' && value !== null)
    return Object.fromEntries(Object.entries(value).map(([name, child]) => [name, convertLooseValues(child, name)]))
  if (typeof value !== 'string') return value
  if (TEXT_KEYS.includes(key)) return withHashes(value)
  if (SWITCH_KEYS.includes(key) && /^(yes|no|true|false|on|off)$/i.test(value)) return /^(y|t|on)/i.test(value)
  const [, digits, unit] = /^(\d+(?:\.\d+)?) ?(%|ms|s|m|min|h)?$/.exec(value) ?? []
  const fitsKey = unit === undefined || (key.endsWith('Ms') ? unit !== '%' : unit === '%')
  if (digits === undefined || !fitsKey) return value
  return Number((Number(digits) * (MS_PER_UNIT[unit ?? ''] ?? 1)).toFixed(3))
}

const requireDesign = ({ value, locate }: YamlFile): void => {
  const keys = Object.keys(fieldsOf(value))
  if (keys.includes('parts') || keys.includes('requests') || keys.includes('title')) return
  const what = keys.includes('services')
    ? 'this is a Compose file, which holds neither the order of calls nor their timeouts'
    : 'this is not a design, because it has no "parts" and no "requests"'
  throw new ContentError(locate([]), `${what}; start a design with "netsplit design new FILE"`)
}

/** Blanks out what is not YAML. Every character keeps its position, so that errors and edits fit the original. */
export const plainYamlOf = (text: string): string =>
  text
    .replaceAll('\u00a0', ' ')
    .replace(/^```\w* *$/gm, fence => ' '.repeat(fence.length))
    .replace(/(?<=\n)---(?=\s*$)/, '')
    .replace(HASH_IN_TEXT, words => words.replaceAll('#', HASH))

/** Throws ContentError. */
export const parseForgivingYaml = ({ file, text }: TextFile): YamlFile => {
  const yaml = parseYamlFile(file, plainYamlOf(text))
  requireDesign(yaml)
  return { ...yaml, value: convertLooseValues(yaml.value) }
}
