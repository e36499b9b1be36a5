import type { GlossaryEntry } from '../../../course/catalogue/glossary.ts'
import { isLikelyTypo, sortBySimilarity } from '../../../kernel/suggestion.ts'

/**
 * All names of an entry, in the order in which matches are ranked. `time to live (TTL)` also stands for `time to live`
 * and `TTL`.
 */
const namesOf = ({ id, term, aliases = [] }: GlossaryEntry): readonly string[] => [
  term.replace(/ \(.*\)/, ''),
  term,
  id,
  ...aliases,
  ...(/\((.*)\)/.exec(term)?.[1]?.split(', ') ?? []),
]

const wordsOf = (text: string): readonly string[] =>
  text
    .normalize('NFKD')
    .replace(/\p{M}|['\u2019]/gu, '')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? []

// cspell:ignore ation dgement dgment abilit
/**
 * Applied in order, these rules reduce the spellings and inflections of a word to one stem. A stem need not be a word.
 */
const STEM_RULES: readonly (readonly [RegExp, string])[] = [
  [/(?<=..)[es]+$/, ''],
  [/(?<=...)is(?=$|ed|er|ing|ab|ation)/, 'iz'],
  [/(?<=...)our$/, 'or'],
  [/dgement$/, 'dgment'],
  [/abilit[iy]$/, 'abl'],
  [/(?<=...[ae]n)c[iy]?$/, 't'],
  [/(?<=....)(ing|ed|er)$/, ''],
  [/y$/, 'i'],
  [/(?<=...)([a-z])\1$/, '$1'],
]

const STOP_WORDS = new Set(['a', 'an', 'and', 'in', 'of', 'the', 'to'])

const stemOf = (word: string): string =>
  STEM_RULES.reduce((stem, [pattern, replacement]) => stem.replace(pattern, replacement), word)

interface NormalisedText {
  /** The letters and digits alone, in lower case, so that "time-out", "time out" and "timeout" are the same. */
  readonly spelling: string
  readonly stems: readonly string[]
  /**
   * The text stemmed in two ways: word by word, and as a single word. Two texts that share either result are the same
   * term.
   */
  readonly stemmedSpellings: readonly string[]
}

/**
 * Caches the normalised spelling and stems of each text, because one search looks at every glossary name several times.
 */
const normalisedTextCache = new Map<string, NormalisedText>()

const normalise = (text: string): NormalisedText => {
  const cached = normalisedTextCache.get(text)
  if (cached !== undefined) return cached
  const words = wordsOf(text)
  const [spelling, stems] = [words.join(''), words.filter(word => !STOP_WORDS.has(word)).map(stemOf)]
  const normalised = { spelling, stems, stemmedSpellings: [stems.join(''), stemOf(spelling)].filter(key => key !== '') }
  normalisedTextCache.set(text, normalised)
  return normalised
}

const spellingOf = (text: string): string => normalise(text).spelling
const stemsOf = (text: string): readonly string[] => normalise(text).stems

/** Whether two texts differ only in case, punctuation, spelling variant or inflection. */
export const isSameTerm = (a: string, b: string): boolean =>
  normalise(a).stemmedSpellings.some(key => normalise(b).stemmedSpellings.includes(key))

const hasAllStems = (text: string, stems: readonly string[]): boolean => {
  const textStems = stemsOf(text)
  return stems.length > 0 && stems.every(stem => textStems.includes(stem))
}

/**
 * The entries that match the query, best first: those with a name that is spelt like it, then those with an inflected
 * form of it, then those with a name that contains all its words.
 */
export const findGlossaryEntries = (query: string, glossary: readonly GlossaryEntry[]): readonly GlossaryEntry[] => {
  const { spelling, stems } = normalise(query)
  const entriesWith = (matches: (name: string) => boolean): readonly GlossaryEntry[] =>
    glossary
      .map(entry => ({ entry, rank: namesOf(entry).findIndex(matches) }))
      .filter(({ rank }) => rank >= 0)
      .sort((a, b) => a.rank - b.rank)
      .map(({ entry }) => entry)
  const exact = entriesWith(name => name === query || (spelling !== '' && spellingOf(name) === spelling))
  // A stem of one or two letters is taken for an abbreviation, where stemming gives false matches: CAS is not the
  // plural of CA.
  if (exact.length > 0 && stemOf(spelling).length <= 2) return exact
  const inflected = entriesWith(name => isSameTerm(query, name))
  return [...new Set([...exact, ...inflected, ...entriesWith(name => hasAllStems(name, stems))])]
}

const MAX_SUGGESTIONS = 3
const MAX_COMPARED_LENGTH = 60

/**
 * Suggests up to `MAX_SUGGESTIONS` terms for a query that matches nothing: those that it may be a misspelling of, whose
 * definition or example mentions it, or that share a word with it. Falls back to the most similarly spelt names.
 */
export const suggestTerms = (query: string, glossary: readonly GlossaryEntry[]): readonly string[] => {
  const [spelling, stems] = [spellingOf(query).slice(0, MAX_COMPARED_LENGTH), stemsOf(query)]
  const entryBySpelling = new Map(
    glossary.flatMap(entry => namesOf(entry).map(name => [spellingOf(name), entry] as const)),
  )
  const names = sortBySimilarity(spelling, [...entryBySpelling.keys()])
  const entriesOf = (spellings: readonly string[]): readonly GlossaryEntry[] =>
    spellings.flatMap(name => entryBySpelling.get(name) ?? [])
  const likely = [
    ...entriesOf(names.slice(0, MAX_SUGGESTIONS).filter(name => isLikelyTypo(spelling, name))),
    ...glossary.filter(({ says, example = '' }) => hasAllStems(`${says} ${example}`, stems)),
    ...entriesOf(names).filter(({ term }) => stemsOf(term).some(stem => stems.includes(stem))),
  ]
  return [...new Set(likely.length > 0 ? likely : entriesOf(names))].slice(0, MAX_SUGGESTIONS).map(({ term }) => term)
}

/** Every glossary name as a single hyphenated word, for tab completion. */
export const glossaryCompletions = (glossary: readonly GlossaryEntry[]): readonly string[] => {
  const names = glossary.flatMap(namesOf).filter(name => !name.includes('('))
  return [...new Set(names.map(name => wordsOf(name).join('-')))].sort()
}
