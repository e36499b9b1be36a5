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
 * Draws a page's run as its `showList` asks, or in the stage mode that the learner has selected with `tab`.
 *
 * `title` is the story's heading. It is ignored before a prediction's run starts, because the story then lists the
 * upcoming requests under a heading of its own.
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
  if (task.kind !== 'predict' || task.hasRunStarted || page.showList.includes('logs')) {
    const story = storyForShowList(showList, storyViewOf(run, title), run.session, theme)
    return drawStage(run, layout, theme, { story, showList, highlightedNames: highlighted })
  }
  // The prediction's run has not started yet. The story lists what the clients will do, without revealing the outcome.
  const lines = storyLinesOfScheduledCommands(lab, predictionCommandsAfterSetup(lab, task.prediction))
  const canUseShowList =
    lines.length === 0 || showList.includes('lanes') || shownNamesOfKind(showList, 'panel').length > 0
  const story = {
    ...storyViewOf(run, lines.length === 0 ? 'what happens next?' : 'what will happen'),
    lines,
    current: -1,
  }
  return drawStage(run, layout, theme, {
    story,
    showList: canUseShowList ? showList : entriesShownInStageMode('map', showList),
    highlightedNames: highlighted,
  })
}
