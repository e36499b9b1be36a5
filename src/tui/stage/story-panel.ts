import { blankLine, joinColumns, type Line } from '../line.ts'
import { memoizeLast } from '../memoize-last.ts'
import type { Theme } from '../theme.ts'
import type { Panel } from './panel.ts'
import { drawSequenceDiagram, minSequenceDiagramWidth, type SequenceDiagramView } from './sequence-diagram.ts'
import { describeStory, drawStory, type StoryView, storyHeading, storyRows } from './story-rows.ts'

/**
 * The maximum width of the story's text. On a wide screen this keeps each line close to its arrow in the sequence
 * diagram beside it, and the diagram gets the spare columns.
 */
const MAX_STORY_TEXT_COLUMNS = 56
const MAX_LANE_COLUMNS = 14

const drawTimelineRows = memoizeLast(
  (
    lines: StoryView['lines'],
    current: number,
    lanes: SequenceDiagramView,
    width: number,
    height: number,
    theme: Theme,
  ): Line[] => {
    const minWidth = Math.min(minSequenceDiagramWidth(lanes.lanes), Math.floor(0.6 * width))
    const textColumns = Math.min(MAX_STORY_TEXT_COLUMNS, width - minWidth - 1)
    const laneColumns = Math.max(minWidth, Math.min(width - textColumns - 1, MAX_LANE_COLUMNS * lanes.lanes.length))
    const rows = storyRows({ lines, current }, textColumns, height - 1, theme)
    const texts = Array.from({ length: Math.max(1, height) }, (_, row) => rows[row - 1]?.text ?? blankLine)
    const storyLineByRow = rows.length === 0 && height > 1 ? [null] : rows.map(({ storyLine }) => storyLine)
    const laneRows = drawSequenceDiagram(lanes, storyLineByRow, lines[current], laneColumns, theme)
    return joinColumns(
      [
        { lines: texts, width: textColumns },
        { lines: laneRows, width: laneColumns },
      ],
      theme,
    )
  },
)

/**
 * Draws the timeline, which is the story with a sequence diagram beside it. The diagram has a lane for each node, and
 * its arrows line up with the story's lines.
 */
export const drawTimeline = (
  story: StoryView,
  lanes: SequenceDiagramView,
  width: number,
  height: number,
  theme: Theme,
): Line[] => [
  storyHeading(story, width, theme),
  ...drawTimelineRows(story.lines, story.current, lanes, width, height - 1, theme),
]

/** Fits a heading and three rows of text. */
const MIN_STORY_ROWS = 4
/** Fits a heading, the lanes' names and four rows of text. */
const MIN_TIMELINE_ROWS = 6

/** The story as a panel. With `lanes`, a sequence diagram is drawn beside the text. */
export const storyPanel = (
  story: StoryView,
  lanes: SequenceDiagramView | null,
  minRows = lanes === null ? MIN_STORY_ROWS : MIN_TIMELINE_ROWS,
): Panel => ({
  heightRange: () => ({ min: minRows, ideal: Math.max(minRows, MIN_STORY_ROWS), max: Number.POSITIVE_INFINITY }),
  draw: (width, height, theme) =>
    lanes === null ? drawStory(story, width, height, theme) : drawTimeline(story, lanes, width, height, theme),
  describe: theme => describeStory(story, theme),
})
