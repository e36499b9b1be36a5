import type { ReactNode } from 'react'
import { allLessons } from '../../course/catalogue/course.ts'
import { layoutOf } from '../app/layout.ts'
import type { Model } from '../app/model.ts'
import { Screen } from '../app/screen.tsx'
import { blankLine, type Line } from '../line.ts'
import { sanitizeLine } from '../plain.ts'

/** Asks for the lesson and page that the group is on. */
export const GoToScreen = ({ model, typed }: { readonly model: Model; readonly typed: string }): ReactNode => {
  const chosen = Number.parseInt(typed, 10) || 0
  const lessons = allLessons(model.course).map(
    ({ title }, at): Line => [
      { text: `${at + 1} `.padStart(3), style: 'key' },
      { text: sanitizeLine(title), style: at + 1 === chosen ? 'strong' : 'plain' },
    ],
  )
  const room = layoutOf(model.size).rows - 4
  return (
    <Screen
      size={model.size}
      title="Go to a lesson and page"
      words={null}
      stage={[]}
      whole={[
        [{ text: 'For lesson 1, page 5, type 1.5 and press enter.' }],
        blankLine,
        [{ text: 'Go to: ' }, { text: `${typed}_`, style: 'accent' }],
        blankLine,
        ...lessons.slice(0, Math.max(room, chosen)).slice(-room),
      ]}
      front="stage"
      notice={model.notice}
      fixedKeys={[
        { key: 'enter', label: 'go' },
        { key: 'esc', label: 'back' },
      ]}
    />
  )
}
