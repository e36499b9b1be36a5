import type { FindingName } from '../../check/finding.ts'
import { groupBy } from '../../kernel/group-by.ts'
import { isProbe, type NodeId } from '../../kernel/ids.ts'
import { joinWithAnd } from '../../kernel/join-words.ts'
import { isRead } from '../../kernel/operation.ts'
import { hasWorkload } from '../definition/has-workload.ts'
import type { PredictionQuestion } from '../definition/tasks.ts'
import { formatQuantity } from '../panels/format-quantity.ts'
import { formatStoredValue, formatValueOrSiblings } from '../panels/value-text.ts'
import { FINDING_PHRASES } from '../story/default-sentences.ts'
import { capitalise } from '../story/sentence.ts'
import { goalPartStates } from '../tasks/goal-parts.ts'
import { optionHoldsIn } from '../tasks/prediction.ts'
import { isMisleading } from './departures.ts'
import { goalResultIn } from './goal-result.ts'
import type { Outcome, Result } from './outcome.ts'
import { growsWithTime, hasOwnMeasure, labelOfStep, measuresOfQuestion } from './page-measures.ts'
import { leadersOf } from './patience.ts'
import { peopleOutcomes } from './people-outcomes.ts'
import { countAppliedWrites, type Replay } from './replay.ts'
import { hasNoRequests, requestsAfterSetup } from './requests.ts'
import { storyOutcomes } from './story-outcomes.ts'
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
    if (!hasOwnMeasure(part) || growsWithTime(part.when, replays[0]!)) return []
    const { when } = part
    const results = replays.map(({ lab, sequel }, run) => {
      if (sequel && goalPartStates(goal, sequel.view)[index]!.progressText !== states[0]![index]!.progressText)
        return null
      const text = states[run]![index]!.progressText
      return text === null || isMisleading(when, lab.departures) ? null : { text }
    })
    const label = labelOfStep(part, replays[0]!.lab)
    return label === undefined ? [] : { kind: 'detail', label, results }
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
    results: replays.map(({ view, sequel }) => {
      if (sequel && sequel.view.measure(expression) !== replays[0]!.view.measure(expression)) return null
      const value = view.measure(expression)
      return value === null ? null : { text: formatQuantity(value, unit), ...(unit === 'ms' && { us: 1000 * value }) }
    }),
  }))
}

/** A detector sees these only in what running, connected machines do, so its silence proves nothing during a fault. */
const needsWorkingMachines = (name: FindingName): boolean => ['acked-write-lost', 'split-brain'].includes(name)

/** The detector sees only confirmed writes of different clients. */
const mayHideLostUpdate = (replay: Replay, unchanged: Replay): boolean =>
  replay.view.history.length > unchanged.view.history.length ||
  replay.view.history.some(({ outcome }) => outcome === 'unknown')

/** "No" has to be true as well, and a read may get an old value without missing a write that was confirmed. */
const EXACT_FINDING_PHRASES: { readonly [Name in FindingName]?: string } = {
  'stale-read': 'a read misses a write confirmed before it',
  'unacked-but-kept': 'a write without an OK takes effect',
  'split-brain': 'two machines serve clients while both are in charge',
  'false-suspicion': 'a live machine is taken for dead',
}

/** The people's outcomes and the values at the end tell these more exactly. */
const SKIPPED_FINDINGS: readonly FindingName[] = ['converged', 'diverged', 'refused-at-live-node']

/** A lab keeps a finding out of its story where it would mislead. */
const findingOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const { lab, setupEndUs } = replays[0]!.baseline
  const namesByRun = replays.map(({ view, sequel }) => {
    const isDueAnyway = (name: FindingName, atUs: number): boolean =>
      !replays[0]!.view.findings.some(known => known.name === name) &&
      Boolean(sequel?.view.findings.some(due => due.name === name && due.atUs === atUs))
    return view.findings.flatMap(({ name, atUs }) => (atUs >= setupEndUs && !isDueAnyway(name, atUs) ? name : []))
  })
  return [...new Set(namesByRun.flat())]
    .filter(name => lab.story[name] !== '' && !SKIPPED_FINDINGS.includes(name))
    .map(name => ({
      kind: 'detail',
      label: capitalise(EXACT_FINDING_PHRASES[name] ?? FINDING_PHRASES[name]),
      results: namesByRun.map((names, run) => {
        const { end, view, lab } = replays[run]!
        const isOpen =
          end === 'huge' ||
          (name === 'lost-update' && run > 0 && mayHideLostUpdate(replays[run]!, replays[0]!)) ||
          (lab.departures !== undefined && needsWorkingMachines(name) && view.faulty)
        return isOpen && !names.includes(name) ? null : yesOrNo(names.includes(name))
      }),
    }))
}

/** More keys than this are a crowd's, whose values nobody knows by heart. */
const MAX_KEYS = 3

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
    const results = replays.map(({ view, end }, run) => {
      if (holders.size === 0 || end === 'huge') return null
      const peers = view.spec.nodes.flatMap(({ id, peers }) => (holders.has(id) ? [id, ...peers] : []))
      const running = view.replicas.filter(node => peers.includes(node) && view.status(node) !== 'down')
      if (!running.some(node => holders.has(node))) return { text: 'no copy is up' }
      // A committed write that waits in the logs for a leader is not lost.
      const confirmed = view.history.findLast(op => op.key === key && !isRead(op) && op.outcome === 'ok')
      const isWaiting = confirmed && running.some(node => view.view(node).unapplied?.includes(confirmed.id))
      if (isWaiting && running.every(node => view.view(node).values[key]?.op !== confirmed.id)) return null
      const labelOf = (text: string): string => (lab.valueLabels[text] || text).replaceAll('\n', ' ')
      const copies = running.filter(node => Object.hasOwn(view.view(node).values, key))
      const groups = [...groupBy(copies, node => labelOf(formatValueOrSiblings(view.view(node).values[key]!)))]
      if (groups.length === 0) return { text: labelOf(formatStoredValue(lab.initial)) }
      // The crash of a machine without a copy changes nothing.
      const isExcused = (node: NodeId): boolean =>
        run === 0 &&
        replays.length > 1 &&
        replays.slice(1).every(other => other.view.world.nodes[node]?.status === 'down')
      if (groups.length === 1 && running.every(node => copies.includes(node) || isExcused(node)))
        return { text: groups[0]![0] }
      return { text: groups.map(([value, nodes]) => `${value} on ${joinWithAnd(namesOf(lab, nodes))}`).join('; ') }
    })
    return { kind: 'detail', label: `Key "${key}" at the end`, results }
  })
}

const leaderOutcomes = (replays: readonly Replay[]): readonly Outcome[] => {
  const leadersByRun = replays.map(({ view }) => leadersOf(view))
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
  // The count would include the probes, and so grow with the length of the run.
  if (view.trace.some(({ cause }) => cause.type === 'deliver' && isProbe(cause.message.info.op ?? ''))) return []
  const results = replays.map(replay => (replay.end === 'huge' ? null : { text: `${appliedBy(worker, replay)}` }))
  return [{ kind: 'detail', label: `Writes applied by ${namesOf(lab, [worker])}`, results }]
}

const eventOutcomes = (replays: readonly Replay[]): readonly Outcome[] =>
  hasNoRequests(replays[0]!) && peopleOutcomes(replays.slice(0, 1)).length === 0 ? storyOutcomes(replays) : []

/** Everything in which these runs of one story can be compared, the most important first. */
export const outcomesOf = (replays: readonly Replay[]): readonly Outcome[] => {
  const all = [
    questionOutcomes,
    peopleOutcomes,
    eventOutcomes,
    storedOutcomes,
    measureOutcomes,
    findingOutcomes,
    leaderOutcomes,
    workOutcomes,
  ].flatMap(outcomes => outcomes(replays))
  // A goal may measure a wait under the same name.
  const distinct = all.filter(({ label }, index) => all.findIndex(other => other.label === label) === index)
  const rankOf = ({ kind, results }: Outcome): number =>
    kind !== 'detail' ? 0 : results.some(result => result?.us !== undefined) ? 2 : 1
  return distinct.sort((a, b) => rankOf(a) - rankOf(b))
}
