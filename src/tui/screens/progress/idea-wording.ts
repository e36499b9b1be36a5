import type { Track } from '../../../course/catalogue/course.ts'
import { countIdeas, IDEA_STATES, type KnownIdea } from '../../../course/ideas/knowledge.ts'
import { statusInCourse } from '../../../course/learner/completion.ts'
import type { Progress } from '../../../course/learner/progress.ts'
import { formatCount } from '../../../engine/kernel/plural.ts'
import { type Line, line } from '../../terminal/line.ts'
import type { Theme } from '../../terminal/theme.ts'
import { formatStudyTime } from '../../widgets/screen/progress-marks.ts'

export const LOOKS = {
  earned: { glyph: 'star', style: 'ok', word: 'earned' },
  met: { glyph: 'hollowStar', style: 'plain', word: 'met' },
  'to-put-right': { glyph: 'bad', style: 'highlight', word: 'to put right' },
  unseen: { glyph: 'dot', style: 'dim', word: 'unseen' },
} as const

/** Such as "★ 3 earned  · 47 unseen". */
export const drawCounts = (ideas: readonly KnownIdea[], theme: Theme): Line =>
  IDEA_STATES.filter(state => countIdeas(ideas, state) > 0).flatMap((state, at) => {
    const { glyph, style, word } = LOOKS[state]
    const [gap, mark] = theme.screenReader ? [', ', ''] : ['  ', `${theme.glyph[glyph]} `]
    return line(`${at > 0 ? gap : ''}${mark}${countIdeas(ideas, state)} ${word}`, style)
  })

/** The longest first. A begun lesson counts in full. */
export const formsOfWhatIsLeft = ({ lessons }: Track, progress: Progress): readonly string[] => {
  const left = lessons.filter(lesson => statusInCourse(lesson, progress) !== 'finished')
  if (left.length === 0) return ['no lesson left']
  const time = formatStudyTime(left)
  return [`${formatCount(left.length, 'lesson')} left, ${time}`, `${left.length} left, ${time}`]
}
