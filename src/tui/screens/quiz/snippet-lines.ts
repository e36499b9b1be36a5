import type { Snippet } from '../../../course/questions/snippet.ts'
import { type Line, line } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import type { Style, Theme } from '../../terminal/theme.ts'
import { wrapAfterPrefix, wrapToWidth, wrapWidthOf } from '../../terminal/wrap-text.ts'
import { joinWithBlankRows, type LineBlock } from '../../widgets/prose/line-blocks.ts'
import { codeLines } from '../../widgets/prose/prose-lines.ts'
import { drawFix } from '../question/fix-lines.ts'
import type { QuizState } from '../question/quiz-state.ts'

/** A mark, a digit and a rule, each with its space. */
const MARGIN_COLUMNS = 6

interface CodeRow {
  readonly text: string
  /** Undefined if the line cannot be picked. */
  readonly digit: number | undefined
  /** `unmarked` until the learner has answered. */
  readonly role: 'unmarked' | 'other' | 'accused' | 'found' | 'missed'
}

const LOOKS = {
  other: { glyph: null, mark: 'dim', code: 'dim', spoken: '' },
  accused: { glyph: 'bad', mark: 'bad', code: 'plain', spoken: ', your pick' },
  found: { glyph: 'ok', mark: 'ok', code: 'highlight', spoken: ', guilty' },
  missed: { glyph: 'pointer', mark: 'highlight', code: 'highlight', spoken: ', guilty' },
} as const

const inStyle = (row: Line, style: Style | undefined): Line => (style ? row.map(span => ({ ...span, style })) : row)

const drawCodeRow = ({ text, digit, role }: CodeRow, columns: number, theme: Theme): LineBlock => {
  const look = role === 'unmarked' ? undefined : LOOKS[role]
  if (theme.screenReader)
    return [
      digit === undefined
        ? line(text)
        : [...line('Line '), ...line(`${digit}`, 'key'), ...line(`${look?.spoken ?? ''}: ${text.trim()}`)],
    ]
  const rule = `${theme.glyph.vertical} `
  const margin: Line = [
    ...line(look?.glyph ? `${theme.glyph[look.glyph]} ` : '  ', look?.mark),
    ...line(`${digit} `, look?.code ?? 'key'),
    ...line(rule, 'dim'),
  ]
  return codeLines(text, columns - MARGIN_COLUMNS).map((row, index) => [
    ...(index === 0 && digit !== undefined ? margin : line(rule.padStart(MARGIN_COLUMNS), 'dim')),
    ...inStyle(row, look?.code),
  ])
}

/**
 * A snippet across the screen. An answer only adds marks and rows below the code, if those fit. Otherwise it takes the
 * place of the story, and then of the unmarked lines.
 */
export const snippetLines = (
  snippet: Snippet,
  { input, feedback }: QuizState,
  fallacyTitle: string | undefined,
  size: Size,
  theme: Theme,
): LineBlock => {
  const columns = wrapWidthOf(size.columns, theme)
  const firstThatFits = (forms: readonly LineBlock[]): LineBlock =>
    forms.find(({ length }) => theme.screenReader || length <= size.rows) ?? forms.at(-1)!
  const options = input.displayOrder.map(index => snippet.options[index]!)
  const picked = feedback ? snippet.options[input.picked[0] ?? -1] : undefined
  const guilty = options.find(({ right }) => right)!
  const digitOf = (option: typeof guilty): number => options.indexOf(option) + 1
  const roleOf = (option: typeof picked): CodeRow['role'] => {
    if (feedback === null) return 'unmarked'
    if (option === guilty) return option === picked ? 'found' : 'missed'
    return option && option === picked ? 'accused' : 'other'
  }
  const rows = snippet.code
    .trimEnd()
    .split('\n')
    .map((text, index): CodeRow => {
      const option = options.find(candidate => candidate.line === index + 1)
      return { text: sanitizeLine(text), digit: option && digitOf(option), role: roleOf(option) }
    })
  const drawCode = (shown: readonly CodeRow[]): LineBlock => shown.flatMap(row => drawCodeRow(row, columns, theme))
  const story = wrapToWidth(sanitizeLine(snippet.stem), columns)
  const code = drawCode(rows)
  if (feedback === null) {
    const prompt = [line('Which line is guilty?', 'strong')]
    return firstThatFits([
      joinWithBlankRows([story, code, prompt]),
      joinWithBlankRows([story, code]),
      [...story, ...code],
    ])
  }
  const verdict =
    picked === guilty
      ? [line(`${theme.glyph.ok} You found it.`, 'ok')]
      : wrapAfterPrefix(
          line(`${theme.glyph.bad} `, 'bad'),
          picked
            ? [...line(`Not ${digitOf(picked)}. `, 'bad'), ...line(sanitizeLine(picked.why))]
            : line('You missed it.'),
          columns,
        )
  const naming =
    fallacyTitle === undefined
      ? line(`Line ${digitOf(guilty)} is guilty.`)
      : [
          ...line(`Line ${digitOf(guilty)} relies on the fallacy `),
          ...line(`"${fallacyTitle}"`, 'highlight'),
          ...line('.'),
        ]
  const reason = [...wrapToWidth(naming, columns), ...wrapToWidth(sanitizeLine(guilty.why), columns)]
  const fix = drawFix(snippet.fix, columns, theme)
  const answer = [...verdict, ...reason, ...fix]
  const marked = drawCode(rows.filter(({ role }) => role !== 'other'))
  return firstThatFits([
    joinWithBlankRows([story, code, verdict, reason, fix]),
    joinWithBlankRows([story, code, verdict, [...reason, ...fix]]),
    joinWithBlankRows([story, code, answer]),
    joinWithBlankRows([code, answer]),
    joinWithBlankRows([marked, verdict, reason, fix]),
    joinWithBlankRows([marked, answer]),
    [...marked, ...answer],
  ])
}
