import type { ReactNode } from 'react'
import { allLessons } from '../../course/catalogue/course.ts'
import { blankLine, type Line } from '../line.ts'
import { sanitizeLine } from '../plain.ts'
import type { ViewProps } from '../screen/context.ts'
import { layoutOf } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'

/** Asks for the lesson and page that the group is on. */
export const GoToScreen = ({ context, state: typed }: ViewProps<string>): ReactNode => {
  const chosen = Number.parseInt(typed, 10) || 0
  const lessons = allLessons(context.course).map(
    ({ title }, at): Line => [
      { text: `${at + 1} `.padStart(3), style: 'key' },
      { text: sanitizeLine(title), style: at + 1 === chosen ? 'strong' : 'plain' },
    ],
  )
  const room = layoutOf(context.size).rows - 4
  return (
    <Screen
      context={context}
      title="Go to a lesson and page"
      whole={[
        [{ text: 'For lesson 1, page 5, type 1.5 and press enter.' }],
        blankLine,
        [{ text: 'Go to: ' }, { text: `${typed}_`, style: 'accent' }],
        blankLine,
        ...lessons.slice(0, Math.max(room, chosen)).slice(-room),
      ]}
      fixedKeys={[
        { key: 'enter', label: 'go' },
        { key: 'esc', label: 'back' },
      ]}
    />
  )
}
