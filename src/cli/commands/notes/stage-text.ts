import type { ShowEntry } from '../../../course/lesson/page.ts'
import type { StageRun } from '../../../engine/player/stage-run.ts'
import { storyForShowList } from '../../../tui/stage/logs.ts'
import { layOutStage, storyViewOf } from '../../../tui/stage/stage.ts'
import { storyRows } from '../../../tui/stage/story-rows.ts'
import { type Line, plainText } from '../../../tui/terminal/line.ts'
import type { Theme } from '../../../tui/terminal/theme.ts'
import { PICTURE_LAYOUT } from '../../../tui/widgets/screen/layout.ts'

/**
 * The panels are designed for the height of an 80x24 terminal. In print no prose stands beside them, so they are wider.
 */
const LAYOUT = { ...PICTURE_LAYOUT, stageColumns: 64 }

/** Printed text cannot be scrolled, so the story gets more rows than on the screen. */
const STORY_TEXT_ROWS = 19
const STORY_HEADING_ROWS = 1

const textOf = (lines: readonly Line[], theme: Theme): string =>
  lines
    // The story's heading has a pause symbol after the time, which means nothing in print.
    .map(line => theme.text(plainText(line).replace(` s ${theme.glyph.paused}`, ' s')).trimEnd())
    // Collapse repeated padding rows, which are blank or hold a single character such as a vertical line.
    .filter((row, index, rows) => row !== rows[index - 1] || /\S.*\S/.test(row))
    .join('\n')
    .replace(/^\n+|\n+$/g, '')

export const renderPanelsAsText = (run: StageRun, showList: readonly ShowEntry[], theme: Theme): readonly string[] => {
  if (showList.length === 0) return []
  const width = LAYOUT.stageColumns
  const fullStory = storyForShowList(showList, storyViewOf(run), run.session, theme)
  const isLong =
    storyRows(fullStory, width, STORY_TEXT_ROWS, theme).filter(({ storyLine }) => storyLine).length <
    fullStory.lines.length
  const story = isLong ? { ...fullStory, title: `${fullStory.title} (excerpt)` } : fullStory
  return layOutStage(run, LAYOUT, { showList, story })
    .filter(({ panel }) => panel.section !== 'story' || story.lines.length > 0)
    .map(({ panel, height }) =>
      textOf(
        panel.draw(width, panel.section === 'story' ? STORY_HEADING_ROWS + STORY_TEXT_ROWS : height, theme),
        theme,
      ),
    )
    .filter(text => text !== '')
}
