import { Box } from 'ink'
import type { ReactNode } from 'react'
import { SURE } from '../../course/quiz/grade.ts'
import { blankLine, type Line, line } from '../line.ts'
import { sanitizeLine } from '../plain.ts'
import type { Layout } from '../screen/layout.ts'
import type { Theme } from '../theme.ts'
import { Flowing } from '../words/prose.tsx'
import { Say } from '../words/say.tsx'
import { wrap } from '../wrap.ts'
import type { FiledItem } from './filed-items.ts'
import type { Result } from './quiz-state.ts'

/** The questions that were answered wrongly. */
export const wrongOnes = (results: readonly Result[]): readonly FiledItem[] =>
  results.flatMap(({ item, right }) => (right ? [] : [item]))

const shareOf = (results: readonly Result[]): string =>
  `${results.filter(({ right }) => right).length} of ${results.length}`

/** How the questions of a lesson went. */
export const Score = ({ results }: { readonly results: readonly Result[] }): ReactNode => {
  const sure = results.filter(({ certainty }) => certainty === SURE)
  return (
    <Box flexDirection="column" rowGap={1}>
      <Say style="strong">{`${shareOf(results)} right`}</Say>
      {sure.length === 0 ? null : (
        <Flowing>
          <Say>{`When you were sure: ${shareOf(sure)} right`}</Say>
        </Flowing>
      )}
    </Box>
  )
}

/** The questions that went wrong, with a blank row between them where there is room. */
export const drawWrong = (
  results: readonly Result[],
  { stageColumns, rows }: Layout,
  theme: Theme,
): readonly Line[] => {
  const wrong = wrongOnes(results).map(({ stem }) =>
    wrap(sanitizeLine(stem), stageColumns - 2).map(
      (row, index): Line => [{ text: index === 0 ? `${theme.glyph.bad} ` : '  ', style: 'bad' }, ...row],
    ),
  )
  if (wrong.length === 0) return []
  const isRoomy = wrong.flat().length + wrong.length + 1 <= rows
  return [line('these went wrong', 'old'), ...wrong.flatMap(lines => (isRoomy ? [blankLine, ...lines] : lines))]
}
