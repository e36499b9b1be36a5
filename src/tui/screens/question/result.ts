import type { GradableQuestion } from '../../../course/play/gradable-question.ts'
import { answerKeyOf, CERTAINTY_SURE } from '../../../course/questions/grade.ts'
import { isSnippet } from '../../../course/questions/snippet.ts'
import { type Line, line } from '../../terminal/line.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import type { Size } from '../../terminal/size.ts'
import type { Theme } from '../../terminal/theme.ts'
import { indentLines, wrapAfterPrefix, wrapToWidth } from '../../terminal/wrap-text.ts'
import { headingWithBlocksThatFit, joinWithBlankRows, type LineBlock } from '../../widgets/prose/line-blocks.ts'
import { clearQuestionEndings } from '../../widgets/prose/question-endings.ts'
import type { Layout } from '../../widgets/screen/layout.ts'
import { drawFix } from './fix-lines.ts'
import type { AnsweredQuestion } from './quiz-state.ts'

export const wronglyAnsweredQuestions = (results: readonly AnsweredQuestion[]): readonly GradableQuestion[] =>
  results.flatMap(({ question, right }) => (right ? [] : [question]))

export const formatScore = (results: readonly Pick<AnsweredQuestion, 'right'>[]): string =>
  `${results.filter(({ right }) => right).length} of ${results.length}`

export const quizScoreLines = (results: readonly AnsweredQuestion[], columns: number): readonly Line[] => {
  const sure = results.filter(({ certainty }) => certainty === CERTAINTY_SURE)
  return joinWithBlankRows([
    [line(`${formatScore(results)} right`, 'strong')],
    sure.length === 0 ? [] : wrapToWidth(`Answers that you were sure of: ${formatScore(sure)} right`, columns),
  ])
}

/** Each right option, or each step of an `order` question, has a reason of its own. */
export const answersWithReasons = (
  question: GradableQuestion,
): readonly { readonly answer: string; readonly reason: string }[] =>
  answerKeyOf(question)
    .filter(({ right }) => right)
    .map(({ say, why }, index) => {
      if (isSnippet(question)) return { answer: say.replace(/^line \d+/, 'The guilty line'), reason: why }
      const answer = question.kind === 'line' ? say.replace(/^line \d+: /, '') : say.replace(/\.$/, '')
      return { answer: question.kind === 'order' ? `${index + 1}. ${answer}` : answer, reason: why }
    })

/** `brief` leaves out the reasons. */
export const drawRightAnswers = (
  question: GradableQuestion,
  indent: string,
  columns: number,
  theme: Theme,
): { readonly explained: LineBlock; readonly brief: LineBlock } => {
  const answers = answersWithReasons(question)
  const ticked = (text: string): LineBlock =>
    wrapAfterPrefix(line(`${indent}${theme.glyph.ok} `, 'ok'), line(sanitizeLine(text), 'ok'), columns)
  return {
    explained: answers.flatMap(({ answer, reason }) => [
      ...ticked(answer),
      ...wrapAfterPrefix(line(`${indent}  `), line(sanitizeLine(reason)), columns),
      ...(isSnippet(question) ? indentLines(drawFix(question.fix, columns - indent.length, theme), indent.length) : []),
    ]),
    brief: answers.flatMap(({ answer }) => ticked(answer)),
  }
}

/** A question in a list, from its fullest form to its shortest. Each form has the answer. */
type Entry = readonly [LineBlock, ...LineBlock[]]

/** The whole question, and its last sentence alone. */
const drawStems = (mark: Line, { stem }: GradableQuestion, columns: number): readonly [LineBlock, LineBlock] => {
  const whole = line(sanitizeLine(stem))
  const short = clearQuestionEndings(whole).at(-1) ?? whole
  return [wrapAfterPrefix(mark, whole, columns), wrapAfterPrefix(mark, short, columns)]
}

/** Shortens the entries one step at a time, from the last to the first, and finally leaves some out. */
const drawList = (subject: string, entries: readonly Entry[], rows: number): LineBlock => {
  const blocks = entries.map(([fullest]) => fullest)
  const steps = (entries[0] ?? []).flatMap((_, form) =>
    entries.map((entry, index) => ({ index, block: entry[form]! })).toReversed(),
  )
  for (const { index, block } of steps) {
    blocks[index] = block
    const list = [[line(`What ${subject}`, 'dim')], ...blocks]
    const fitting = [joinWithBlankRows(list), list.flat()].find(lines => lines.length <= rows)
    if (fitting) return fitting
  }
  return headingWithBlocksThatFit(line(`Some of what ${subject}`, 'dim'), blocks, rows)
}

export const drawCorrectlyAnsweredQuestions = (
  questions: readonly GradableQuestion[],
  { columns, rows }: Size,
  theme: Theme,
): readonly Line[] => {
  const entries = questions.map((question): Entry => {
    const [whole, short] = drawStems(line(`${theme.glyph.ok} `, 'ok'), question, columns)
    // A line of code says little without the rest of the code, so its reason stands in for it.
    const answers = answersWithReasons(question).flatMap(({ answer, reason }, _, { length }) =>
      wrapAfterPrefix(
        line(question.kind === 'multiple' && length > 1 ? '  - ' : '  '),
        line(sanitizeLine(question.kind === 'line' ? reason : answer), 'strong'),
        columns,
      ),
    )
    return [
      [...whole, ...answers],
      [...short, ...answers],
    ]
  })
  return drawList('you got right', entries, rows)
}

export const drawLessonQuizResult = (
  results: readonly AnsweredQuestion[],
  { stageColumns: columns, rows }: Layout,
  theme: Theme,
): readonly Line[] => {
  const wrong = wronglyAnsweredQuestions(results)
  if (wrong.length === 0)
    return drawCorrectlyAnsweredQuestions(
      results.map(({ question }) => question),
      { columns, rows },
      theme,
    )
  const entries = wrong.map((question): Entry => {
    const [whole, short] = drawStems(line(`${theme.glyph.bad} `, 'bad'), question, columns)
    const { explained, brief } = drawRightAnswers(question, '', columns, theme)
    return [
      [...whole, ...explained],
      [...whole, ...brief],
      [...short, ...brief],
    ]
  })
  return drawList('you missed', entries, rows)
}
