import type { Page } from '../../course/lesson/page.ts'
import { proseLinkTargetsOf } from '../../course/lesson/prose.ts'
import { shownNamesOfKind } from '../../course/lesson/show-list.ts'
import { storyLinesOfScheduledCommands } from '../../lab/story/narrate-run.ts'
import type { Line } from '../line.ts'
import type { Layout } from '../screen/layout.ts'
import { storyForShowList } from '../stage/logs.ts'
import { drawStage, storyViewOf } from '../stage/stage.ts'
import { entriesShownInStageMode } from '../stage/tab-cycle.ts'
import type { Theme } from '../theme.ts'
import { type LessonState, predictionCommandsAfterSetup } from './lesson-state.ts'

/**
 * Draws a page's run as its `showList` asks, or in the stage mode that the learner has selected with `tab`. `title` is
 * the story's heading.
 *
 * While a prediction is still open, the story gives way to a preview of what the clients will do, which has its own
 * heading.
 */
export const drawPageRun = (
  state: LessonState,
  page: Page,
  layout: Layout,
  theme: Theme,
  title?: string,
): readonly Line[] => {
  const { task, run, lab } = state
  if (page.showList.length === 0) return []
  const showList = entriesShownInStageMode(state.stageMode, page.showList)
  const highlighted = proseLinkTargetsOf(page.blocks, 'highlight')
  // A prediction with `logs` needs no preview: its run is already over, and the learner answers by reading the logs.
  const needsPreview = task.kind === 'predict' && !task.hasRunStarted && !page.showList.includes('logs')
  if (!needsPreview) {
    const story = storyForShowList(showList, storyViewOf(run, title), run.session, theme)
    return drawStage(run, layout, theme, { story, showList, highlightedNames: highlighted })
  }
  const lines = storyLinesOfScheduledCommands(lab, predictionCommandsAfterSetup(lab, task.prediction))
  // The preview is drawn as the story, which the page may not ask for. So switch to the map and the story, unless that
  // would hide a diagram: the space-time diagram (`lanes`), or one of the lab's panels.
  const hasDiagram = showList.includes('lanes') || shownNamesOfKind(showList, 'panel').length > 0
  const switchesToMapAndStory = lines.length > 0 && !hasDiagram
  const story = {
    ...storyViewOf(run, lines.length === 0 ? 'what happens next?' : 'what will happen'),
    lines,
    current: -1,
  }
  return drawStage(run, layout, theme, {
    story,
    showList: switchesToMapAndStory ? entriesShownInStageMode('map', showList) : showList,
    highlightedNames: highlighted,
  })
}
