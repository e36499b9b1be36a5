import type { Course } from '../course/loading/load.ts'
import type { Follow } from '../course/loading/watch-lessons.ts'
import type { RunningApp } from '../tui/app/run-app.tsx'
import { actionOf } from '../tui/keymap.ts'
import type { Capabilities } from '../tui/terminal/capabilities.ts'
import type { Key } from '../tui/terminal/key.ts'
import { openTerminal } from '../tui/terminal/open-terminal.ts'
import { type AppStart, startApp } from './start-app.ts'

/** Opens the tutor. It takes the terminal before it reads what the learner has done so far. */
export const openTutor = (
  course: Course,
  capabilities: Capabilities,
  start: AppStart,
  follow?: Follow,
): Promise<void> =>
  new Promise(resolve => {
    let app: RunningApp | undefined
    // Nobody means a screen that is not there yet, except by leaving.
    const early = ({ id }: Key): void => {
      if (actionOf(id, ['everywhere']) === 'quit') terminal.close()
    }
    const terminal = openTerminal({
      capabilities,
      onKey: key => (app ? app.key(key) : early(key)),
      onClick: (column, row) => app?.click(column, row),
      onPaste: text => app?.paste(text),
      onResize: () => app?.resize(),
      onResume: () => app?.resumed(),
    })
    terminal.onClose(resolve)
    const begin = async (): Promise<void> => {
      app = await startApp(terminal, course, start, follow)
      app.resize()
    }
    void begin().catch(terminal.crash)
  })
