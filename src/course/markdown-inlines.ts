import type { MarkedToken, Token, Tokens } from 'marked'
import { ContentError } from './content-error.ts'
import { controlCharacterAt } from './control-character.ts'
import type { Inline } from './prose.ts'

export interface Where {
  readonly file: string
  readonly line: number
}

/** Pairs each of a series of tokens with the line on which it begins. */
export const located = (tokens: readonly Token[], { file, line }: Where): readonly [MarkedToken, Where][] => {
  let next = line
  return tokens.map(token => {
    const where = { file, line: next }
    next += token.raw.split('\n').length - 1
    return [token as MarkedToken, where]
  })
}

/** Text, `**strong**`, `*emphasis*`, `` `code` `` and `[words](glossary:entry)`. Where they are nested, the innermost style wins. */
export const inlines = (tokens: readonly Token[], start: Where, style?: Inline['style']): Inline[] =>
  located(tokens, start).flatMap(([token, where]): Inline[] => {
    if (style !== undefined && isLiteral(token)) return [styled(token.raw, style)]
    switch (token.type) {
      case 'text':
        return token.tokens?.length ? inlines(token.tokens, where, style) : plainWords(token.raw, where, style)
      case 'escape':
        return [styled(token.text, style)]
      case 'strong':
        return inlines(token.tokens, where, 'strong')
      case 'em':
        return inlines(token.tokens, where, 'emphasis')
      case 'codespan':
        return [styled(token.text, 'code')]
      case 'br':
        return [styled(' ', style)]
      case 'checkbox':
        // The list item shows it.
        return []
      case 'link':
        return [glossaryTerm(token, where)]
      default:
        throw unsupported(token.type === 'del' ? 'strikethrough' : token.type, where)
    }
  })

const styled = (text: string, style: Inline['style']): Inline => (style === undefined ? { text } : { text, style })

const unsupported = (what: string, where: Where): ContentError =>
  new ContentError(
    where,
    `${what} is not part of a lesson's Markdown; use plain words, emphasis, code or a glossary link`,
  )

/** Within emphasis, a bare address and a placeholder such as `<Enter>` are meant as they are written. */
const isLiteral = (token: MarkedToken): boolean =>
  token.type === 'link' ? token.raw === token.text : token.type === 'html' && /^<(?!br\b)[\w -]+>$/i.test(token.raw)

/** CommonMark leaves `**Note:**text` as it is, which is the usual way to write in a language without spaces. */
const MISSED_EMPHASIS = /(\*\*[^\s*](?:[^*]*[^\s*])?\*\*|\*[^\s*]+[\u3001-\u3011\uff01-\uff1f]\*)/

const plainWords = (raw: string, where: Where, style: Inline['style']): Inline[] => {
  if (/^\[\^[^\]]+\]:/m.test(raw)) throw unsupported('a footnote', where)
  return raw.split(MISSED_EMPHASIS).flatMap((part, index) => {
    const isMarked = index % 2 === 1
    const text = decode(isMarked ? part.replaceAll('*', '') : part, where).replace(/\s*\n\s*/g, ' ')
    if (isMarked) return styled(text, part.startsWith('**') ? 'strong' : 'emphasis')
    return text === '' ? [] : styled(text, style)
  })
}

const ENTITIES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    amp: '&',
    lt: '<',
    gt: '>',
    quot: '"',
    apos: "'",
    nbsp: '\u00a0',
    ndash: '–',
    mdash: '—',
    hellip: '…',
    larr: '←',
    rarr: '→',
    times: '×',
    le: '≤',
    ge: '≥',
    ne: '≠',
    copy: '©',
  }),
)

const decode = (text: string, where: Where): string =>
  text.replace(/&(#\d+|#x[\da-f]+|[a-z]{2,}\d*);/gi, (entity, name: string) => {
    const code = name.startsWith('#') ? Number(`0${name.slice(1)}`) : Number.NaN
    const character = code <= 0x10ffff ? String.fromCodePoint(code) : ENTITIES.get(name)
    if (character !== undefined && controlCharacterAt(character) < 0) return character
    throw new ContentError(where, `${entity} cannot be shown; type the character itself, or write \\& for an ampersand`)
  })

const glossaryTerm = (link: Tokens.Link, where: Where): Inline => {
  const term = /^glossary:([a-z0-9-]+)$/.exec(link.href)?.[1]
  if (term === undefined)
    throw new ContentError(
      where,
      `the link "${link.text}" goes to ${link.href}; link to glossary:entry or name the address among the sources`,
    )
  const words = inlines(link.tokens, where, 'term').map(({ text }) => text)
  return { text: words.join('') || term, style: 'term', term }
}
