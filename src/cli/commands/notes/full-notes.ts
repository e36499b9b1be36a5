import { paragraphBlock } from '../../../course/lesson/prose.ts'
import type { Course } from '../../../course/loading/load.ts'
import { ASCII_GLYPHS, type Glyphs, UNICODE_GLYPHS } from '../../../tui/glyphs.ts'
import type { LessonPrintOptions } from './lesson-notes.ts'
import { renderLessonsInParallel } from './parallel-notes.ts'
import { renderMarkdown, renderMarkdownHeading } from './render-markdown.ts'
import { inlineCode } from './task-blocks.ts'

const preface = ({ now, note }: Glyphs): string =>
  renderMarkdown([
    paragraphBlock(
      'These lessons are written for the netsplit tutor, but you can read them without it. Where a page asks you to ',
      'act, a line in italics says what we did in the simulator, and the picture shows the result. Times are ',
      `simulated seconds. In a list of events, ${now} marks the moment of the picture, and ${note} something that a `,
      'checker found.',
    ),
    paragraphBlock(
      inlineCode('netsplit explain TERM'),
      ' defines a term, and ',
      inlineCode('netsplit atlas'),
      ' prints what the lessons call "Real systems".',
    ),
  ])

/**
 * Yields one complete lesson at a time, for `netsplit notes --full`. `scope` is the id of a track or a lesson, or null
 * for the whole course.
 */
export async function* renderLessonsAsMarkdown(
  course: Course,
  scope: string | null,
  options: LessonPrintOptions,
): AsyncGenerator<string> {
  const sections = course.index.tracks.flatMap(({ id: track, title, about, lessons }) => {
    const selected = lessons.filter(({ id }) => [null, track, id].includes(scope))
    const isFullTrack = selected.length === lessons.length
    const opening = [
      renderMarkdownHeading(1, title),
      ...(about && isFullTrack ? [renderMarkdown([paragraphBlock(about)])] : []),
    ]
    return selected.map(({ id }, index) => ({ lesson: course.lesson(id), lead: index === 0 ? opening : [] }))
  })
  sections[0]?.lead.push(preface(options.unicode ? UNICODE_GLYPHS : ASCII_GLYPHS))
  const lessons = sections.map(({ lesson }) => lesson)
  let index = 0
  for await (const text of renderLessonsInParallel(lessons, options)) {
    yield `${index === 0 ? '' : '\n'}${[...(sections[index]?.lead ?? []), text].join('\n\n')}\n`
    index++
  }
}
