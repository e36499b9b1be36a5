// What the boards of all briefs have: the diagram with its heading, and the week for a small terminal.
import { type Challenge, designOf, isOpen, promiseTextsOf } from '#/design/briefs/brief.ts'
import { formatChoices } from '#/design/briefs/choices.ts'
import { describeDay, describeLoad, describePartInFull, describeSteps } from '#/design/explaining/describe-design.ts'
import { plannedSystemOf } from '#/design/pictures/planned-system.ts'
import type { Day } from '#/design/reading/demands.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import type { Design } from '#/design/reading/schema.ts'
import { createKeyedCache } from '#/engine/kernel/keyed-cache.ts'
import { memoizeWeakly } from '#/engine/kernel/memoize-last.ts'
import type { SystemShape } from '#/engine/pictures/shapes/system.ts'
import { blankLine, type Line, line, lineWidth } from '#/tui/terminal/line.ts'
import { joinWithBlankRows, takeBlocksThatFit } from '#/tui/widgets/prose/line-blocks.ts'
import type { ScreenContext } from '#/tui/widgets/screen/context.ts'
import { bodyColumnsOf, isPanel, layoutOf } from '#/tui/widgets/screen/layout.ts'
import type { DesignState } from '../design-state.ts'
import { type Body, drawDiagram, padRows, underHeading, writerFor } from '../page.ts'
import { drawWeek, minWeekRowsOf } from './week-table.ts'

/** With fewer than `least`, most systems are only a list of parts. */
export const DIAGRAM_ROWS = { least: 5, enough: 9 }
const MIN_ROWS_FOR_DEMAND = 34

const designsByChoices = memoizeWeakly((_: Challenge) => createKeyedCache<Design>())

/** Equal choices share one design, and so one plan. */
export const boardDesignOf = ({ challenge, choices }: Pick<DesignState, 'challenge' | 'choices'>): Design =>
  designsByChoices(challenge)(formatChoices(choices), () => designOf(challenge.brief, choices))

const loadDayOf = ({ challenge, loadDay }: DesignState): Day => challenge.days[loadDay] as Day

/** A part is new if the design that was last run lacks it. */
export const boardSystemOf = (state: DesignState): SystemShape => {
  const { tries } = state
  const [plan, day] = [planOf(boardDesignOf(state)), loadDayOf(state)]
  const system = plannedSystemOf(plan, day.perS)
  const lastRun = tries.at(-1)?.design
  const parts = system.parts.map(part => ({
    ...part,
    ...(lastRun && !Object.hasOwn(lastRun.parts, part.id) && { mark: 'new' as const }),
    ...(state.challenge.brief.showsLoads === false && { load: undefined }),
  }))
  return { ...system, parts, loadCaption: `on "${day.title}"` }
}

/** The gauges come from arithmetic, which knows neither faults nor bursts. */
const drawHeading = (state: DesignState, { size, theme }: ScreenContext): Line => {
  if (state.challenge.brief.showsLoads === false) return line('Your design', 'dim')
  const day = loadDayOf(state)
  const load = describeLoad(state.challenge.brief.design, day)
  const omission = day.faults?.length ? ', without its fault' : day.burst ? ', without its burst' : ''
  const headingWith = (start: string, end: string): Line => [
    ...line(start, 'dim'),
    ...line(`"${day.title}"`, 'accent'),
    ...line(omission + end, 'dim'),
  ]
  const headings = [
    headingWith('The load on ', `: ${load}`),
    headingWith('', `: ${load}`),
    headingWith('', `: ${load.replace(/ a second$/, '/s')}`),
  ]
  const fits = (heading: Line): boolean => theme.screenReader || lineWidth(heading) <= bodyColumnsOf(size)
  return headings.find(fits) ?? headingWith('The load on ', '')
}

/** The day that the diagram shows and the promises, as far as they fit. */
export const drawAside = (
  state: DesignState,
  context: ScreenContext,
  columns: number,
  rows: number,
): readonly Line[] => {
  const { brief, promises } = state.challenge
  const { wrap, after } = writerFor(context, columns)
  const day = loadDayOf(state)
  const blocks = [
    wrap([...line(`${day.title}: `, 'accent'), ...line(describeDay(brief.design, day, false), 'dim')]),
    ...promiseTextsOf(promises.toReversed()).map(says => after(line(`${context.theme.glyph.bullet} `, 'dim'), says)),
  ]
  return takeBlocksThatFit(blocks, rows).flat()
}

/** Below the diagram stand the steps of each request and then the details of each part, if they fit. */
export const drawSystem = (
  state: DesignState,
  system: SystemShape,
  context: ScreenContext,
  rows: number,
): readonly Line[] => {
  const design = boardDesignOf(state)
  const { labelled } = writerFor(context, Infinity)
  const diagram = drawDiagram(system, context, rows)
  const steps = Object.keys(design.requests).flatMap(request => labelled(request, describeSteps(design, request)))
  const plan = planOf(design)
  const parts = [...plan.parts.values()].flatMap(part => labelled(part.name, describePartInFull(plan, part)))
  const versions = [joinWithBlankRows([diagram, steps, parts]), joinWithBlankRows([diagram, steps])]
  return padRows(versions.find(({ length }) => length <= rows) ?? diagram, rows)
}

/** A panel's board has only the lists and the week, and tab leads to the diagram. */
export const hasRoomForDiagram = ({ size, theme }: ScreenContext): boolean =>
  theme.screenReader || !isPanel(layoutOf(size))

/** Under the week, a board explains what is selected. A list of decisions has a row of prices too. */
const SELECTION_ROWS = { open: 2, decisions: 3 }

export const hasRoomForWeek = (state: DesignState, { size, theme }: ScreenContext): boolean => {
  const { isSideBySide, rows } = layoutOf(size)
  const selectionRows = SELECTION_ROWS[isOpen(state.challenge.brief) ? 'open' : 'decisions']
  return theme.screenReader || (isSideBySide && minWeekRowsOf(state) + selectionRows <= rows)
}

export const drawWeekAlone = (state: DesignState, context: ScreenContext): Body =>
  underHeading([drawHeading(state, context)], context, rows => {
    const week = drawWeek(
      state,
      rows - DIAGRAM_ROWS.enough > minWeekRowsOf(state) ? rows : minWeekRowsOf(state),
      context.theme,
    )
    const room = rows - week.length
    return room < DIAGRAM_ROWS.least
      ? drawWeek(state, rows, context.theme)
      : [...drawSystem(state, boardSystemOf(state), context, room), ...week]
  })

export const drawSystemAlone = (state: DesignState, context: ScreenContext): Body =>
  underHeading([drawHeading(state, context)], context, rows => drawSystem(state, boardSystemOf(state), context, rows))

const drawDemand = ({ challenge }: DesignState, context: ScreenContext): readonly Line[] =>
  context.size.rows < MIN_ROWS_FOR_DEMAND || context.theme.screenReader
    ? []
    : [blankLine, ...writerFor(context, Infinity).paragraph(challenge.round.demand), blankLine]

export const drawBoardHeading = (state: DesignState, context: ScreenContext): readonly Line[] =>
  hasRoomForDiagram(context) ? [...drawDemand(state, context), drawHeading(state, context)] : []
