import type { LessonSummary } from '../../course/catalogue/course.ts'
import { type LessonStatus, lessonProgress, type Progress } from '../../course/learner/progress.ts'
import type { Theme } from '../theme.ts'

/** `solved` and `solvedAfterWatching` are for a finished lesson whose puzzle is solved. */
type ProgressGlyphs = Record<LessonStatus | 'solved' | 'solvedAfterWatching', string>

const ASCII_GLYPHS: ProgressGlyphs = { new: 'o', started: '-', finished: 'x', solved: '*', solvedAfterWatching: '+' }

/** ASCII has a set of its own, because the usual fallback for both ○ and ◐ is "o". */
export const progressGlyphsOf = ({ glyph, unicode }: Theme): ProgressGlyphs => {
  if (!unicode) return ASCII_GLYPHS
  const { open: emptyCircle, half: halfCircle, event: filledCircle, star, hollowStar } = glyph
  return {
    new: emptyCircle,
    started: halfCircle,
    finished: filledCircle,
    solved: star,
    solvedAfterWatching: hollowStar,
  }
}

export const lessonProgressGlyph = (lesson: LessonSummary, progress: Progress, theme: Theme): string => {
  const { status, puzzleMoves, solvedUnaided } = lessonProgress(progress, lesson.id)
  return progressGlyphsOf(theme)[
    status === 'finished' && puzzleMoves !== null ? (solvedUnaided ? 'solved' : 'solvedAfterWatching') : status
  ]
}

export const progressLegend = (theme: Theme): string => {
  const glyphs = progressGlyphsOf(theme)
  return `${glyphs.new} new, ${glyphs.started} begun, ${glyphs.finished} done\n${glyphs.solved} puzzle solved, ${glyphs.solvedAfterWatching} solution watched`
}

/** Rounds up because a duration is an estimate and readers tend to need longer. */
export const roundUpToFiveMinutes = (minutes: number): number => Math.ceil(minutes / 5) * 5
