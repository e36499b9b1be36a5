import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { marked } from 'marked'
import { parse } from 'yaml'

export interface Passage {
  /** Relative to `lessons/`. */
  readonly file: string
  readonly name: string
  readonly text: string
  /** `prose` may be advice too, but only a reader can tell. */
  readonly kind: 'snippet' | 'setting' | 'prose'
}

type Found = Omit<Passage, 'file'>

const NAMING_WORDS = 5

const inTools = (source: string): Found[] =>
  Object.entries(parse(source)).flatMap(([tool, { lessons }]) =>
    Object.entries(lessons).flatMap(([lesson, knobs]) =>
      Object.entries(knobs).map(([knob, entry]) => ({
        name: `${tool} ${lesson} ${knob}`,
        text: entry.says ?? entry,
        kind: 'setting',
      })),
    ),
  )

const inSystem = (source: string): Found[] => {
  const { settings, check } = parse(source)
  const texts = { ...settings, ...(check?.commands && { check: Object.values(check).join('\n') }) }
  return Object.entries<string>(texts).map(([name, text]) => ({ name, text, kind: 'setting' }))
}

/** A page's settings, and paragraphs about netsplit's own commands. */
const ABOUT_THE_TUTOR = /^[a-z]+:|`netsplit /
const CODE_OTHER_THAN_A_KEY = /`[^`\s][^`]+`/

const inLesson = (source: string): Found[] => {
  let snippets = 0
  return marked.lexer(source.slice(source.search(/^## /m))).flatMap((token): Found | [] => {
    if (token.type === 'code')
      return token.lang === 'text' ? [] : { name: `snippet ${++snippets}`, text: token.text, kind: 'snippet' }
    if (!['paragraph', 'list', 'table', 'blockquote'].includes(token.type) || ABOUT_THE_TUTOR.test(token.raw)) return []
    const words = token.raw
      .trim()
      .replaceAll(/\(glossary:.*?\)/g, '')
      .split(/\s+/)
    const name = (words.join(' ').match(/\w[\w'.-]*\w|\w/g) ?? []).slice(0, NAMING_WORDS).join(' ')
    return { name, text: words.join(' '), kind: CODE_OTHER_THAN_A_KEY.test(token.raw) ? 'setting' : 'prose' }
  })
}

const inQuiz = (source: string, tools: readonly string[]): Found[] =>
  parse(source).items.map(question => {
    const text = JSON.stringify(question)
    return { name: question.id, text, kind: tools.some(tool => text.includes(tool)) ? 'setting' : 'prose' }
  })

/** Every passage of the bundled lessons, their quizzes, `tools.yaml` and the atlas that could be a piece of advice. */
export const readPassages = (): Passage[] => {
  const read = (file: string): string => readFileSync(`lessons/${file}`, 'utf8').replaceAll('\r\n', '\n')
  const tools = Object.keys(parse(read('tools.yaml')))
  const find = (file: string): Found[] => {
    if (file === 'tools.yaml') return inTools(read(file))
    if (file.startsWith('atlas/systems/')) return inSystem(read(file))
    if (/^[^/]+\/[^/]+\/lesson\.md$/.test(file)) return inLesson(read(file))
    return /^[^/]+\/[^/]+\/quiz\.yaml$/.test(file) ? inQuiz(read(file), tools) : []
  }
  return readdirSync('lessons', { recursive: true, encoding: 'utf8' })
    .map(file => file.replaceAll('\\', '/'))
    .sort()
    .flatMap(file => find(file).map(found => ({ file, ...found })))
}

export const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 8)
