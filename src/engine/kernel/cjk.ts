// Chinese and Japanese have no spaces between words, so a line may end between almost any two characters, and its end
// does not stand for a space. Korean has spaces, and is left out.

const PUNCTUATION = '\u3000-\u3003\u3008-\u301f\uff01-\uff0f\uff1a-\uff1f\uff5b-\uff65'
const CJK = '\u2e80-\u30ff\u31f0-\u9fff\uf900-\ufaff\ufe30-\ufe4f\uff00-\uff9f\u{20000}-\u{3ffff}'
/** Quotation marks, dashes and ellipses, which these languages share with others. */
const SHARED = '‘’“”—…'

const CANNOT_END_A_LINE = '([{‘“〈《「『【〔〖（［｛｢$￥＄'
const CANNOT_START_A_LINE = [
  ')\\]},.:;!?%’”—…‥、。〉》」』】〕〗），．：；！？］｝％｡｣､・',
  '々ゝゞヽヾー〜～ぁぃぅぇぉっゃゅょゎァィゥェォッャュョヮヵヶ\uff67-\uff70\uff9e\uff9f',
].join('')

const HAS_CJK = new RegExp(`[${CJK}]`, 'u')

export const hasCjk = (text: string): boolean => HAS_CJK.test(text)

/** Compiled on first use, because Unicode properties are slow to look up. */
let breakPattern: RegExp | undefined

/** Splits text that has no spaces wherever a line may end. */
export const splitAtCjkBreaks = (text: string): readonly string[] => {
  if (!hasCjk(text)) return [text]
  breakPattern ??= new RegExp(
    `(?![${CANNOT_START_A_LINE}\\p{M}\u200d\u00a0])(?<![${CANNOT_END_A_LINE}\u200d\u00a0])(?:(?=[${CJK}])|(?<=[${CJK}]\\p{M}*))`,
    'u',
  )
  return text.split(breakPattern)
}

const JOINS_WITHOUT_SPACE = new RegExp(
  `[${CJK}]\n[${CJK}${SHARED}]|[${SHARED}]\n[${CJK}]|[${PUNCTUATION}]\n|\n[${PUNCTUATION}]`,
  'u',
)

/** What replaces the line break between two lines of a paragraph: a space, or nothing. */
export const jointBetweenLines = (before: string, after: string): string =>
  JOINS_WITHOUT_SPACE.test(`${before.slice(-2)}\n${after.slice(0, 2)}`) ? '' : ' '
