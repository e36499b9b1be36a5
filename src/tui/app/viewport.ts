import { pageProseColumnsOf } from '../lesson/page-width.ts'
import { quizOfPage } from '../lesson/tasks/kinds.ts'
import { questionProseColumnsOf } from '../question/question-lines.ts'
import type { ScreenContext } from '../screen/context.ts'
import { isPanel, layoutOf, type Viewport } from '../screen/layout.ts'
import { type AppModel, type AppScreen, currentScreen, frameOf } from './model.ts'

/** An experiment keeps the columns of its page, so that the picture stays in place. */
const proseColumnsOf = (screen: AppScreen, context: ScreenContext): number | undefined => {
  switch (screen.kind) {
    case 'hands-on':
      return pageProseColumnsOf(screen.state.page, context)
    case 'lesson': {
      const quiz = quizOfPage(screen.state)
      return quiz ? questionProseColumnsOf(quiz, context) : pageProseColumnsOf(screen.state, context)
    }
    case 'quiz': {
      const quiz = screen.state.currentQuestionState
      return quiz ? questionProseColumnsOf(quiz, context) : undefined
    }
    default:
      return undefined
  }
}

/** In a panel the words get the width first, so the columns depend on the page. */
export const viewportOf = (model: AppModel): Viewport => {
  const { terminalSize, theme } = model
  const screen = currentScreen(model)
  const size = { ...model.size, ...frameOf(screen, terminalSize, theme) }
  return isPanel(layoutOf(size)) && !theme.screenReader
    ? { ...size, proseColumns: proseColumnsOf(screen, { ...model, size }) }
    : size
}
