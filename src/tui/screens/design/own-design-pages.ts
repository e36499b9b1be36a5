import type { OwnDesign } from '#/design/briefs/own-design/own-design.ts'
import {
  dayIdsOf,
  describeKeptPromises,
  MODEL_CAVEAT,
  numberOf,
  type ReviewedDay,
} from '#/design/briefs/own-design/review-design.ts'
import { describeBounds } from '#/design/briefs/own-design/summarise-review.ts'
import type { DayResult } from '#/design/explaining/day-result.ts'
import { describeLoad, describePartInFull, describeSteps } from '#/design/explaining/describe-design.ts'
import type { Share } from '#/design/judging/shares.ts'
import { plannedSystemOf } from '#/design/pictures/planned-system.ts'
import type { Part } from '#/design/reading/parts.ts'
import type { DesignPlan } from '#/design/reading/plan.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { pluralOf } from '#/engine/kernel/plural.ts'
import { type Line, line, lineWidth } from '#/tui/terminal/line.ts'
import { joinWithBlankRows } from '#/tui/widgets/prose/line-blocks.ts'
import { cursorMargin } from '#/tui/widgets/prose/list.ts'
import { centredWindowOfList } from '#/tui/widgets/prose/list-window.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import { bodyColumnsOf, layoutOf } from '#/tui/widgets/screen/layout.ts'
import { drawFinding } from './own-design-findings.ts'
import { ACCEPTED, type OwnDesignState, selectedFindingOf } from './own-design-state.ts'
import { drawDiagram, writerFor } from './page.ts'
import { markLine, verdictOf } from './verdicts.ts'

const MARK_COLUMNS = 4
const SHARE_COLUMNS = 7
const PROMISE_COLUMNS = 10
const MIN_VISIBLE_DAYS = 3
/** Its page scrolls, so a large system need not be squeezed into one screen. */
const MAX_DIAGRAM_ROWS = 60

export const describeMissingResult = ({ running }: OwnDesignState): string =>
  running ? 'This day is run next.' : 'This day has not been run. Correct the file and save it.'

const describeAloud = (own: OwnDesign, day: ReviewedDay): string => {
  const shares = day.result.shares.map(({ request, percent }) => `${percent} % of ${pluralOf(request)}`)
  const promises = day.broken.map(promise => `Breaks promise ${numberOf(own, promise)}.`)
  const served =
    shares.length > 0 ? [`Serves ${joinWithAnd(shares)}${day.isAccepted ? ', which you accept' : ''}.`] : []
  return [
    `${day.id} ${{ passed: 'passes', failed: 'fails', undecided: 'is undecided' }[verdictOf(day.result)]}.`,
    ...served,
    ...promises,
    ...describeBounds(own, [day]),
  ].join(' ')
}

/** The list comes only at the end, because a screen reader would read it again for each run. */
const readDays = ({ own, days, cursor, running }: OwnDesignState): readonly Line[] =>
  dayIdsOf(own).flatMap((id, index) => {
    const day = days[index]
    const isFinal = day !== undefined && (day.isComplete || !day.result.passes)
    const text = isFinal ? describeAloud(own, day) : `${id} has no verdict yet.`
    if (index === cursor) return [line(`Selected: ${text}`)]
    return running ? [] : [line(text)]
  })

/** The share that is furthest below what is needed, or else the lowest. */
const worstShareOf = ({ served }: OwnDesign, { shares }: DayResult): Share | undefined => {
  const marginOf = ({ request, percent, passes }: Share): number =>
    percent - (passes ? 0 : 100 + (served[request] ?? 0))
  return shares.toSorted((a, b) => marginOf(a) - marginOf(b))[0]
}

/** Where a column for each kind of request does not fit, a row has only its worst share. */
const drawTable = ({ own, days, cursor }: OwnDesignState, { theme, size }: ScreenContext) => {
  const ids = dayIdsOf(own)
  const requests = Object.keys(own.served)
  const promisesOf = (day?: ReviewedDay): string => (day ? describeKeptPromises(own, day) : '')
  const idColumns = 2 + Math.max(...ids.map(({ length }) => length))
  const promiseColumns = Math.max(PROMISE_COLUMNS, ...days.map(day => 1 + promisesOf(day).length))
  const cell = (request: string, text: string): string => text.padStart(Math.max(SHARE_COLUMNS, request.length + 2))
  const heading = (title: string, promises: string, shares: readonly string[]): Line =>
    line(
      `${' '.repeat(MARK_COLUMNS)}${title.padEnd(idColumns)}${promises.padEnd(promiseColumns)}${shares.join('')}`,
      'dim',
    )
  const names = heading(
    'day',
    'promises',
    requests.map(name => cell(name, name)),
  )
  const needs = heading(
    'needed',
    '',
    requests.map(name => cell(name, `${own.served[name]} %`)),
  )
  const hasAllShares = lineWidth(names) <= bodyColumnsOf(size)
  const drawShares = ({ result, isAccepted }: ReviewedDay): Line => {
    const shares = hasAllShares ? result.shares : (worstShareOf(own, result) ?? [])
    return [shares].flat().flatMap(({ request, percent, passes }) => {
      const text = hasAllShares
        ? cell(request, `${percent} %`)
        : `${percent} %`.padStart(5) + (percent < 100 ? ` ${request}` : '')
      return line(text, isAccepted ? 'dim' : passes ? 'plain' : 'bad')
    })
  }
  const drawMark = (day?: ReviewedDay): Line => {
    if (day === undefined) return line('  ')
    return day.result.passes && !day.isComplete ? line('? ', 'dim') : markLine(verdictOf(day.result), theme)
  }
  const rows = ids.map((id, index): Line => {
    const day = days[index]
    return [
      ...cursorMargin(index === cursor, theme),
      ...drawMark(day),
      ...line(id.padEnd(idColumns), index === cursor ? 'accent' : 'plain'),
      ...line(promisesOf(day).padEnd(promiseColumns), day?.broken.length ? 'bad' : 'plain'),
      ...(day ? drawShares(day) : []),
    ]
  })
  return { headings: hasAllShares ? [names, needs] : [heading('day', 'promises', ['least served'])], rows }
}

const MAX_ERRORS_SHOWN = 3

export const drawProblem = ({ error }: OwnDesignState, context: ScreenContext): readonly Line[] => {
  if (error === null) return []
  const errors = error.split('\n')
  const more = errors.splice(MAX_ERRORS_SHOWN).length > 0 ? 'There are more errors. ' : ''
  return [...errors, `${more}The results below are from before this change.`].flatMap(text =>
    writerFor(context).paragraph(text, 'bad'),
  )
}

export const drawDays = (state: OwnDesignState, context: ScreenContext): readonly Line[] => {
  const { own, cursor } = state
  const { paragraph } = writerFor(context)
  const problem = drawProblem(state, context)
  const { title = '', about: fault = 'One request is run again and again, with a fault at each step.' } =
    own.days[cursor] ?? {}
  const about = paragraph(own.accepted.includes(title) ? `${fault} ${ACCEPTED}` : fault)
  if (context.theme.screenReader) return [...problem, ...readDays(state), ...about]
  const { headings, rows } = drawTable(state, context)
  const footerRows = 1 + Math.max(2, about.length)
  const problemRows = problem.length > 0 ? problem.length + 1 : 0
  const count = Math.max(MIN_VISIBLE_DAYS, layoutOf(context.size).rows - problemRows - headings.length - footerRows)
  const top = centredWindowOfList(rows.length, cursor, count).first
  return joinWithBlankRows([problem, [...headings, ...rows.slice(top, top + count)], about])
}

const describeOwnPart = (plan: DesignPlan, part: Part): string => {
  const isReplicated = part.kind === 'database' && part.machines.length > 1
  return `${isReplicated ? `replication: ${part.replication}; ` : ''}${describePartInFull(plan, part)}`
}

const drawParts = ({ own }: OwnDesignState, context: ScreenContext): readonly Line[] => {
  const { written: design, promises } = own
  const plan = planOf(design)
  const { paragraph, labelled } = writerFor(context)
  return joinWithBlankRows([
    drawDiagram({ ...plannedSystemOf(plan), loadCaption: 'on a calm day' }, context, MAX_DIAGRAM_ROWS),
    [...plan.parts.values()].flatMap(part => labelled(part.name, describeOwnPart(plan, part))),
    [
      ...labelled('usual load', describeLoad(design)),
      ...Object.keys(design.requests).flatMap(request => labelled(request, describeSteps(design, request))),
    ],
    promises.flatMap(({ says }, index) => labelled(`promise ${index + 1}`, says)),
    paragraph(MODEL_CAVEAT, 'dim'),
  ])
}

/** Null for a view that is not read and scrolled. */
export const drawOwnPage = (state: OwnDesignState, context: ScreenContext): readonly Line[] | null => {
  const { view, own, cursor } = state
  if (view.kind === 'parts') return drawParts(state, context)
  const finding = view.kind === 'finding' ? selectedFindingOf(state) : undefined
  if (finding) return drawFinding(state, finding, context, 'full')
  return view.kind === 'day'
    ? writerFor(context).paragraph(`${dayIdsOf(own)[cursor]}: ${describeMissingResult(state)}`)
    : null
}
