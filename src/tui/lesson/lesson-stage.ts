import type { Page } from '../../course/lesson/page.ts'
import { proseLinkTargetsOf } from '../../course/lesson/prose.ts'
import { namesInShowList } from '../../course/lesson/show-list.ts'
import { storyLinesOfScheduledCommands } from '../../lab/story/narrate-run.ts'
import type { Line } from '../line.ts'
import type { Layout } from '../screen/layout.ts'
import { storyForShowList } from '../stage/logs.ts'
import { drawStage, storyViewOf } from '../stage/stage.ts'
import { showListForStageMode } from '../stage/tab-cycle.ts'
import type { Theme } from '../theme.ts'
import { type LessonState, predictionCommandsAfterSetup } from './lesson-state.ts'

/**
 * Draws the stage for a lesson page's run, with the sections that the page's `showList` requests or that the learner
 * has selected with `tab`. `title` is the story's heading.
 *
 * While the page waits for the learner's prediction, the story lists the commands that are about to run instead.
 */
export const drawRunStage = (
  state: LessonState,
  page: Page,
  layout: Layout,
  theme: Theme,
  title?: string,
): readonly Line[] => {
  const { task, run, lab } = state
  if (page.showList.length === 0) return []
  const showList = showListForStageMode(state.stageMode, page.showList)
  const highlighted = proseLinkTargetsOf(page.blocks, 'highlight')
  // List the upcoming commands while the page waits for a prediction. Pages that show `logs` are the exception: they
  // open with the run already finished, and ask the learner to work out the answer from the logs.
  const listsUpcomingCommands = task.kind === 'predict' && !task.hasRunStarted && !page.showList.includes('logs')
  if (!listsUpcomingCommands) {
    const story = storyForShowList(showList, storyViewOf(run, title), run.session, theme)
    return drawStage(run, layout, theme, { story, showList, highlightedNames: highlighted })
  }
  const lines = storyLinesOfScheduledCommands(lab, predictionCommandsAfterSetup(lab, task.prediction))
  // Show the map and the story instead of the page's own sections, so that the learner can read the upcoming commands
  // in the story. A page with a diagram (`lanes`, or a `panel` from the lab file) keeps its own sections, and so lists
  // the commands only if those sections include the story.
  const hasDiagram = showList.includes('lanes') || namesInShowList(showList, 'panel').length > 0
  const showsMapAndStory = lines.length > 0 && !hasDiagram
  const story = {
    ...storyViewOf(run, lines.length === 0 ? 'what happens next?' : 'what will happen'),
    lines,
    current: -1,
  }
  return drawStage(run, layout, theme, {
    story,
    showList: showsMapAndStory ? showListForStageMode('map', showList) : showList,
    highlightedNames: highlighted,
  })
}
