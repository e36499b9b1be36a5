import { useMemo } from 'react'
import type { ViewName } from '../../course/lesson/page.ts'
import { DEFAULT_VIEWS } from '../../course/lesson/view-choice.ts'
import type { Line } from '../line.ts'
import type { Layout } from '../screen/layout.ts'
import type { Theme } from '../theme.ts'
import { stringWidth } from '../width.ts'
import { mapOfRun } from './map-of-run.ts'
import { createStagePanels, type NamedPanel, type StageContext } from './panel-table.ts'
import { cardTextWidth, placeCards } from './place-cards.ts'
import { currentStoryLineIndex, type RunningLab, type VisibleLab } from './running-lab.ts'
import { drawStack, layOutStack, type PanelSlot } from './stack.ts'
import type { StoryView } from './story-rows.ts'

/**
 * A hook that picks the fields of a lab that affect what is drawn. It returns the same object until one of them
 * changes, so that a tick that changes only the playback counters redraws nothing.
 */
export const useVisibleLab = ({ session, story, playing, chatter, fromUs }: RunningLab): VisibleLab =>
  useMemo(() => ({ session, story, playing, chatter, fromUs }), [session, story, playing, chatter, fromUs])

/** The run's story, as the story panel and the timeline show it. */
export const storyViewOf = (running: VisibleLab, title = 'what happened'): StoryView => ({
  title,
  lines: running.story,
  current: currentStoryLineIndex(running),
  nowUs: running.session.nowUs,
  playing: running.playing,
})

/** How a screen wants a run shown. By default that is the whole story and `DEFAULT_VIEWS`, with nothing highlighted. */
export type StageOptions = Partial<Omit<StageContext, 'running' | 'layout'>>

const stageContextOf = (running: VisibleLab, layout: Layout, options: StageOptions): StageContext => ({
  running,
  layout,
  story: storyViewOf(running),
  views: DEFAULT_VIEWS,
  lit: [],
  ...options,
})

/** Draws the panels of a run, one below the other. */
export const drawStage = (running: VisibleLab, layout: Layout, theme: Theme, options: StageOptions = {}): Line[] =>
  drawStack(
    createStagePanels(stageContextOf(running, layout, options), theme.screenReader),
    layout.stageColumns,
    layout.rows,
    theme,
  )

/** Where `drawStage` puts each panel. */
export const stageSlots = (
  running: VisibleLab,
  layout: Layout,
  options: StageOptions,
): readonly PanelSlot<NamedPanel>[] =>
  layOutStack(createStagePanels(stageContextOf(running, layout, options), false), layout.stageColumns, layout.rows)

/** The height of the map, which is always the top panel, or 0 if it is not shown. */
export const mapHeightOf = (running: VisibleLab, layout: Layout, options: StageOptions): number =>
  stageSlots(running, layout, options).find(({ panel }) => panel.name === 'map')?.height ?? 0

/**
 * The machines whose card is too narrow for its first line, each with that line (`text`) and the columns that the card
 * has for it (`room`). Empty if the map is not shown.
 */
export const cardsWithoutRoom = (
  running: RunningLab,
  layout: Layout,
  views: readonly ViewName[],
): readonly { readonly id: string; readonly text: string; readonly room: number }[] => {
  const height = mapHeightOf(running, layout, { views })
  if (height === 0) return []
  const view = mapOfRun(running, undefined, views)
  const { cards } = placeCards(view, { width: layout.stageColumns, height })
  return view.cards.flatMap(({ id, lines: [text = ''] }) => {
    const box = cards.get(id)
    return box !== undefined && stringWidth(text) > cardTextWidth(box) ? [{ id, text, room: cardTextWidth(box) }] : []
  })
}

/**
 * The id of the machine, the person or the message at this cell of the stage, or null. `options` must be those that the
 * stage was drawn with, because views and marks move things on the map.
 */
export const hitTestStage = (
  running: VisibleLab,
  layout: Layout,
  x: number,
  y: number,
  options: StageOptions,
): string | null => {
  const slot = stageSlots(running, layout, options).find(({ top, height }) => y >= top && y < top + height)
  return slot?.panel.hitTest?.(layout.stageColumns, slot.height, x, y - slot.top) ?? null
}
