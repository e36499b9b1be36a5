import type { ReactNode } from 'react'
import { nextExerciseInProject } from '../../../course/exercises/exercise.ts'
import { LANGUAGES, languageOfFile, otherLanguage } from '../../../course/exercises/language.ts'
import { sanitizeLine } from '../../terminal/sanitize.ts'
import { Lines } from '../../widgets/prose/lines.tsx'
import { StyledText } from '../../widgets/prose/styled-text.tsx'
import type { PracticeScreenProps, ScreenContext } from '../../widgets/screen/context.ts'
import type { KeyHint } from '../../widgets/screen/keys.tsx'
import { isShortPane, layoutOf } from '../../widgets/screen/layout.ts'
import { readsOn, wordsInView } from '../../widgets/screen/pager.ts'
import { Screen } from '../../widgets/screen/screen.tsx'
import { activityAfterLesson } from '../home/lesson-end.ts'
import { lessonBeforeExercise, shortLabelOfNextActivity } from '../workshop/plan-order.ts'
import { drawExerciseStage, drawShortPane, tabKeyDestinationInExercise } from './exercise-stage.ts'
import { canSearchOn, type ExerciseState, hasPassedExercise, showsFullWidthText } from './exercise-state.ts'
import { fullWidthTextOf } from './full-width-text.ts'
import { verdictLines } from './verdict-prose.ts'

const hint = (key: string, label: string, applies = true): KeyHint[] => (applies ? [{ key, label }] : [])

/** A full footer drops other key hints before this one. */
const withPriority = (key: KeyHint): KeyHint => ({ ...key, priority: 1 })

const BACK: KeyHint = { key: 'esc', label: 'back' }

const nextInPlanLabel = (context: ScreenContext, exercise: string): string | null => {
  const lesson = lessonBeforeExercise(context, exercise)
  const following = lesson === undefined ? null : activityAfterLesson(context, lesson, exercise)
  return following === null ? null : shortLabelOfNextActivity(context, following)
}

export const ExerciseScreen = ({ context, state, nextOnRoute }: PracticeScreenProps<ExerciseState>): ReactNode => {
  const { judgingSetup, attempt, playback, mode, undoStack } = state
  const { id, title, keys, warmUp } = judgingSetup.exercise
  const { exercises } = context.course
  const layout = layoutOf(context.size)
  const isShort = isShortPane(context)
  const common = {
    context,
    title: sanitizeLine(mode === 'solution' ? `${title}: our solution` : title),
    indicator: (
      <StyledText style="dim">
        {warmUp ? 'before exercise 1' : `exercise ${exercises.findIndex(exercise => exercise.id === id) + 1}`}
      </StyledText>
    ),
  }
  const continuesProject = nextExerciseInProject(exercises, id) !== undefined
  const nextLabel = continuesProject ? 'next stage' : nextInPlanLabel(context, id)
  // A workshop's next activity is offered even without a pass, because the class moves on together.
  const canAdvance = continuesProject ? hasPassedExercise(state, context.progress) : nextLabel !== null
  const advanceHints = hint('>', nextLabel ?? '', canAdvance).map(withPriority)
  if (showsFullWidthText(state)) {
    const text = fullWidthTextOf(state, context)
    const other = LANGUAGES[otherLanguage(languageOfFile(judgingSetup.file))]
    const next =
      mode === 'task'
        ? 'watch it run'
        : mode === 'solution'
          ? (nextLabel ?? (nextOnRoute === null ? 'done' : `next: ${nextOnRoute}`))
          : 'done'
    return (
      <Screen
        {...common}
        fullWidthLines={wordsInView(text, context)}
        readsOn={readsOn(text, context)}
        commonKeyHints={[
          ...hint('enter', next),
          ...hint('← →', 'step', mode === 'step'),
          ...hint('e', 'edit'),
          ...hint('y', `use ${other.name}`, mode === 'task'),
          ...advanceHints,
          ...hint('↑ ↓', 'scroll', text.lines.length > text.rows),
          BACK,
        ]}
      />
    )
  }
  const hasRun = playback !== null
  const passes = attempt.verdict.status === 'passed' && attempt.search?.status !== 'found'
  const tab = isShort ? null : tabKeyDestinationInExercise(state, context)
  const commonKeyHints = [
    ...(passes ? hint('enter', 'our solution') : [...hint('e', 'edit'), ...hint('t', 'tip')]),
    ...advanceHints,
    ...hint('*', attempt.search?.status === 'running' ? 'stop' : 'search on', canSearchOn(state)).map(withPriority),
    ...hint('u', 'undo', undoStack.length > 0).map(withPriority),
    ...hint('← →', 'step', hasRun),
    ...hint('tab', tab?.label ?? '', tab !== null).map(withPriority),
    ...hint('space', playback?.playing ? 'pause' : 'play', hasRun),
    BACK,
  ]
  const hasSolution = hasPassedExercise(state, context.progress) || context.workshop.role === 'instructor'
  const readingHints = [
    ...hint('r', 'task'),
    ...hint('s', 'our solution', hasSolution && !passes),
    ...hint('n', 'another run', attempt.verdict.replays.length > 1),
    ...keys.flatMap(({ key, label }) => hint(key, sanitizeLine(label), hasRun && !isShort)),
  ]
  const hints = { commonKeyHints, readingHints }
  if (isShort) return <Screen {...common} {...hints} fullWidthLines={drawShortPane(state, context)} />
  const stage = drawExerciseStage(state, context)
  return (
    <Screen
      {...common}
      {...(mode === 'timeline' && hasRun ? { fullWidthLines: stage } : { stage })}
      screenReaderGetsFullStage
      prose={<Lines lines={verdictLines(state, layout, context.theme)} />}
      {...hints}
    />
  )
}
