import { Box } from 'ink'
import type { ReactNode } from 'react'
import { allLessons } from '../../course/catalogue/course.ts'
import { ComparisonScreen } from '../atlas/comparison-screen.tsx'
import { SystemScreen } from '../atlas/system-screen.tsx'
import { MenuScreen } from '../home/menu-screen.tsx'
import { menuOf } from '../home/menus.ts'
import { ReadScreen } from '../home/read-screen.tsx'
import { IncidentScreen } from '../incident/incident-screen.tsx'
import { LessonScreen } from '../lesson/lesson-screen.tsx'
import { QuizScreen } from '../quiz/quiz-screen.tsx'
import { LOOK_BACK, trackEndedBy } from '../review/look-back.ts'
import { LookBackScreen } from '../review/look-back-screen.tsx'
import { SandboxScreen } from '../sandbox/sandbox-screen.tsx'
import { ShareScreen } from '../share/share-screen.tsx'
import { Say, ThemeContext } from '../words/say.tsx'
import { GoToScreen } from '../workshop/go-to-screen.tsx'
import { SignScreen } from '../workshop/sign-screen.tsx'
import { followingLesson, missingCode } from '../workshop/workshop.ts'
import { isTooSmall, LEAST } from './layout.ts'
import type { Message } from './message.ts'
import { type Model, shownScreen } from './model.ts'

interface AppProps {
  readonly model: Model
  readonly send: (message: Message) => void
}

const TooSmall = ({ size }: Pick<Model, 'size'>): ReactNode => (
  <Box width={size.columns} height={size.rows} alignItems="center" justifyContent="center" overflow="hidden">
    <Box width={Math.min(size.columns, 44)}>
      <Say>{`netsplit needs ${LEAST.columns} columns and ${LEAST.rows} rows. Make the window larger; nothing is lost.`}</Say>
    </Box>
  </Box>
)

const titleAfter = (model: Model, lesson: string): string | null =>
  trackEndedBy(model, lesson) ? LOOK_BACK : (followingLesson(model, lesson)?.title ?? null)

const Shown = ({ model, send }: AppProps): ReactNode => {
  const screen = shownScreen(model)
  if (isTooSmall(model.size)) return <TooSmall size={model.size} />
  if (model.code !== null) return <ShareScreen code={model.code} notice={model.notice} size={model.size} />
  const menu = menuOf(model, screen)
  if (menu !== null && 'at' in screen) return <MenuScreen model={model} screen={screen} menu={menu} send={send} />
  switch (screen.kind) {
    case 'lesson':
      if (model.workshop.sign !== null || missingCode(model) !== null)
        return <SignScreen model={model} state={screen.state} />
      return (
        <LessonScreen
          state={screen.state}
          size={model.size}
          front={model.front}
          notice={model.notice}
          number={allLessons(model.course).findIndex(({ id }) => id === screen.state.lesson.id) + 1}
          role={model.workshop.role}
          following={titleAfter(model, screen.state.lesson.id)}
        />
      )
    case 'incident':
      return <IncidentScreen model={model} state={screen.state} />
    case 'sandbox':
      return <SandboxScreen model={model} state={screen.state} />
    case 'go-to':
      return <GoToScreen model={model} typed={screen.typed} />
    case 'look-back':
      return <LookBackScreen model={model} screen={screen} />
    case 'system':
      return <SystemScreen model={model} screen={screen} />
    case 'comparison':
      return <ComparisonScreen model={model} screen={screen} />
    case 'quiz':
      return <QuizScreen model={model} state={screen.state} />
    default:
      return <ReadScreen model={model} />
  }
}

/** The whole screen. */
export const App = ({ model, send }: AppProps): ReactNode => (
  <ThemeContext value={model.theme}>
    <Shown model={model} send={send} />
  </ThemeContext>
)
