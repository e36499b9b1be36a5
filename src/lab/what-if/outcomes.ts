import type { FindingName } from '../../check/finding.ts'
import type { NodeId } from '../../kernel/ids.ts'
import { joinWithAnd } from '../../kernel/join-words.ts'
import { isRead } from '../../kernel/operation.ts'
import { hasWorkload } from '../definition/has-workload.ts'
import type { PredictionQuestion } from '../definition/tasks.ts'
import { formatQuantity } from '../panels/format-quantity.ts'
import { formatStoredValue, formatValueOrSiblings } from '../panels/value-text.ts'
import { FINDING_PHRASES } from '../story/default-sentences.ts'
import { capitalise } from '../story/sentence.ts'
import { singleSentencesOf } from '../story/story-lines.ts'
import { goalPartStates } from '../tasks/goal-parts.ts'
import { optionHoldsIn } from '../tasks/prediction.ts'
import { isMisleading } from './departures.ts'
import { goalResultIn } from './goal-result.ts'
import type { Outcome, Result } from './outcome.ts'
import { hasOwnMeasure, labelOfStep, measuresOfQuestion } from './page-measures.ts'
import { peopleOutcomes } from './people-outcomes.ts'
import { countAppliedWrites, type Replay, storyOf } from './replay.ts'
import { hasNoRequests, requestsAfterSetup } from './requests.ts'
import { namesOf } from './tell-command.ts'

const yesOrNo = (isTrue: boolean): Result => ({ text: isTrue ? 'yes' : 'no' })

const answerIn = ({ view, lab, end }: Replay, { options, isExact }: PredictionQuestion): Result | null => {
  // A condition may fit its option's words only in the run that the author had in mind.
  if (lab.departures !== undefined && !isExact) return null
  if (end === 'huge' || options.some(({ rightWhen }) => rightWhen && isMisleading(rightWhen, lab.departures)))
    return null
  const [option, other] = options.filter(candidate => optionHoldsIn(view, candidate))
  return option === undefined || other !== undefined ? null : { text: option.say }
}

const questionOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const { question } = replays[0]!.baseline
  if (question === null) return []
  if (question.kind === 'prediction')
    return [
      {
        kind: 'question',
        label: question.prediction.question,
        results: replays.map(replay => answerIn(replay, question.prediction)),
      },
    ]
  const { goal } = question
  const states = replays.map(({ view }) => goalPartStates(goal, view))
  const measures = goal.parts.flatMap((part, index): Outcome | [] => {
    if (!hasOwnMeasure(part)) return []
    const { when } = part
    const results = replays.map(({ lab }, run) => {
      const text = states[run]![index]!.progressText
      return text === null || isMisleading(when, lab.departures) ? null : { text }
    })
    return { kind: 'detail', label: labelOfStep(part, replays[0]!.lab), results }
  })
  return [
    {
      kind: 'question',
      label: `The goal "${goal.description}"`,
      results: replays.map(replay => goalResultIn(replay, replays[0]!, goal)),
    },
    ...measures,
  ]
}

const measureOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const { question, lab } = replays[0]!.baseline
  return (question === null ? [] : measuresOfQuestion(question, lab)).map(({ label, expression, unit }) => ({
    kind: 'detail',
    label,
    results: replays.map(({ view }) => {
      const value = view.measure(expression)
      return value === null ? null : { text: formatQuantity(value, unit), ...(unit === 'ms' && { us: 1000 * value }) }
    }),
  }))
}

/** A detector sees these only in what running, connected machines do, so its silence proves nothing during a fault. */
const needsWorkingMachines = (name: FindingName): boolean =>
  ['acked-write-lost', 'diverged', 'split-brain'].includes(name)

/** "No" has to be true as well, and a read may get an old value without missing a write that was confirmed. */
const EXACT_FINDING_PHRASES: { readonly [Name in FindingName]?: string } = {
  'stale-read': 'a read misses a write confirmed before it',
  'unacked-but-kept': 'a write without an OK takes effect',
}

/** A lab keeps a finding out of its story where it would mislead. */
const findingOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const { lab, setupEndUs } = replays[0]!.baseline
  const namesByRun = replays.map(({ view }) =>
    view.findings.flatMap(({ name, atUs }) => (atUs >= setupEndUs ? name : [])),
  )
  return [...new Set(namesByRun.flat())]
    .filter(name => lab.story[name] !== '' && name !== 'converged' && name !== 'refused-at-live-node')
    .map(name => ({
      kind: 'detail',
      label: capitalise(EXACT_FINDING_PHRASES[name] ?? FINDING_PHRASES[name]),
      results: namesByRun.map((names, run) => {
        const { end, view, lab } = replays[run]!
        const isOpen = end === 'huge' || (lab.departures !== undefined && needsWorkingMachines(name) && view.faulty)
        return isOpen && !names.includes(name) ? null : yesOrNo(names.includes(name))
      }),
    }))
}

/** More keys than this are a crowd's, whose values nobody knows by heart. */
const MAX_KEYS = 2

/** What the machines that are up hold at the end, for the keys that people have written. */
const storedOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const { lab } = replays[0]!.baseline
  const keys = new Set(
    replays.flatMap(requestsAfterSetup).flatMap(op => (isRead(op) || hasWorkload(lab, op.client) ? [] : op.key)),
  )
  return (keys.size > MAX_KEYS ? [] : [...keys]).map(key => {
    const holders = new Set(
      replays.flatMap(({ view }) => view.replicas.filter(node => Object.hasOwn(view.view(node).values, key))),
    )
    const results = replays.map(({ view, end }) => {
      const copies = view.replicas
        .filter(node => holders.has(node) && view.status(node) !== 'down')
        .map(node => view.view(node).values[key])
      const absent = copies.some(Boolean) ? 'nothing' : formatStoredValue(lab.initial)
      const texts = copies.map(copy => (copy === undefined ? absent : formatValueOrSiblings(copy)))
      const distinct = [...new Set(texts.map(text => (lab.valueLabels[text] || text).replaceAll('\n', ' ')))].sort()
      if (holders.size === 0 || end === 'huge') return null
      if (distinct.length === 0) return { text: 'no copy is up' }
      return { text: distinct.length === 1 ? `${distinct[0]}` : `copies differ (${distinct.join('; ')})` }
    })
    return { kind: 'detail', label: `"${key}" at the end`, results }
  })
}

const isInCharge = (role: string | null): boolean => role === 'leader' || role === 'primary'

const leaderOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const leadersByRun = replays.map(({ view }) =>
    view.servers.filter(node => view.status(node) !== 'down' && isInCharge(view.view(node).role)),
  )
  const results = replays.map(({ lab, end }, run) =>
    end === 'huge' ? null : { text: joinWithAnd(namesOf(lab, leadersByRun[run]!)) || 'none' },
  )
  return leadersByRun.flat().length === 0 ? [] : [{ kind: 'detail', label: 'Acts as leader at the end', results }]
}

/** Where one machine does all the work, such as an office that books sales. */
const workOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const { lab, view } = replays[0]!
  const appliedBy = (node: NodeId, replay: Replay): number =>
    countAppliedWrites(replay.view, node) - (replay.appliedInSetup.get(node) ?? 0)
  const [worker, other] = view.servers.filter(node => replays.some(({ view }) => countAppliedWrites(view, node) > 0))
  if (worker === undefined || other !== undefined) return []
  const results = replays.map(replay => (replay.end === 'huge' ? null : { text: `${appliedBy(worker, replay)}` }))
  return [{ kind: 'detail', label: `Writes applied by ${namesOf(lab, [worker])}`, results }]
}

const endingOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  if (!hasNoRequests(replays[0]!) || peopleOutcomes(replays.slice(0, 1)).length > 0) return []
  const results = replays.map(replay => {
    const line = storyOf(replay).findLast(({ kind }) => kind !== 'action')
    if (replay.end === 'huge') return null
    if (line === undefined) return { text: 'none' }
    const [repeated, other] = new Set(singleSentencesOf(line))
    return { text: `"${other === undefined ? repeated : line.text}"` }
  })
  return [{ kind: 'person', label: 'The last event, faults aside', results }]
}

/** Everything in which these runs of one story can be compared, the most important first. */
export const outcomesOf = (replays: readonly Replay[]): readonly Outcome[] => {
  const all = [
    questionOutcomes,
    peopleOutcomes,
    endingOutcomes,
    storedOutcomes,
    measureOutcomes,
    findingOutcomes,
    leaderOutcomes,
    workOutcomes,
  ].flatMap(outcomes => outcomes(replays))
  // A goal may measure a wait under the same name.
  const distinct = all.filter(({ label }, index) => all.findIndex(other => other.label === label) === index)
  return [...distinct.filter(({ kind }) => kind !== 'detail'), ...distinct.filter(({ kind }) => kind === 'detail')]
}
