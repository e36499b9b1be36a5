import type { ViewName } from '../../course/lesson/page.ts'
import type { Cause } from '../../kernel/trace.ts'
import { lightCone } from '../../lab/session/light-cone.ts'
import type { Session } from '../../lab/session/session.ts'
import type { Theme } from '../theme.ts'
import type { StoryView } from './story-rows.ts'

const requestOf = (cause: Cause): string | undefined =>
  cause.type === 'invoke' ? cause.request.id : cause.type === 'deliver' ? cause.message.info.op : undefined

/**
 * What the machines could have logged so far, each by the clock that the lab gave it, merged by these timestamps. With ids, the lines of
 * each request stand together, in the order of its steps.
 */
const asLogs = (story: StoryView, { trace, lab }: Session, withIds: boolean): StoryView => {
  const causes = new Map(trace.map(({ index, cause }) => [index, cause]))
  const logged = story.lines.slice(0, story.current + 1).flatMap(line => {
    const cause = causes.get(line.index)
    if (cause === undefined || cause.type === 'act' || ['you', 'lost', 'finding'].includes(line.kind)) return []
    const { offsetUs = 0, ratePpm = 0 } = lab.nodes.find(({ id }) => id === cause.node)?.clock ?? {}
    const id = withIds ? requestOf(cause) : undefined
    const atUs = offsetUs + line.atUs * (1 + ratePpm / 1e6)
    return [{ ...line, atUs, id: id ?? '', text: id === undefined ? line.text : `[${id}] ${line.text}` }]
  })
  const lines = logged.toSorted((a, b) => (withIds ? a.id.localeCompare(b.id) : a.atUs - b.atUs))
  return { ...story, title: `all logs, by ${withIds ? 'request' : 'timestamp'}`, lines, current: lines.length - 1 }
}

/** Marks the sentences that can have influenced the one at the cursor. */
const withPast = (story: StoryView, { trace }: Session, mark: string): StoryView => {
  const current = story.lines[story.current]
  if (current === undefined) return story
  const { past } = lightCone(trace, current.index)
  const lines = story.lines.map(line => (past.has(line.index) ? { ...line, text: `${mark} ${line.text}` } : line))
  return { ...story, title: `${story.title} (${mark} possible cause)`, lines }
}

/** The story as a page wants it told. */
export const storyFor = (views: readonly ViewName[], story: StoryView, session: Session, theme: Theme): StoryView => {
  if (views.includes('logs')) return asLogs(story, session, views.includes('ids'))
  return views.includes('causes') ? withPast(story, session, theme.glyph.bullet) : story
}
