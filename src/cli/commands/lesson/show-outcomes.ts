import { setImmediate } from 'node:timers/promises'
import type { Page } from '../../../course/lesson/page.ts'
import type { CoursePart } from '../../../course/loading/check-course.ts'
import { compiledCourseFolder } from '../../../course/loading/compiled-course-folder.ts'
import { ContentError } from '../../../course/loading/content-error.ts'
import { resolveLabWithBuiltIns } from '../../../course/loading/lab-evaluator.ts'
import { openCompiledCourse } from '../../../course/loading/load.ts'
import { joinWithOr } from '../../../kernel/join-words.ts'
import { formatCount } from '../../../kernel/plural.ts'
import { DEFAULT_EXPLORATION, reportOutcomes } from '../../../player/outcomes/report.ts'
import type { Sliced } from '../../../player/sliced.ts'
import { screenAfterKeys } from '../../../tui/app/screen-after-keys.tsx'
import { gamesOfLesson, type PageGame } from '../../../tui/lesson/lesson-games.ts'
import { sanitizeLine } from '../../../tui/sanitize.ts'
import { createTheme } from '../../../tui/theme.ts'
import type { CommandContext } from '../../context.ts'
import { createStatusLine } from '../../status-line.ts'
import { quoted, UsageError } from '../../usage-error.ts'
import { describeCoverage, describeProblems, formatGroup, formatScreen } from './format-outcomes.ts'

export interface OutcomeOptions {
  readonly limit: number | undefined
  readonly seed: number | undefined
  /** A page's id or number. */
  readonly page: string | undefined
  /** If there are any, only the screens after these sequences are shown. */
  readonly keys: readonly string[]
}

const PROGRESS_INTERVAL_MS = 500

const withProgress = async <Result>(
  work: Sliced<Result>,
  name: string,
  { stderr }: CommandContext,
): Promise<Result> => {
  const show = createStatusLine(stderr)
  const startMs = performance.now()
  for (let shownMs = -Infinity; ; ) {
    const next = work.next()
    if (next.done) {
      show('')
      return next.value
    }
    if (performance.now() - shownMs < PROGRESS_INTERVAL_MS) continue
    shownMs = performance.now()
    show(`Playing ${name}, ${Math.round((shownMs - startMs) / 1000)} s. Press ctrl+c to stop.`)
    await setImmediate()
  }
}

const parseKeys = (text: string, { page }: PageGame): readonly string[] => {
  const known = [...page.offeredKeys, 'space', 'left', 'right', 'up', 'down', 't', 'u', '!']
  const keys = text.split(/[\s,]+/).filter(key => key !== '')
  const unknown = keys.find(key => !known.includes(key) && !/^[1-9]$/.test(key))
  if (unknown === undefined) return keys
  throw new UsageError(
    `--keys has ${quoted(unknown)}, which the page ${page.id} does not offer; use ${joinWithOr(known)}`,
  )
}

/** Prints what a learner can reach on each page. What it finds are warnings, because only a reader can judge them. */
export const showOutcomes = async (
  parts: readonly CoursePart[],
  options: OutcomeOptions,
  context: CommandContext,
): Promise<void> => {
  const { limit = DEFAULT_EXPLORATION.limit, seed = DEFAULT_EXPLORATION.seed } = options
  const print = (rows: readonly string[]): void => context.stdout.write(`${rows.map(sanitizeLine).join('\n')}\n`)
  const { index } = openCompiledCourse(compiledCourseFolder)
  const theme = createTheme({ colour: false, unicode: context.unicode })
  const isChosen = ({ id, number }: Page): boolean => [undefined, id, `${number}`].includes(options.page)
  const loaders = parts.flatMap(({ load }) => load ?? [])
  let [pageCount, warningCount] = [0, 0]
  for (const [position, load] of loaders.entries()) {
    const { lesson, file } = load()
    for (const pageGame of gamesOfLesson(lesson, resolveLabWithBuiltIns(lesson.lab), lesson.pages.filter(isChosen))) {
      const { page, state, game } = pageGame
      const screenAfter = (keys: readonly string[]): readonly string[] =>
        screenAfterKeys({ kind: 'lesson', state }, keys, index, theme)
      const sequences = options.keys.map(text => parseKeys(text, pageGame))
      pageCount++
      print([`== ${lesson.id}, page ${page.id}${page.task.kind === 'goal' ? `, goal ${game.goal?.id}` : ''}`])
      for (const keys of sequences) print([keys.join(' '), ...formatScreen(screenAfter(keys)), ''])
      if (sequences.length > 0) continue
      const name = `page ${page.number} of lesson ${position + 1} of ${loaders.length}`
      const report = await withProgress(reportOutcomes(game, { limit, seed }), name, context)
      print([describeCoverage(report)])
      for (const group of report.groups)
        print(formatGroup(group, screenAfter(group[0].keys), game.controls.moves.length > 0))
      print([''])
      const problems = describeProblems(report, state)
      for (const problem of problems)
        context.warn(new ContentError({ file, line: page.line }, `warning: the page ${page.id} has ${problem}`).message)
      warningCount += problems.length
    }
  }
  if (pageCount === 0 && options.page !== undefined)
    throw new UsageError(
      `there is no page ${quoted(options.page)} with keys or a goal; leave out --page to see all that there are`,
    )
  if (options.keys.length === 0)
    print([`Played ${formatCount(pageCount, 'page')}, with ${formatCount(warningCount, 'warning')}.`])
}
