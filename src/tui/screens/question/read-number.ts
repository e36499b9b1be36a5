/** What a question asks for. The wording can tell what else the learner may call the unit. */
export interface AskedQuantity {
  readonly unit: string
  readonly stem: string
}

/** `value` is in the question's unit. `problem` tells the learner what to type instead. */
export type NumberReading = { readonly value: number } | { readonly problem: string }

const NOT_A_NUMBER = { problem: 'Type one number in digits, such as 750, 7.5 or 75k.' }

/** Groups of three digits, or of two as in India. The separator cannot also be the decimal mark. */
const GROUPED = /^([1-9]\d{0,2}([,.'_ ])(?:(?:\d{3}\2)*|(?:\d\d,)*)\d{3})(?:(?!\2)[.,](\d*))?$/

const readDigits = (digits: string): NumberReading => {
  const decimal = Number(digits.replace(',', '.'))
  const [, whole, separator, fraction = ''] = GROUPED.exec(digits) ?? []
  if (whole === undefined) return Number.isNaN(decimal) ? NOT_A_NUMBER : { value: decimal }
  const grouped = Number(`${whole.replace(/\D/g, '')}.${fraction}`)
  if (Number.isNaN(decimal)) return { value: grouped }
  // Both readings are possible. The English one is taken only if the last digit supports it, because people round
  // thousands to a final 0 and do not end decimals with one.
  const isRound = digits.endsWith('0')
  if (separator === ',' && isRound) return { value: grouped }
  if (separator === '.' && !isRound) return { value: decimal }
  return { problem: `${digits} can be read in two ways. Type ${grouped} or ${decimal}.` }
}

const MULTIPLIERS: readonly (readonly [RegExp, number])[] = [
  [/^hundred\b/i, 100],
  [/^(k|thousand)\b/i, 1e3],
  [/^(m|million)\b/i, 1e6],
  [/^(bn|billion)\b/i, 1e9],
]

/** Units of the same dimension are converted. Sizes are matched by case, because Mb is not MB. */
const MEASURES: readonly (readonly [names: RegExp, dimension: string, size: number])[] = [
  [/^(ns|nanoseconds?)$/i, 'time', 1e-9],
  [/^([u\u00b5\u03bc]s|microseconds?)$/i, 'time', 1e-6],
  [/^(ms|msecs?|millis|milliseconds?)$/i, 'time', 1e-3],
  [/^(s|secs?|seconds?)$/i, 'time', 1],
  [/^(mins?|minutes?)$/i, 'time', 60],
  [/^(h|hrs?|hours?)$/i, 'time', 3600],
  [/^(d|days?)$/i, 'time', 86_400],
  [/^(B|bytes?)$/, 'size', 1],
  [/^[kK]B$/, 'size', 1e3],
  [/^MB$/, 'size', 1e6],
  [/^GB$/, 'size', 1e9],
  [/^TB$/, 'size', 1e12],
  [/^(B|bytes?)\/s$/, 'bandwidth', 1],
  [/^[kK]B\/s$/, 'bandwidth', 1e3],
  [/^MB\/s$/, 'bandwidth', 1e6],
  [/^GB\/s$/, 'bandwidth', 1e9],
  [/^(\$|usd|dollars?)$/i, 'money', 1],
  [/^cents?$/i, 'money', 0.01],
  [/^(%|per ?cent|(\/|(out )?of|in) ?100)$/i, 'share', 1],
  [/^([qr]ps|(\/ ?|a |per )(s|sec|second))$/i, 'rate', 1],
  [/^(\/ ?|a |per )(min|minute)$/i, 'rate', 1 / 60],
]

const measureOf = (unit: string) => MEASURES.find(([names]) => names.test(unit))

const singularOf = (noun: string): string => noun.toLowerCase().replace(/(?<=..)(ies|y|ys|s)$/, '')

/** How many of the question's unit make one of the typed unit. Undefined if they measure different things. */
const conversionFactor = (typed: string, { unit, stem }: AskedQuantity): number | undefined => {
  if (typed === '' || singularOf(typed) === singularOf(unit)) return 1
  const [, from, fromSize = 1] = measureOf(typed) ?? []
  const [, to, toSize = 1] = measureOf(unit) ?? []
  if (from !== undefined && from === to) return fromSize / toSize
  const wording = stem.toLowerCase()
  const isOutOf100 = [`of 100 ${unit}`, `${unit} in 100 `].some(phrase => wording.includes(phrase.toLowerCase()))
  if (from === 'share') return to === undefined && isOutOf100 ? 1 : undefined
  // "A second" and "of 100" leave it to the wording to say what is counted, as in "120 lookups a second".
  const [, noun = '', rest = ''] = /^(\p{L}+s)\b ?(.*)$/u.exec(typed.toLowerCase()) ?? []
  const isCounted = from === undefined && (to === 'rate' || to === 'share') && noun !== '' && wording.includes(noun)
  return isCounted ? conversionFactor(rest, { unit, stem }) : undefined
}

/** The factor that the text after the digits stands for, as in `k`, `s` or `million keys`. */
const readSuffix = (suffix: string, asked: AskedQuantity): NumberReading => {
  if (/^m$/i.test(suffix) && measureOf(asked.unit)?.[1] === 'time')
    return { problem: `"${suffix}" can be read in several ways. Type ms, min or million.` }
  const plain = conversionFactor(suffix, asked)
  if (plain !== undefined) return { value: plain }
  const [word = '', multiplier = 1] = MULTIPLIERS.find(([names]) => names.test(suffix)) ?? []
  const unit = suffix.replace(word, '').trim()
  const factor = conversionFactor(unit, asked)
  if (factor !== undefined) return { value: multiplier * factor }
  if (/\p{N}/u.test(unit)) return { problem: 'Type a single number, not a range or a calculation.' }
  const remedy = asked.unit === '' ? 'Type just the number.' : `How many ${asked.unit} is that?`
  return { problem: `"${unit}" does not fit here. ${remedy}` }
}

/** Only full-width characters are normalised, because NFKC would also turn 10⁵ into 105. */
const normalise = (text: string): string =>
  text
    .replace(/[\uff01-\uff5e]/g, character => character.normalize('NFKC'))
    .replace(/[\u2212\u2013]/g, '-')
    .replaceAll('’', "'")
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^(about|around|roughly|approx\.?|ca\.?|[~\u2248=]) ?|(?<!\.)\.$/gi, '')
    .replace(/^10\^/, '1e')
    .replace(/ ?[x\u00d7*] ?10\^/, 'e')

const ENTRY = /^([+-]?)(\p{Sc}?) ?([.,]?\d+(?:[,.'_ ]\d+)*)(?:e([+-]?\d+))? ?(.*)$/iu

/** The reading never depends on the right answer, which it would otherwise give away. */
export const readNumber = (text: string, asked: AskedQuantity): NumberReading => {
  const [, sign, currency = '', digits, exponent = '0', suffix = ''] = ENTRY.exec(normalise(text)) ?? []
  if (digits === undefined) return NOT_A_NUMBER
  let value = Number(`${sign}1e${exponent}`)
  for (const factor of [readDigits(digits), readSuffix(`${suffix} ${currency}`.trim(), asked)]) {
    if ('problem' in factor) return factor
    value *= factor.value
  }
  // A conversion's rounding error would fail a question that wants the exact number.
  const rounded = Number.isSafeInteger(value) ? value : Number(value.toPrecision(15))
  return Number.isFinite(rounded) ? { value: rounded } : { problem: 'That number is too large.' }
}
