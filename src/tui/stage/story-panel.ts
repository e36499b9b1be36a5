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
    diagram: SequenceDiagramView,
    width: number,
    height: number,
    theme: Theme,
  ): Line[] => {
    const minWidth = Math.min(minSequenceDiagramWidth(diagram.lanes), Math.floor(0.6 * width))
    const textColumns = Math.min(MAX_STORY_TEXT_COLUMNS, width - minWidth - 1)
    const diagramColumns = Math.max(
      minWidth,
      Math.min(width - textColumns - 1, MAX_LANE_COLUMNS * diagram.lanes.length),
    )
    const rows = storyRows({ lines, current }, textColumns, height - 1, theme)
    const texts = Array.from({ length: Math.max(1, height) }, (_, row) => rows[row - 1]?.text ?? blankLine)
    const storyLineByRow = rows.length === 0 && height > 1 ? [null] : rows.map(({ storyLine }) => storyLine)
    const diagramRows = drawSequenceDiagram(diagram, storyLineByRow, lines[current], diagramColumns, theme)
    return joinColumns(
      [
        { lines: texts, width: textColumns },
        { lines: diagramRows, width: diagramColumns },
      ],
      theme,
    )
  },
)

/**
 * Draws what the footer calls the timeline: the story, with a sequence diagram whose arrows line up with its lines. It
 * is neither the space-time diagram (`show: lanes`) nor a lab's panel of `kind: timeline`.
 */
export const drawTimeline = (
  story: StoryView,
  diagram: SequenceDiagramView,
  width: number,
  height: number,
  theme: Theme,
): Line[] => [
  storyHeading(story, width, theme),
  ...drawTimelineRows(story.lines, story.current, diagram, width, height - 1, theme),
]

/** Fits a heading and three rows of text. */
const MIN_STORY_ROWS = 4
/** Fits a heading, the lanes' names and four rows of text. */
const MIN_TIMELINE_ROWS = 6

/** The story as a panel. With a `diagram`, it is the timeline (see `drawTimeline`). */
export const storyPanel = (
  story: StoryView,
  diagram: SequenceDiagramView | null,
  minRows = diagram === null ? MIN_STORY_ROWS : MIN_TIMELINE_ROWS,
): Panel => ({
  heightRange: () => ({ min: minRows, ideal: Math.max(minRows, MIN_STORY_ROWS), max: Number.POSITIVE_INFINITY }),
  draw: (width, height, theme) =>
    diagram === null ? drawStory(story, width, height, theme) : drawTimeline(story, diagram, width, height, theme),
  describe: theme => describeStory(story, theme),
})
