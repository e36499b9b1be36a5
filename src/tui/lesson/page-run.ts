import type { Page } from '../../course/lesson/page.ts'
import { textWithStops } from '../../course/lesson/page-text.ts'
import { proseLinkTargetsOf } from '../../course/lesson/prose.ts'
import { storyLinesOfScheduledCommands } from '../../lab/story/narrate-run.ts'
import type { Line } from '../line.ts'
import type { Layout } from '../screen/layout.ts'
import { storyForShowList } from '../stage/logs.ts'
import { currentForecastOf, isAtFinalMoment, isComputing } from '../stage/playback.ts'
import { drawStage, type StageOptions, storyViewOf } from '../stage/stage.ts'
import type { DrawableRun, StageRun } from '../stage/stage-run.ts'
import type { StoryView } from '../stage/story-rows.ts'
import { showListForStageMode } from '../stage/tab-cycle.ts'
import type { Theme } from '../theme.ts'
import { currentPageOf, type LessonState, predictionCommandsAfterSetup } from './lesson-state.ts'
import { pictureShowListOf } from './prediction-page.ts'
import { isSameSetting } from './tries.ts'

/** The run in the picture. The old one stays until a switch's result is known, so that the picture does not blink. */
export const shownRunOf = ({ run, replacedRun }: LessonState): StageRun =>
  replacedRun !== null && run.showsResult && isComputing(run) ? replacedRun : run

/** The line at which a prediction's right answer became true, once the run has stopped. */
const decidingLineOf = ({ run }: LessonState): Pick<StoryView, 'deciding'> => {
  const since = currentForecastOf(run)?.truth?.since
  if (since === undefined || run.direction.at !== null || !isAtFinalMoment(run)) return {}
  const deciding = run.story.findLastIndex(({ index }) => index === since.count - 1)
  return deciding < 0 ? {} : { deciding }
}

const storyOf = (state: LessonState, run: DrawableRun, page: Page): StoryView => {
  const { task, lab } = state
  // A page that shows `logs` opens with the run finished, and asks the learner to work out the answer from them.
  if (task.kind !== 'predict' || task.hasRunStarted || page.showList.includes('logs'))
    return { ...storyViewOf(run), ...decidingLineOf(state) }
  const lines = storyLinesOfScheduledCommands(lab, predictionCommandsAfterSetup(lab, task.prediction)).filter(
    ({ atUs }) => atUs <= task.prediction.run.untilUs,
  )
  const title = lines.length === 0 ? 'what happens next?' : 'what will happen'
  return { ...storyViewOf(run, title), lines, current: -1, isPreview: true }
}

export const pageStageOptions = (
  state: LessonState,
  run: DrawableRun,
  theme: Theme,
): StageOptions & Required<Pick<StageOptions, 'showList' | 'story'>> => {
  const page = currentPageOf(state)
  const { stageMode, tries, controls, lesson } = state
  const showList = showListForStageMode(stageMode, pictureShowListOf(lesson, page))
  const isOther = ({ settings }: (typeof tries)[number]): boolean =>
    !isSameSetting(controls.switches, settings, run.session.initialSettings)
  const lastTry = tries.findLast(isOther)?.session
  return {
    showList,
    story: { ...storyForShowList(showList, storyOf(state, run, page), run.session, theme), nowUs: null },
    highlightedNames: proseLinkTargetsOf(
      [...textWithStops(page), ...(state.isReadingMore ? page.more : [])],
      'highlight',
    ),
    ...(lastTry && { lastTry }),
  }
}

/** Draws a page's run without its controls, for a preview. `storyTitle` replaces the heading of an ordinary story. */
export const drawPageRun = (state: LessonState, layout: Layout, theme: Theme, storyTitle?: string): readonly Line[] => {
  if (currentPageOf(state).showList.length === 0) return []
  const options = pageStageOptions(state, state.run, theme)
  const { story } = options
  const title = story.title === 'what happened' ? (storyTitle ?? story.title) : story.title
  return drawStage(state.run, layout, theme, { ...options, story: { ...story, title } })
}
