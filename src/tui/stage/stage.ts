import { useMemo } from 'react'
import type { ViewName } from '../../course/lesson/page.ts'
import { chosenIn, isChoice } from '../../course/lesson/view-choice.ts'
import { beside, blankLine, type Line, line } from '../line.ts'
import { rememberLast } from '../remember-last.ts'
import type { Layout } from '../screen/layout.ts'
import type { Theme } from '../theme.ts'
import { stringWidth } from '../width.ts'
import { barsOfRun, drawBars, readBars } from './bars.ts'
import { drawLanes, type LanesView, lanesWidth } from './lanes.ts'
import { lanesOfRun, orderOfRun } from './lanes-of-run.ts'
import { drawMap, hitOnMap } from './map.ts'
import { type Marks, mapOfRun } from './map-of-run.ts'
import type { MapView } from './map-view.ts'
import { drawOrder } from './order.ts'
import { placeCards, roomIn } from './place-cards.ts'
import { currentLine, type RunningLab, type SeenLab } from './running-lab.ts'
import { clock, drawStory, readStory, type StoryView, storyRows, storyRule } from './story-rows.ts'
import { drawTradeoff, pointText, tradeoffOfRun } from './tradeoff.ts'

/** What can be seen of a lab: the same object until something of it changes, so that nothing is drawn twice. */
export const useSeen = ({ session, story, playing, chatter }: RunningLab): SeenLab =>
  useMemo(() => ({ session, story, playing, chatter }), [session, story, playing, chatter])

/** What the run tells, as the story and the timeline show it. */
export const storyOf = (running: SeenLab, title = 'what happened'): StoryView => ({
  title,
  lines: running.story,
  current: currentLine(running),
  nowUs: running.session.nowUs,
  playing: running.playing,
})

/** On a wide screen the arrows stay next to their sentences, and the lanes get the spare columns. */
const WIDEST_SENTENCES = 56
const WIDEST_LANE = 14

const drawTimelineRows = rememberLast(
  (
    lines: StoryView['lines'],
    current: number,
    lanes: LanesView,
    width: number,
    height: number,
    theme: Theme,
  ): Line[] => {
    const least = Math.min(lanesWidth(lanes.lanes), Math.floor(0.6 * width))
    const left = Math.min(WIDEST_SENTENCES, width - least - 1)
    const right = Math.max(least, Math.min(width - left - 1, WIDEST_LANE * lanes.lanes.length))
    const rows = storyRows({ lines, current }, left, height - 1, theme)
    const texts = Array.from({ length: Math.max(1, height) }, (_, row) => rows[row - 1]?.text ?? blankLine)
    const told = rows.length === 0 && height > 1 ? [null] : rows.map(({ of }) => of)
    const drawn = drawLanes(lanes, told, lines[current], right, theme)
    return beside(
      [
        { lines: texts, width: left },
        { lines: drawn, width: right },
      ],
      theme,
    )
  },
)

/** The sentences with a lane for each machine beside them. */
export const drawTimeline = (
  story: StoryView,
  lanes: LanesView,
  width: number,
  height: number,
  theme: Theme,
): Line[] => [
  storyRule(story, width, theme),
  ...drawTimelineRows(story.lines, story.current, lanes, width, height - 1, theme),
]

/** Above numbers the map takes no more rows than it needs: its cards, and a row between them. */
const rowsAboveBars = ({ cards, people }: MapView, rows: number, usual: number): number => {
  const levels = new Set([...cards, ...people].map(({ spot }) => spot.y)).size
  return Math.min(usual, Math.max(4 * levels + 1, Math.round(rows / 4)))
}

/** Whether a page shows numbers where others tell what happened. */
const hasNumbers = (views: readonly ViewName[]): boolean => views.includes('bars') || views.includes('tradeoff')

const isMapAlone = (views: readonly ViewName[]): boolean => views.every(view => view === 'map' || isChoice(view))

/** The height of the map at 80x24, for which cards are written. */
const USUAL_MAP_ROWS = 11
/** A heading and two sentences. */
const SHORTEST_STORY_ROWS = 3

/** On a low screen the story gives up rows, so that the cards keep their lines. */
const rowsForCards = ({ cards, titles }: MapView, rows: number): number => {
  const levels = new Set(cards.map(({ spot }) => spot.y)).size
  const lines = Math.max(1, ...cards.map(card => card.lines.length))
  return Math.min(levels * (lines + 3) - (titles.length > 0 ? 0 : 1), USUAL_MAP_ROWS, rows - SHORTEST_STORY_ROWS)
}

/** The rows that the map takes, alone or with the story or numbers below it. */
const mapRowsOf = (rows: number, view: MapView, views: readonly ViewName[]): number => {
  if (isMapAlone(views)) return rows
  const usual = Math.round(rows * 0.6)
  return hasNumbers(views) ? rowsAboveBars(view, rows, usual) : Math.max(usual, rowsForCards(view, rows))
}

/** The machines whose card has no room for the first thing that it should say. */
export const cardsWithoutRoom = (
  running: RunningLab,
  { rows, stageColumns: width }: Layout,
  views: readonly ViewName[],
): readonly { readonly id: string; readonly text: string; readonly room: number }[] => {
  if (!views.includes('map')) return []
  const view = mapOfRun(running, undefined, views)
  const { cards } = placeCards(view, { width, height: mapRowsOf(rows, view, views) })
  return view.cards.flatMap(({ id, lines: [text = ''] }) => {
    const box = cards.get(id)
    return box !== undefined && stringWidth(text) > roomIn(box) ? [{ id, text, room: roomIn(box) }] : []
  })
}

/** The id of the machine, the person or the message at this cell of a stage with map and story. */
export const hitOnStage = (running: RunningLab, layout: Layout, x: number, y: number): string | null => {
  const view = mapOfRun(running)
  return hitOnMap(view, layout.stageColumns, mapRowsOf(layout.rows, view, ['map', 'story']), x, y)
}

/** The rows that are left to the story below numbers or lanes. */
const LEAST_STORY_ROWS = 6

/** A page about order: the lanes, alone or above the story. */
const drawOrderPage = (running: SeenLab, layout: Layout, theme: Theme, story: StoryView | null): Line[] => {
  const { rows, stageColumns: width } = layout
  if (story === null) return drawOrder(orderOfRun(running), width, rows, theme)
  const told = theme.isRead ? readStory(story, theme) : drawStory(story, width, LEAST_STORY_ROWS, theme)
  return [...drawOrder(orderOfRun(running), width, rows - LEAST_STORY_ROWS, theme), ...told]
}

/** The views of a page, one below the other: the map, then what happened with the lanes beside it where there is room, or numbers. */
export const drawStage = (
  running: SeenLab,
  layout: Layout,
  theme: Theme,
  story = storyOf(running),
  views: readonly ViewName[] = ['map', 'story'],
  marks?: Marks,
): Line[] => {
  const { rows, stageColumns: width, wide } = layout
  const lanes = lanesOfRun(running)
  if (views.includes('lanes')) return drawOrderPage(running, layout, theme, views.includes('story') ? story : null)
  // Read out loud the run is its story.
  if (theme.isRead) {
    // Numbers change all the time while a run plays.
    const bars =
      views.includes('bars') && !running.playing ? readBars(barsOfRun(running.session, chosenIn(views, 'chart'))) : []
    const points = views.includes('tradeoff') ? tradeoffOfRun(running.session).map(pointText) : []
    return [...readStory(story, theme), ...[...bars, ...points].map(text => line(text))]
  }
  const now = `now ${clock(story.nowUs)} s`
  const numbers = (height: number) =>
    views.includes('tradeoff')
      ? drawTradeoff(tradeoffOfRun(running.session), width, height, theme)
      : drawBars(barsOfRun(running.session, chosenIn(views, 'chart')), now, width, height, theme)
  if (!views.includes('map')) {
    if (views.includes('logs')) return drawStory(story, width, rows, theme)
    if (!hasNumbers(views)) return drawTimeline(story, lanes, width, rows, theme)
    if (!views.includes('story')) return numbers(rows)
    const drawn = numbers(rows - LEAST_STORY_ROWS - 1)
    const above = drawn.slice(0, drawn.findLastIndex(one => one.length > 0) + 1)
    return [...above, blankLine, ...drawStory(story, width, rows - above.length - 1, theme)]
  }
  const view = mapOfRun(running, marks, views)
  const mapRows = mapRowsOf(rows, view, views)
  const gap = rows - mapRows > LEAST_STORY_ROWS ? [blankLine] : []
  const storyHeight = rows - mapRows - gap.length
  const map = drawMap(view, width, mapRows, theme)
  if (isMapAlone(views)) return map
  if (hasNumbers(views)) return [...map, ...gap, ...numbers(storyHeight)]
  const below =
    wide && lanesWidth(lanes.lanes) <= width / 2
      ? drawTimeline(story, lanes, width, storyHeight, theme)
      : drawStory(story, width, storyHeight, theme)
  return [...map, ...gap, ...below]
}
