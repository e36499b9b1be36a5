import { basename } from 'node:path'
import { Box } from 'ink'
import type { ReactNode } from 'react'
import { formatCodeError } from '../../exercise/code/code-error.ts'
import { formatCount } from '../../kernel/plural.ts'
import { WrappedText } from '../prose/prose.tsx'
import { StyledText, useTheme } from '../prose/styled-text.tsx'
import { sanitizeLine } from '../sanitize.ts'
import type { Style } from '../theme.ts'
import { currentExerciseTips, type ExerciseState, hasEnoughRunsToPass } from './exercise-state.ts'
import { inlineCodeSpans } from './full-width-text.ts'

interface Props {
  readonly state: ExerciseState
}

const BAR_COLUMNS = 16
/**
 * A rough limit on the characters of the pane's last paragraph, such as a tip or an error. On a small screen, a longer
 * one leaves no room for a list of rules.
 */
const MAX_SHORT_REMARK_LENGTH = 110
/** The most rules that a small screen lists in full. */
const MAX_LISTED_RULES = 5
/** The most broken rules that a small screen picks from a longer list, besides the one that the replay breaks. */
const MAX_LISTED_BROKEN_RULES = 2

const Paragraph = ({ style = 'plain', children }: { readonly style?: Style; readonly children: string }): ReactNode => (
  <WrappedText>
    <StyledText style={style}>{sanitizeLine(children)}</StyledText>
  </WrappedText>
)

const Tip = ({ style, children }: { readonly style: Style; readonly children: string }): ReactNode => (
  <WrappedText>
    {inlineCodeSpans(sanitizeLine(children), style).map((span, index) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: a text never changes its parts
      <StyledText key={index} style={span.style ?? style}>
        {span.text}
      </StyledText>
    ))}
  </WrappedText>
)

const Status = ({ state: { judgingSetup, attempt } }: Props): ReactNode => {
  const { glyph, screenReader } = useTheme()
  const { status, runs } = attempt.verdict
  if (status === 'passed')
    return <StyledText style={['ok', 'strong']}>{`Passed in ${formatCount(runs, 'run')}`}</StyledText>
  if (status !== 'judging') return <Paragraph>{`Edit ${basename(judgingSetup.file)} and save.`}</Paragraph>
  const filled = Math.round((BAR_COLUMNS * runs) / judgingSetup.runs)
  const bar = glyph.block.repeat(filled) + glyph.shade.repeat(BAR_COLUMNS - filled)
  return <StyledText style="accent">{screenReader ? 'Judging' : `Judging ${bar} ${runs}`}</StyledText>
}

const Rule = ({ state: { judgingSetup, attempt }, id }: Props & { readonly id: string }): ReactNode => {
  const { glyph } = useTheme()
  const { status, runs, broken, codeError } = attempt.verdict
  const mark = broken[id] ? 'bad' : status === 'judging' || codeError !== null ? 'unknown' : 'ok'
  return (
    <Box>
      <Box width={2} flexShrink={0}>
        <StyledText style={mark}>{glyph[mark]}</StyledText>
      </Box>
      <Box flexDirection="column" flexGrow={1} flexBasis={0}>
        <Paragraph>{judgingSetup.exercise.rules[id] ?? id}</Paragraph>
        {broken[id] ? (
          <StyledText style="dim">{`broken in ${broken[id]} of ${formatCount(runs, 'run')}`}</StyledText>
        ) : null}
      </Box>
    </Box>
  )
}

/** The style and text of the pane's last paragraph: a tip, a code error, how the run failed, or a caveat on a pass. */
const remarkOf = (state: ExerciseState): readonly [Style, string] => {
  const { judgingSetup, playback } = state
  const [{ verdict }, tips] = [state.attempt, currentExerciseTips(state)]
  if (state.tipIndex !== null && tips.length > 0) {
    const index = Math.min(state.tipIndex, tips.length - 1)
    return ['unknown', `Tip ${index + 1} of ${tips.length}: ${tips[index]}`]
  }
  const codeError = playback?.replay.swallowedError ?? playback?.replay.codeError ?? verdict.codeError
  if (codeError !== null) return ['bad', formatCodeError({ ...codeError, file: basename(codeError.file) })]
  if (playback?.replay.rule) return ['plain', `In this run: ${playback.replay.steps.at(-1)?.text.replace(/\.?$/, '.')}`]
  if (verdict.status !== 'passed') return ['plain', '']
  if (!hasEnoughRunsToPass(judgingSetup))
    return ['unknown', 'That is too few to count. Open the exercise without --runs.']
  return ['plain', 'That is good evidence, though not a proof. Press enter to compare your code with ours.']
}

/** The rules for which a small screen has room above `remark`. They always include the one that the replay breaks. */
const rulesForSmallScreen = ({ judgingSetup, attempt, playback }: ExerciseState, remark: string): readonly string[] => {
  const allRules = Object.keys(judgingSetup.exercise.rules)
  const isBrokenByReplay = (id: string): boolean => id === playback?.replay.rule
  if (remark.length > MAX_SHORT_REMARK_LENGTH) return allRules.filter(isBrokenByReplay)
  if (allRules.length <= MAX_LISTED_RULES) return allRules
  const firstBroken = allRules.filter(id => attempt.verdict.broken[id]).slice(0, MAX_LISTED_BROKEN_RULES)
  return allRules.filter(id => isBrokenByReplay(id) || firstBroken.includes(id))
}

/**
 * The prose pane of an exercise. It shows the judge's progress, the rules that are checked, and a closing remark, such
 * as a tip or an explanation of what went wrong. Only a wide screen is sure to list all the rules.
 */
export const VerdictProse = ({ state, isWide }: Props & { readonly isWide: boolean }): ReactNode => {
  const [style, remark] = remarkOf(state)
  const { status } = state.attempt.verdict
  const allRules = Object.keys(state.judgingSetup.exercise.rules)
  const rules = isWide ? allRules : rulesForSmallScreen(state, remark)
  return (
    <Box flexDirection="column" rowGap={1} flexShrink={0}>
      <Status state={state} />
      {rules.length === 0 ? null : (
        <Box flexDirection="column">
          {rules.map(id => (
            <Rule key={id} id={id} state={state} />
          ))}
        </Box>
      )}
      {status === 'passed' && rules.length === 0 ? (
        <StyledText style="dim">
          {allRules.length === 1 ? 'The rule holds' : `All ${allRules.length} rules hold`}
        </StyledText>
      ) : null}
      {state.tipIndex !== null ? <Tip style={style}>{remark}</Tip> : <Paragraph style={style}>{remark}</Paragraph>}
    </Box>
  )
}
