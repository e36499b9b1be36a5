import { memoizeWeakly } from '../../../kernel/memoize-last.ts'
import { formatUsAsSeconds, HOUR_MS, msToUs } from '../../../kernel/time.ts'
import { formatInUnit, roundValuesAround, type Unit } from '../../../kernel/units.ts'
import { hasWorkload } from '../../definition/has-workload.ts'
import type { Command, ScheduledCommand } from '../../language/command.ts'
import { type Replay, storyOf } from '../replay.ts'
import type { Parameter } from './offer.ts'

export const commandAt = (ms: number, command: Command): ScheduledCommand => ({
  do: command,
  when: { type: 'at', atUs: msToUs(ms) },
})

const MAX_LINES = 12
/** A story of fewer lines, such as a crowd's, gets round times as well. */
const MIN_LINES = 4
const JUST_BEFORE_US = 1000
const MAX_TIME_MS = 1000 * HOUR_MS

const spread = <Item>(items: readonly Item[], count: number): readonly Item[] =>
  items.length <= count
    ? items
    : Array.from({ length: count }, (_, k) => items[Math.round((k * (items.length - 1)) / (count - 1))]!)

/** Adds a suffix to each name that occurs more than once. */
export const toldApart = (names: readonly string[], suffixOf: (index: number) => string): readonly string[] =>
  names.map((name, index) => (names.indexOf(name) === names.lastIndexOf(name) ? name : name + suffixOf(index)))

const whyTimeIsRefused = (ms: number): string | null =>
  ms > MAX_TIME_MS ? `a time can be simulated only up to ${formatInUnit(MAX_TIME_MS, 'ms')}` : null

/** Its values are in ms: just before each line of the story, and together with it. */
export const momentOfStory = memoizeWeakly((before: Replay): Parameter => {
  const { lab, setupEndUs, untilUs } = before.baseline
  const story = storyOf(before).filter(({ kind }) => kind !== 'finding')
  const lines = spread(
    story.filter(({ atUs }, index) => atUs !== story[index - 1]?.atUs),
    MAX_LINES,
  )
  const moments = new Map<number, { readonly word: string; readonly text: string; readonly atUs: number }>()
  const texts = toldApart(
    lines.map(({ text }) => `"${text}"`),
    index => ` (${formatUsAsSeconds(lines[index]!.atUs)} s)`,
  )
  for (const [index, { atUs }] of lines.entries()) {
    const text = texts[index]!
    const previousUs = lines[index - 1]?.atUs
    const gapUs = previousUs === undefined ? atUs - setupEndUs : Math.floor((atUs - previousUs) / 2)
    moments.set(atUs / 1000, { word: 'with', text, atUs })
    moments.set((atUs - Math.min(JUST_BEFORE_US, gapUs)) / 1000, { word: 'before', text, atUs })
  }
  const quarters = [0, 1, 2, 3].map(quarter =>
    Number(((setupEndUs + (quarter * (untilUs - setupEndUs)) / 4) / 1000).toPrecision(2)),
  )
  const hasCrowd = before.view.history.some(({ client }) => hasWorkload(lab, client))
  const roundTimes = lines.length < MIN_LINES || hasCrowd ? quarters.map(ms => Math.max(ms, setupEndUs / 1000)) : []
  const values = [...new Set([...moments.keys(), ...roundTimes])].sort((a, b) => a - b)
  const distinctTime = (us: number): string => {
    const isDistinct = (decimals: number): boolean =>
      lines.every(({ atUs }) => atUs === us || formatUsAsSeconds(atUs, decimals) !== formatUsAsSeconds(us, decimals))
    return formatUsAsSeconds(us, [2, 3].find(isDistinct) ?? 4)
  }
  const atTime = (ms: number): string => `at ${formatInUnit(ms, 'ms')}`
  return {
    row: 'when',
    kind: 'moment',
    values,
    initial: values[0]!,
    unit: 'ms',
    whyRefused: ms =>
      msToUs(ms) < setupEndUs ? `the story begins ${atTime(setupEndUs / 1000)}` : whyTimeIsRefused(ms),
    describe: ms => {
      const moment = moments.get(ms)
      return moment ? `${moment.word} ${moment.text}` : atTime(ms)
    },
    describeBriefly: ms => {
      const moment = moments.get(ms)
      if (msToUs(ms) === setupEndUs) return 'at the start'
      if (moment) return `${moment.word === 'with' ? 'at' : moment.word} ${distinctTime(moment.atUs)} s`
      return roundTimes.includes(ms) && ms >= 100 ? `at ${formatUsAsSeconds(msToUs(ms))} s` : atTime(ms)
    },
  }
})

export const amountParameter = (row: string, unit: Unit, initial: number, around = initial): Parameter => ({
  row,
  kind: 'other',
  unit,
  initial,
  values: [...new Set([...roundValuesAround(around, unit), around, initial])].sort((a, b) => a - b),
  describe: value => formatInUnit(value, unit),
  whyRefused: value => {
    if (unit === 'share' && value > 1) return 'a share cannot be more than 100 %'
    return unit === 'ms' ? whyTimeIsRefused(Math.abs(value)) : null
  },
})

/** A round length of time that makes a difference in this story: about a fifth of it. */
export const typicalMsOf = ({ baseline: { setupEndUs, untilUs } }: Replay): number =>
  roundValuesAround((untilUs - setupEndUs) / 1000 / 4, 'ms')[3] ?? 1000

export const FOR_EVER = Number.POSITIVE_INFINITY

/** How long a fault lasts, in ms. */
export const lengthParameter = (initialMs: number, aroundMs: number): Parameter => {
  const amount = amountParameter('until', 'ms', initialMs, aroundMs)
  return {
    ...amount,
    kind: 'length',
    values: [...new Set([...amount.values, FOR_EVER])],
    describe: ms => (ms === FOR_EVER ? 'the end' : `${formatInUnit(ms, 'ms')} later`),
    whyRefused: ms => (ms === FOR_EVER ? null : ms > 0 ? whyTimeIsRefused(ms) : 'a fault has to last longer than 0 ms'),
  }
}
