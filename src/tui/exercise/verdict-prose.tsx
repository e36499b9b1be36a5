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
 * Roughly how many characters the closing remark (a tip or an error) can have and still leave room for the list of
 * rules on a small screen. With a longer remark, only the rule that the replay breaks is listed.
 */
const MAX_REMARK_LENGTH_WITH_RULE_LIST = 110
/** If an exercise has more rules than this, a small screen lists only rules that the solution breaks. */
const MAX_RULES_TO_LIST_ALL = 5
/**
 * How many broken rules to list when a small screen has no room for all of the exercise's rules. The rule that the
 * current replay breaks is always listed, even beyond this limit.
 */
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

/**
 * Chooses which of the exercise's rules to list on a small screen. The list shares the pane with `remark`, a closing
 * paragraph such as a tip, so a long remark leaves room for only the rule that the replay breaks.
 */
const rulesForSmallScreen = ({ judgingSetup, attempt, playback }: ExerciseState, remark: string): readonly string[] => {
  const allRules = Object.keys(judgingSetup.exercise.rules)
  const isBrokenByReplay = (id: string): boolean => id === playback?.replay.rule
  if (remark.length > MAX_REMARK_LENGTH_WITH_RULE_LIST) return allRules.filter(isBrokenByReplay)
  if (allRules.length <= MAX_RULES_TO_LIST_ALL) return allRules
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
