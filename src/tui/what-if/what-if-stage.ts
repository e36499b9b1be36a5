import type { ShowEntry } from '../../course/lesson/page.ts'
import { namesInShowList } from '../../course/lesson/show-list.ts'
import { sum } from '../../kernel/sum.ts'
import { newLinesOf } from '../../lab/what-if/new-lines.ts'
import { linesAfterSetup } from '../../lab/what-if/replay.ts'
import { isAtFinalMoment } from '../../player/playback.ts'
import { shownStoryOf } from '../../player/stage-run.ts'
import { blankLine, type Line, line, plainText } from '../line.ts'
import type { Layout } from '../screen/layout.ts'
import { textPanel } from '../stage/shapes/text.ts'
import { drawPanelStack, panelStackHeightRange, resolvedHeightRange } from '../stage/stack.ts'
import { stageContextOf } from '../stage/stage.ts'
import { createStagePanels } from '../stage/stage-panels.ts'
import { storyPanel } from '../stage/story-panel.ts'
import { drawPanelHeading, type StoryView, storyRows } from '../stage/story-rows.ts'
import { describePlayback, drawTimeBar } from '../stage/time-bar.ts'
import type { Theme } from '../theme.ts'
import { digestOf } from './story-digest.ts'
import { undrawnTroublesOf, whatIfShowListOf } from './what-if-picture.ts'
import { type OpenWhatIf, TIME } from './what-if-state.ts'

const storyOf = ({ answer: { run, after, key }, runs }: OpenWhatIf): StoryView => {
  const shown = shownStoryOf(run)
  const lines = linesAfterSetup(shown.lines, after.baseline)
  const current = shown.current - (shown.lines.length - lines.length)
  return {
    title: 'what happened',
    lines,
    current,
    nowUs: null,
    playing: false,
    ...(key !== '' && { newLines: newLinesOf(lines, runs.before, after) }),
  }
}

const showsResult = ({ answer, cursor }: OpenWhatIf): boolean => isAtFinalMoment(answer.run) && cursor !== TIME

const drawStory = (state: OpenWhatIf, columns: number, rows: number, theme: Theme): readonly Line[] => {
  const story = storyOf(state)
  if (story.lines.length === 0) return [line('This story has no lines.', 'dim')]
  const isResult = showsResult(state)
  const shown = isResult ? digestOf(story, columns, rows - 1) : story
  const { lines } = shown
  if (lines.length === 0) return []
  const title =
    shown === story ? story.title : `in short (${state.view === 'story' ? 'space plays it all' : 'more with tab'})`
  const position = isResult ? { current: lines.length - 1, isAtRest: true } : {}
  return [
    drawPanelHeading(title, story.newLines?.size ? '+ is new' : '', columns, theme),
    ...storyRows({ ...shown, ...position }, columns, rows - 1, theme).map(({ text }) => text),
  ]
}

/** A path keeps rows free at its end for messages that are still to come. */
const withoutBareLifelines = (picture: readonly Line[], { glyph }: Theme): readonly Line[] =>
  picture.slice(0, picture.findLastIndex(row => plainText(row).replaceAll(glyph.vertical, '').trim() !== '') + 1)

/** A heading and four lines. */
const MIN_STORY_ROWS = 5
const SCANT_STORY_ROWS = 3
const ROOMY_STORY_ROWS = 10

export const drawWhatIfStage = (state: OpenWhatIf, layout: Layout, theme: Theme): readonly Line[] => {
  const { run } = state.answer
  const { stageColumns: columns, rows } = layout
  const status = state.nextAnswer ? 'simulating' : (describePlayback(run) ?? '')
  const timeBar = [
    ...line(state.cursor === TIME ? `${theme.glyph.pointer} ` : '  ', 'accent'),
    ...drawTimeBar(run, status, columns, theme),
  ]
  const pagePictures = whatIfShowListOf(state.origin.showList, run.session.lab, state.runs.before.view)
  const showList: readonly ShowEntry[] = {
    picture: pagePictures,
    map: ['map' as const, ...pagePictures.filter(entry => entry.startsWith('cards='))],
    story: [],
  }[state.view]
  const troubles = undrawnTroublesOf(showList, run.session)
  const panels = [
    ...createStagePanels(stageContextOf(run, layout, { showList }), false),
    ...(troubles === '' ? [] : [textPanel({ kind: 'text', lines: [[{ text: troubles, tint: 'bad' }]] })]),
  ]
  if (theme.screenReader)
    return [
      ...panels.flatMap(panel => panel.describe(theme)),
      timeBar,
      ...storyPanel(storyOf(state), null).describe(theme),
    ]
  const required = panels.filter(({ isOptional }) => !isOptional)
  const { min, max } = panelStackHeightRange(required, columns)
  const ideal = sum(required.map(panel => resolvedHeightRange(panel, columns).ideal))
  // A page without a story was laid out to give its picture the whole stage.
  // A path would only spread its arrows.
  const hasPath = namesInShowList(showList, 'panel').some(name => run.session.lab.panels.get(name)?.kind === 'path')
  const fillsStage =
    !hasPath && !showList.includes('map') && !state.origin.showList.includes('story') && Number.isFinite(max)
  const wanted = Math.max(
    min,
    fillsStage
      ? Math.min(ideal, rows - 1 - SCANT_STORY_ROWS)
      : Math.min(hasPath ? min : ideal, rows - 1 - MIN_STORY_ROWS),
    Math.min(max, rows - 3 - ROOMY_STORY_ROWS),
  )
  const pictureRows = Math.min(rows - 1, wanted)
  const drawn = drawPanelStack(panels, columns, pictureRows, theme)
  const whole = Array.from({ length: pictureRows }, (_, row) => drawn[row] ?? blankLine)
  const needsRoom = hasPath && showsResult(state) && rows - 1 - pictureRows < MIN_STORY_ROWS
  const picture = needsRoom ? withoutBareLifelines(whole, theme) : whole
  const gap = rows - pictureRows > ROOMY_STORY_ROWS ? [blankLine] : []
  const above = [...picture, ...(pictureRows > 0 ? gap : []), timeBar, ...gap]
  const hasStory = rows - above.length >= 2 && (storyOf(state).lines.length > 0 || state.view === 'story')
  return !hasStory ? above : [...above, ...drawStory(state, columns, rows - above.length, theme)]
}
