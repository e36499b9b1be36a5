import { currentPageOf } from '../../../../course/play/page-position.ts'
import { isPlaying } from '../../../../engine/player/playback-state.ts'
import { editState } from '../../../widgets/edit-state.ts'
import type { ScreenContext } from '../../../widgets/screen/context.ts'
import {
  type FocusCues,
  PAGE_VIEWPORT,
  type ScreenDefinition,
  type ScreenHelp,
} from '../../../widgets/screen/definition.ts'
import { layoutOf } from '../../../widgets/screen/layout.ts'
import { prepareExperiment } from '../../experiment/opening.ts'
import { answerFieldOf } from '../../question/answer-field.ts'
import type { AnswerInput } from '../../question/answer-input.ts'
import { questionProseColumnsOf } from '../../question/question-lines.ts'
import { BannerScreen } from '../../workshop/banner-screen.tsx'
import { requiredUnlockCode } from '../../workshop/workshop.ts'
import { exerciseOffersOf } from '../exercise-offer.ts'
import { faultHintsOf, whyExperimentIsClosed } from '../fault-keys.ts'
import { onFullWidthPageKey } from '../full-width-page.ts'
import { isPreparing, mustHoldKey, searchForKey } from '../held-keys.ts'
import { withReplyToIdleKey } from '../idle-key.ts'
import { isKeyBoundInLesson, type LessonScreenTransition, onLessonKey, tickLesson } from '../lesson-keys.ts'
import type { LessonState } from '../lesson-state.ts'
import { isActionAvailable, pageLettersInHelp } from '../page-actions.ts'
import { pageMessageOf } from '../page-message.ts'
import { hintOfPerson, isExperimentKey, peopleOnPage } from '../page-scene.ts'
import { pageProseColumnsOf } from '../page-width.ts'
import { kindOf, quizOfPage } from '../tasks/kinds.ts'
import { searchForTip } from '../tips.ts'
import { workAhead } from '../work-ahead.ts'
import { tabKeyDestinationInLesson } from './lesson-footer.ts'
import { LessonScreen, pagedTextOfLesson } from './lesson-screen.tsx'

type LessonDefinition = ScreenDefinition<LessonState, LessonScreenTransition>

const withAnswerInput = (state: LessonState, input: AnswerInput): LessonState =>
  editState(state, draft => {
    if (draft.task.kind === 'questions') draft.task.quiz!.input = input
    draft.hasWarnedAboutSkipping = false
  })

const keysOf = (state: LessonState, context: ScreenContext): LessonDefinition['keys'] => ({
  // A page of questions has no run to control.
  scopes: [state.task.kind === 'questions' ? 'question' : 'lab', 'lesson'],
  onKey: key =>
    withReplyToIdleKey(state, key, onFullWidthPageKey(state, key) ?? onLessonKey(state, key, context.progress)),
  nextView: () => {
    const to = tabKeyDestinationInLesson(state, context)
    return to && { state: { ...state, stageMode: to.stageMode }, focus: to.focus }
  },
  isBound: id => isKeyBoundInLesson(state, id) || (isExperimentKey(state, id) && whyExperimentIsClosed(state) === null),
  // An experiment starts from the page's run, so its keys wait until the result of that run is known.
  mustHold: key =>
    mustHoldKey(state, key) || (state.run.playback.kind === 'computing-result' && isExperimentKey(state, key.id)),
  field: () => answerFieldOf(quizOfPage(state)?.input, input => withAnswerInput(state, input)),
  exportedRun: () => ({ lab: state.run.session.lab, showList: currentPageOf(state).showList }),
})

const tickingOf = (state: LessonState, { progress, theme }: ScreenContext): LessonDefinition['ticking'] => ({
  onTick: elapsedMs => {
    const transition = tickLesson(state, elapsedMs, progress)
    const hasStopped = state.run.playback.kind === 'scheduled' && !isPlaying(transition.state.run)
    // A notice from before the stop would distract from what the page says there.
    const hasNews = hasStopped && pageMessageOf(transition.state, theme) !== null
    return hasNews ? { ...transition, notice: transition.notice ?? null } : transition
  },
  isPlaying: () => isPlaying(state.run),
  isComputing: () => isPreparing(state),
  isComputingForKey: () => state.opening !== undefined,
  run: state.run,
  search: heldKey => {
    if (isPreparing(state)) return null
    return heldKey ? searchForKey(state, heldKey) : searchForTip(state)
  },
  workAhead: isResting => workAhead(state) || (isResting && prepareExperiment(state)),
})

const helpOf = (state: LessonState, context: ScreenContext): ScreenHelp => ({
  letters: [...pageLettersInHelp(state), ...exerciseOffersOf(state, context)],
  faults: [...faultHintsOf(state, 'help'), ...peopleOnPage(state).map(hintOfPerson)],
  uses: action => isActionAvailable(state, action) || (action === 'next-mode' && !layoutOf(context.size).isSideBySide),
})

const focusCuesOf = (state: LessonState, { size, theme }: ScreenContext, isRunPlaying: boolean): FocusCues => {
  const { lesson, page, task, run } = state
  const explainsRun = task.kind === 'puzzle' && task.phase === 'explained' && !isRunPlaying
  // The answer to a prediction counts as its question's text, so that the stage stays in view at the decisive moment.
  const answersPrediction = task.kind === 'answer' && run.direction.kind === 'prediction'
  // A projector shows an answer's words under its picture, so it can open on the stage.
  const isProjectedAnswer = task.kind === 'answer' && size.isProjected === true && !theme.screenReader
  return {
    text: {
      lesson: lesson.id,
      page: answersPrediction ? page - 1 : page,
      question: quizOfPage(state)?.questionIndex,
      explainsRun,
    },
    opensOnStage: isProjectedAnswer && currentPageOf(state).showList.length > 0,
    explainsRun,
    session: run.session,
  }
}

export const lessonDefinition = (state: LessonState, context: ScreenContext): LessonDefinition => {
  const isLocked = (): boolean => requiredUnlockCode(state, context.workshop) !== null
  const quiz = quizOfPage(state)
  return {
    keys: keysOf(state, context),
    ticking: tickingOf(state, context),
    paging: {
      text: () => (isLocked() ? null : pagedTextOfLesson(state, context)),
      withTextShown: () => ({ ...state, stageMode: 'default' }),
    },
    cursor: {
      options: () => (isLocked() ? null : (kindOf(state).options?.(state) ?? null)),
      // Beside a run, `k` stands for killing a machine.
      reservedLetters: ['predict', 'routine'].includes(state.task.kind) ? ['k'] : [],
    },
    help: () => helpOf(state, context),
    viewport: {
      ...PAGE_VIEWPORT,
      proseColumns: inPanel => (quiz ? questionProseColumnsOf(quiz, inPanel) : pageProseColumnsOf(state, inPanel)),
      focus: isRunPlaying => focusCuesOf(state, context, isRunPlaying),
    },
    view: () =>
      context.workshop.banner !== null || isLocked() ? (
        <BannerScreen context={context} state={state} />
      ) : (
        <LessonScreen context={context} state={state} />
      ),
  }
}
