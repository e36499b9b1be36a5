import { Box } from 'ink'
import type { ReactNode } from 'react'
import { ShareDialogue } from '../screens/share/share-dialogue.tsx'
import { StatusBannerScreen } from '../screens/workshop/banner-screen.tsx'
import { WelcomeScreen } from '../screens/workshop/welcome-screen.tsx'
import { ThemeContext } from '../widgets/prose/styled-text.tsx'
import type { AppMessage } from './app-message.ts'
import { isTooSmall } from './current-screen.ts'
import { type AppModel, currentScreen } from './model.ts'
import { definitionOf } from './screens.ts'
import { TooSmallScreen } from './too-small-screen.tsx'

interface AppProps {
  readonly model: AppModel
  readonly send: (message: AppMessage) => void
}

const CurrentScreen = ({ model, send }: AppProps): ReactNode => {
  if (isTooSmall(model)) return <TooSmallScreen model={model} />
  if (model.sharedRunCode !== null) return <ShareDialogue context={model} state={model.sharedRunCode} />
  const { banner, joinCommand } = model.workshop
  if (joinCommand !== null) return <WelcomeScreen context={model} state={joinCommand} />
  if (currentScreen(model).kind !== 'lesson' && (banner === 'done' || banner === 'help'))
    return <StatusBannerScreen context={model} state={banner} />
  return definitionOf(model).view(send)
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
