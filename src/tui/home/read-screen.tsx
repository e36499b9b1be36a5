import type { ReactNode } from 'react'
import type { Block } from '../../course/lesson/prose.ts'
import { layoutOf } from '../app/layout.ts'
import { type Model, shownScreen } from '../app/model.ts'
import { Screen } from '../app/screen.tsx'
import { pageOf } from '../lesson/lesson-state.ts'
import { drawStage } from '../stage/stage.ts'
import { Prose, rowsOfProse } from '../words/prose.tsx'
import { PROSE_COLUMNS } from '../wrap.ts'

/** More about a page, or the sources of its lesson. The stage stays, unless the words need its room. */
export const ReadScreen = ({ model }: { readonly model: Model }): ReactNode => {
  const screen = shownScreen(model)
  const below = model.screens.at(-2)
  if (screen.kind !== 'more' || below?.kind !== 'lesson') return null
  const { lesson, running } = below.state
  const blocks =
    screen.reads === 'about'
      ? pageOf(below.state).more
      : lesson.sources.map(({ cite }): Block => ({ kind: 'paragraph', text: [{ text: cite }] }))
  const layout = layoutOf(model.size)
  const fits = rowsOfProse(blocks, layout.wordColumns) <= layout.rows
  return (
    <Screen
      size={model.size}
      front={model.front}
      title={lesson.title}
      notice={null}
      words={<Prose blocks={blocks} />}
      wordColumns={fits ? layout.wordColumns : Math.min(PROSE_COLUMNS, model.size.columns - 2)}
      stage={fits ? drawStage(running, layout, model.theme) : []}
      keys={[]}
      fixedKeys={[{ key: 'esc', label: 'back' }]}
    />
  )
}
