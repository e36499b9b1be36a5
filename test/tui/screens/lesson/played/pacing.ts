import { expect, it } from 'vitest'
import { isPlaying } from '#/engine/player/playback-state.ts'
import { layOutPageStage } from '#/tui/screens/lesson/draw-stage.ts'
import { pageStageOf } from '#/tui/screens/lesson/page-run.ts'
import { plainText } from '#/tui/terminal/line.ts'
import { layoutOf } from '#/tui/widgets/screen/layout.ts'
import { bundledCourse } from '../../../../support/bundled-course.ts'
import { sample } from '../../../../support/sample.ts'
import { plainTheme, Trial } from '../../../app/trial.ts'

const TICK_MS = 33

/** The picture and the story. The time bar does not count as movement. */
const stageOf = ({ lesson, model }) =>
  layOutPageStage(pageStageOf(lesson), layoutOf(model.size), plainTheme)
    .draw(0)
    .map(plainText)
    .filter(row => !/^. time /.test(row))
    .join('\n')

/** Answers, and watches until the options have their marks. A key goes on from each of the page's own stops. */
const watch = ({ id, index }, look = () => '') => {
  const trial = new Trial(bundledCourse).openLesson(id, index + 1).press('1')
  const watched = { ms: 0, longestStillMs: 0 }
  let [stage, stillMs] = [look(trial), 0]
  while (trial.lesson.task.correctIndex === null && watched.ms < 60_000) {
    if (!isPlaying(trial.lesson.run)) [stage, stillMs] = [look(trial.press('space')), 0]
    const next = look(trial.send({ type: 'tick', elapsedMs: TICK_MS }))
    watched.ms += TICK_MS
    stillMs += TICK_MS
    watched.longestStillMs = Math.max(watched.longestStillMs, stillMs)
    if (next !== stage) [stage, stillMs] = [next, 0]
  }
  return { ...watched, trial }
}

const durationsMs = new Map()

/** How long the prediction takes to reach its moment. */
export const durationMsOf = prediction => durationsMs.get(prediction) ?? watch(prediction).ms

export const testPacing = predictions =>
  it.each(predictions)('$page reaches its moment within 8 s, never standing still, and waits there', prediction => {
    const isDrawn = sample(predictions, 1, prediction.id).includes(prediction)
    const { ms, longestStillMs, trial } = watch(prediction, isDrawn ? stageOf : undefined)
    durationsMs.set(prediction, ms)
    expect(ms).toBeLessThanOrEqual(8000)
    if (isDrawn) expect(longestStillMs).toBeLessThanOrEqual(1000)
    const { rows } = trial
    expect(trial.send({ type: 'tick', elapsedMs: 60_000 }).rows).toEqual(rows)
    expect(rows.join('\n')).toMatch(/^ ✓ \d\)? /m)
  })
