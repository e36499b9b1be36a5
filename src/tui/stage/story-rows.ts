import { formatUsAsSeconds } from '../../kernel/time.ts'
import type { StoryLine } from '../../lab/story/story.ts'
import { blankLine, type Line, line, lineWidth } from '../line.ts'
import type { Style, Theme } from '../theme.ts'
import { wrapText } from '../wrap-text.ts'

/** The data of the story panel in the lower part of the stage. */
export interface StoryView {
  readonly title: string
  readonly lines: readonly StoryLine[]
  /**
   * The index of the latest line that has happened at the moment on the screen, or -1 if none has. Later lines are
   * dimmed.
   */
  readonly current: number
  /** The simulated time, which the heading shows as `1.03 s`. */
  readonly nowUs: number
  readonly playing: boolean
}

/** A heading over the full width, with `end` at its right end: `what happened ────── 1.03 s ▶`. */
export const headingRule = (title: string, end: string, width: number, theme: Theme): Line => {
  const used = title.length + end.length + 2
  return line(
    `${title} ${theme.glyph.horizontal.repeat(Math.max(1, width - used))}${end === '' ? '' : ` ${end}`}`,
    'dim',
  )
}

/** The story's heading, with the simulated time and whether the run is playing. */
export const storyHeading = (view: StoryView, width: number, theme: Theme): Line => {
  const seconds = formatUsAsSeconds(view.nowUs)
  const state = view.playing ? theme.glyph.playing : theme.glyph.paused
  return headingRule(view.title, `${seconds} s ${state}`, width, theme)
}

const MIN_TIME_COLUMNS = 5

const styleOf = (sentence: StoryLine, index: number, current: number): Style =>
  index > current || sentence.kind === 'aside'
    ? 'dim'
    : index === current || sentence.kind === 'finding'
      ? 'strong'
      : 'plain'

/** A sentence with its time, in as many rows as it needs. */
const rowsOf = (
  sentence: StoryLine,
  index: number,
  current: number,
  timeColumns: number,
  width: number,
  theme: Theme,
): readonly Line[] => {
  const style = styleOf(sentence, index, current)
  const mark = index === current ? theme.glyph.now : ' '
  const findingMark: Line =
    sentence.kind === 'finding'
      ? [{ text: `${theme.glyph.note} `, style: index > current ? 'dim' : sentence.good ? 'ok' : 'bad' }]
      : []
  const texts = wrapText([{ text: sentence.text, style }], width - timeColumns - 2 - lineWidth(findingMark))
  const head: Line = [
    { text: mark, style: 'accent' },
    { text: (sentence.kind === 'aside' ? '' : formatUsAsSeconds(sentence.atUs)).padStart(timeColumns), style: 'dim' },
    { text: ' ' },
    ...findingMark,
  ]
  return texts.map((text, row) => (row === 0 ? [...head, ...text] : [{ text: ' '.repeat(lineWidth(head)) }, ...text]))
}

/** A row of the story: its text, and the sentence that starts in it (null for a continuation row). */
interface StoryRow {
  readonly text: Line
  readonly sentence: StoryLine | null
}

/**
 * The rows of as many whole story lines as fit in `height`, scrolled so that the current line is visible. After a step
 * back, up to a third of the height is reserved for later lines. They also fill any rows that earlier lines leave
 * empty.
 */
export const storyRows = (
  view: Pick<StoryView, 'lines' | 'current'>,
  width: number,
  height: number,
  theme: Theme,
): readonly StoryRow[] => {
  // Each sentence takes at least one row, so those further from the cursor cannot be visible. Skip them, because a long
  // run has hundreds.
  const first = Math.max(0, view.current - height)
  const near = view.lines.slice(first, Math.max(0, view.current) + height + 2)
  const timeColumns = Math.max(MIN_TIME_COLUMNS, formatUsAsSeconds(Math.max(0, ...near.map(({ atUs }) => atUs))).length)
  const rows = near.flatMap((sentence, at) =>
    rowsOf(sentence, first + at, view.current, timeColumns, width, theme).map(
      (text, row): StoryRow & { readonly index: number } => ({
        text,
        sentence: row === 0 ? sentence : null,
        index: first + at,
      }),
    ),
  )
  // If the learner has stepped back, some of the later sentences are shown below the cursor.
  const last = rows.findLastIndex(row => row.index <= Math.max(0, view.current))
  const below = Math.min(rows.length - 1 - last, Math.floor(height / 3))
  const end = Math.max(height, last + 1 + below)
  const shown = rows.slice(Math.max(0, end - height), end)
  // Drop any sentence that would be only partly visible.
  const cut = [shown[0], rows[end]].flatMap(row => (row !== undefined && row.sentence === null ? [row.index] : []))
  return shown.filter(({ index }) => !cut.includes(index))
}

/**
 * The story up to the cursor for a screen reader, or all of it if the cursor is before the first sentence. It has no
 * running clock or moving marker, so that only new sentences change the text. If the learner has stepped back, a last
 * line says where to.
 */
export const describeStory = ({ title, lines, current }: StoryView, { glyph }: Theme): Line[] => {
  const sentences = lines.slice(0, current < 0 ? lines.length : current + 1).map(sentence => {
    const findingMark = sentence.kind === 'finding' ? `${glyph.note} ` : ''
    return `${formatUsAsSeconds(sentence.atUs)} ${findingMark}${sentence.text}`
  })
  const isBack = current >= 0 && current < lines.length - 1
  return [title, ...sentences, ...(isBack ? [`back at ${sentences.at(-1)}`] : [])].map(text => line(text))
}

/** Draws the story's heading and sentences, padded to `height` rows. */
export const drawStory = (view: StoryView, width: number, height: number, theme: Theme): Line[] => {
  const rows = storyRows(view, width, height - 1, theme).map(({ text }) => text)
  return [
    storyHeading(view, width, theme),
    ...rows,
    ...Array.from({ length: Math.max(0, height - 1 - rows.length) }, () => blankLine),
  ]
}
