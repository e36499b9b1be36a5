import { knowledgeOf } from '../../../course/ideas/knowledge.ts'
import { formatCount } from '../../../engine/kernel/plural.ts'
import type { NextStep } from '../../../tui/screens/home/next-step.ts'
import { drawGrid, layOutGrid } from '../../../tui/screens/progress/idea-grid.ts'
import { drawCounts } from '../../../tui/screens/progress/idea-wording.ts'
import type { ProgressSource } from '../../../tui/screens/progress/progress-state.ts'
import {
  describeThingToDo,
  NEXT_HEADING,
  type ThingToDo,
  thingsToDo,
} from '../../../tui/screens/progress/things-to-do.ts'
import { plainText } from '../../../tui/terminal/line.ts'
import { createTheme } from '../../../tui/terminal/theme.ts'
import { lessonsOption } from '../../command-lines.ts'
import { underlinedHeading, wrapParagraph } from '../../plain-text.ts'
import { shellQuote } from '../../shell-quote.ts'

export const REPORT_COLUMNS = 79

const COMMANDS = {
  route: 'learn',
  track: 'learn',
  lesson: 'learn',
  exercise: 'exercise',
  brief: 'design',
  design: 'design',
  incident: 'incident',
  quiz: 'quiz',
} as const

const argumentsOfStep = ({ suggestion, sideLesson, entry, list }: NextStep): readonly string[] => {
  const { kind, id } = suggestion ?? (sideLesson ? ({ kind: 'lesson', id: sideLesson.id } as const) : entry!)
  return kind === 'stop' || kind === 'closing-quiz' ? ['learn', list.route!.id] : [COMMANDS[kind], id]
}

const howToDo = (thing: ThingToDo, courseFolder: string | null): string => {
  const command = (...words: readonly string[]): string =>
    ['netsplit', ...words.map(word => shellQuote(word))].join(' ') + lessonsOption(courseFolder)
  switch (thing.kind) {
    case 'continue':
      return command(...argumentsOfStep(thing.step))
    case 'review':
      return command('review')
    case 'retry':
      return 'In the tutor, open Progress and press r.'
    case 'quiz':
      return command('quiz', thing.topic.id)
  }
}

/** What the first screen of Progress shows, with a command for each thing to do. */
export const overviewLines = (
  source: ProgressSource,
  unicode: boolean,
  courseFolder: string | null,
): readonly string[] => {
  const { ideas } = knowledgeOf(source.course, source.progress)
  const theme = createTheme({ colour: false, unicode })
  const grid = layOutGrid(ideas, source.course.tracks, { columns: REPORT_COLUMNS, rows: 0 })
  const things = thingsToDo(source).flatMap(thing => [
    wrapParagraph(describeThingToDo(thing)),
    `  ${howToDo(thing, courseFolder)}`,
  ])
  return [
    underlinedHeading(`Progress: ${formatCount(ideas.length, 'idea')}`),
    ...(ideas.length === 0 ? [] : [plainText(drawCounts(ideas, theme)), '']),
    ...drawGrid(grid, source, theme).map(row => plainText(row).trimEnd()),
    ...(things.length === 0 ? [] : ['', underlinedHeading(NEXT_HEADING), ...things]),
  ]
}
