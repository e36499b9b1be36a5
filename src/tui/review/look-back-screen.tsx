import { Box } from 'ink'
import type { ReactNode } from 'react'
import { type Answered, answeredIn } from '../../course/review/answered.ts'
import type { Belief } from '../../course/review/beliefs.ts'
import { blankLine, type Line, line } from '../line.ts'
import { sanitizeLine } from '../plain.ts'
import type { ViewProps } from '../screen/context.ts'
import { type Layout, layoutOf } from '../screen/layout.ts'
import { Screen } from '../screen/screen.tsx'
import type { Theme } from '../theme.ts'
import { Flowing } from '../words/prose.tsx'
import { Say } from '../words/say.tsx'
import { wrap } from '../wrap.ts'
import type { LookBack } from './look-back.ts'
import { LOOK_BACK } from './look-back.ts'

const summaryOf = (answered: readonly Answered[]): readonly string[] => {
  const missed = answered.filter(({ attempts }) => !attempts[0]?.right)
  const corrected = missed.filter(({ attempts }) => attempts.at(-1)?.right).length
  const score = `You got ${answered.length - missed.length} of ${answered.length} right the first time.`
  if (missed.length === 0) return [score, 'Nothing here surprised you.']
  return [
    corrected === 0 ? score : `${score} Since then you have got ${corrected} more right.`,
    'What surprised you comes back in the review.',
  ]
}

const drawBelief = (belief: Belief, { stageColumns, rows }: Layout, { glyph }: Theme): readonly Line[] => {
  const part = (heading: Line, text: string): readonly Line[] => [heading, ...wrap(sanitizeLine(text), stageColumns)]
  const parts = [
    part(line(sanitizeLine(belief.lesson), 'title'), belief.question),
    part(line(`${glyph.bad} You first believed`, 'bad'), belief.believed),
    part(line(`${glyph.ok} Now you know`, 'ok'), belief.known),
  ]
  const spaced = parts.flatMap(lines => [blankLine, ...lines]).slice(1)
  return spaced.length <= rows ? spaced : parts.flat()
}

/** The end of a track: what the learner first believed and now knows, one surprise at a time. */
export const LookBackScreen = ({ context, state }: ViewProps<LookBack>): ReactNode => {
  const { track, beliefs, shown, next } = state
  const layout = layoutOf(context.size)
  const belief = beliefs[shown]
  const stage = belief === undefined ? [] : drawBelief(belief, layout, context.theme)
  const words = (
    <Box flexDirection="column" rowGap={1}>
      {summaryOf(answeredIn(track.lessons, context.progress)).map(text => (
        <Flowing key={text}>
          <Say>{text}</Say>
        </Flowing>
      ))}
      <Box flexDirection="column">
        {[...new Set(beliefs.map(({ lesson }) => lesson))].map(lesson => (
          <Say key={lesson} style={lesson === belief?.lesson ? 'strong' : 'old'}>
            {`${lesson === belief?.lesson ? context.theme.glyph.pointer : ' '} ${sanitizeLine(lesson)}`}
          </Say>
        ))}
      </Box>
    </Box>
  )
  return (
    <Screen
      context={context}
      title={`${LOOK_BACK}: ${track.title}`}
      place={belief === undefined ? null : <Say style="old">{`surprise ${shown + 1} of ${beliefs.length}`}</Say>}
      words={words}
      // On a small screen the belief matters more than the score.
      {...(layout.beside || belief === undefined ? { stage } : { stage: [], whole: stage })}
      keys={beliefs.length > 1 ? [{ key: '← →', label: 'your other surprises' }] : []}
      fixedKeys={[
        { key: 'enter', label: next === null ? 'all lessons' : `next: ${next.title}` },
        { key: 'esc', label: 'back' },
      ]}
    />
  )
}
