import { Box } from 'ink'
import type { ReactNode } from 'react'
import { ComparisonScreen } from '../atlas/comparison-screen.tsx'
import { AtlasSystemScreen } from '../atlas/system-screen.tsx'
import { DesignScreen } from '../design/design-screen.tsx'
import { OwnDesignScreen } from '../design/own-design-screen.tsx'
import { ExerciseScreen } from '../exercise/exercise-screen.tsx'
import { ExistingSolutionPromptScreen } from '../existing-solution/existing-solution-screen.tsx'
import { FurtherReadingScreen } from '../home/further-reading-screen.tsx'
import { MenuScreen } from '../home/menu-screen.tsx'
import { IncidentScreen } from '../incident/incident-screen.tsx'
import { HandsOnScreen } from '../lesson-screen/hands-on-screen.tsx'
import { LessonScreen } from '../lesson-screen/lesson-screen.tsx'
import { ProgressScreen } from '../progress/progress-screen.tsx'
import { ThemeContext } from '../prose/styled-text.tsx'
import { TopicQuizScreen } from '../quiz/topic-quiz-screen.tsx'
import { TrackRecapScreen } from '../review/track-recap-screen.tsx'
import { RouteListScreen } from '../route/route-list-screen.tsx'
import { RouteOverviewScreen } from '../route/route-overview-screen.tsx'
import { SandboxScreen } from '../sandbox/sandbox-screen.tsx'
import { HelpScreen } from '../screen/help-screen.tsx'
import { ShareDialogue } from '../share/share-dialogue.tsx'
import { WhatIfScreen } from '../what-if/what-if-screen.tsx'
import { BannerScreen, QuizBannerScreen } from '../workshop/banner-screen.tsx'
import { GoToScreen } from '../workshop/go-to-screen.tsx'
import { requiredUnlockCode } from '../workshop/workshop.ts'
import type { AppMessage } from './app-message.ts'
import { type AppModel, currentScreen, isTooSmall, menuOriginOf } from './model.ts'
import { labelAfterPractice, routeListViewOf } from './route-list-transitions.ts'
import { TooSmallScreen } from './too-small-screen.tsx'

interface AppProps {
  readonly model: AppModel
  readonly send: (message: AppMessage) => void
}

const CurrentScreen = ({ model, send }: AppProps): ReactNode => {
  const screen = currentScreen(model)
  if (isTooSmall(model)) return <TooSmallScreen model={model} />
  if (model.sharedRunCode !== null) return <ShareDialogue context={model} state={model.sharedRunCode} />
  switch (screen.kind) {
    case 'lesson':
      if (model.workshop.banner !== null || requiredUnlockCode(screen.state, model.workshop) !== null)
        return <BannerScreen context={model} state={screen.state} />
      return <LessonScreen context={model} state={screen.state} />
    case 'hands-on':
      return <HandsOnScreen context={model} state={screen.state} />
    case 'help':
      return <HelpScreen context={model} state={screen.state} />
    case 'exercise':
      return <ExerciseScreen context={model} state={screen.state} nextOnRoute={labelAfterPractice(model)} />
    case 'existing-solution':
      return <ExistingSolutionPromptScreen context={model} state={screen.state} />
    case 'incident':
      return <IncidentScreen context={model} state={screen.state} />
    case 'design':
      return <DesignScreen context={model} state={screen.state} nextOnRoute={labelAfterPractice(model)} />
    case 'own-design':
      return <OwnDesignScreen context={model} state={screen.state} />
    case 'sandbox':
      return <SandboxScreen context={model} state={screen.state} />
    case 'what-if':
      return <WhatIfScreen context={model} state={screen.state} />
    case 'go-to':
      return <GoToScreen context={model} state={screen.state} />
    case 'progress':
      return <ProgressScreen context={model} state={screen.state} />
    case 'track-recap':
      return <TrackRecapScreen context={model} state={screen.state} />
    case 'route-list':
      return <RouteListScreen context={model} view={routeListViewOf(model, screen.state)} />
    case 'route-overview':
      return <RouteOverviewScreen context={model} state={screen.state} />
    case 'atlas-system':
      return <AtlasSystemScreen context={model} state={screen.state} />
    case 'comparison':
      return <ComparisonScreen context={model} state={screen.state} />
    case 'quiz':
      if (model.workshop.banner === 'done' || model.workshop.banner === 'help')
        return <QuizBannerScreen context={model} state={model.workshop.banner} />
      return <TopicQuizScreen context={model} state={screen.state} nextOnRoute={labelAfterPractice(model)} />
  }
  const origin = menuOriginOf(model)
  if (screen.kind === 'more' && screen.openText !== null && origin !== null)
    return <FurtherReadingScreen context={model} state={origin} menu={screen} />
  return <MenuScreen context={model} state={screen} origin={origin} lastLesson={model.lastLesson} send={send} />
}

export const App = ({ model, send }: AppProps): ReactNode => (
  <ThemeContext value={model.theme}>
    <Box
      paddingLeft={(model.terminalSize.columns - model.size.columns) >> 1}
      paddingTop={(model.terminalSize.rows - model.size.rows) >> 1}
      height={model.terminalSize.rows}
    >
      <CurrentScreen model={model} send={send} />
    </Box>
  </ThemeContext>
)
