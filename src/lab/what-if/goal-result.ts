// An author writes a goal's conditions for one story. In another they can say more or less than the goal's words, so a
// what-if gives a verdict only where that cannot be the case.
import type { Goal } from '../definition/tasks.ts'
import type { Condition } from '../language/condition.ts'
import { conditionHolds } from '../run/condition-holds.ts'
import { outcomeNameOf } from '../story/default-sentences.ts'
import { isGoalReached } from '../tasks/goal-parts.ts'
import { isFault, isMisleading } from './departures.ts'
import type { Result } from './outcome.ts'
import { countsRequests } from './page-measures.ts'
import type { Replay } from './replay.ts'
import { requestsAfterSetup } from './requests.ts'

/** "They get different gates" may hold although Alice got none. A goal that counts failures has allowed for more. */
const hasUnforeseenFailure = (replay: Replay, unchanged: Replay, goal: Goal): boolean => {
  const countIn = (one: Replay, outcome: string): number =>
    requestsAfterSetup(one).filter(op => outcomeNameOf(op) === outcome).length
  return (
    !countsRequests(goal) &&
    ['refused', 'unanswered'].some(outcome => countIn(replay, outcome) > countIn(unchanged, outcome))
  )
}

/** Without those that only say which switches and moves the goal needs. */
const conjunctsOf = (condition: Condition): readonly Condition[] =>
  condition.type === 'all'
    ? condition.of.flatMap(conjunctsOf)
    : ['knob', 'did'].includes(condition.type)
      ? []
      : [condition]

/** A card's text or a protocol's note only stands for what the step says, and a fault can part the two. */
const isProxy = (condition: Condition): boolean =>
  'of' in condition ? [condition.of].flat().some(isProxy) : condition.type === 'shows' || condition.type === 'notes'

/** A step often joins what it says with a guard, such as "all have been served". Either may be the one that fails. */
const failsAsWorded = (when: Condition, { view, lab }: Replay): boolean =>
  !(isProxy(when) && lab.departures?.verbs.some(isFault)) &&
  conjunctsOf(when).every(part => !conditionHolds(part, view))

/** Each completes "is not judged, because". */
const OBSTACLES = {
  huge: 'the run is cut off',
  requests: "it is about the page's own requests",
  setting: 'it needs a switch whose numbers you have changed',
  faults: "it is about the page's own faults",
  failure: 'it takes for granted that no other request fails',
  deadEnd: 'the page would have stopped this run as a dead end',
  details: "its check relies on details of the page's own story",
} as const

const judgeGoal = (replay: Replay, unchanged: Replay, goal: Goal): Result | keyof typeof OBSTACLES => {
  const { view, end, lab } = replay
  const { departures } = lab
  if (end === 'huge') return 'huge'
  // A goal's steps count on the story's requests, as in "both sales count".
  if (departures?.verbs.some(verb => !isFault(verb))) return 'requests'
  if (departures && isMisleading(goal.when, { ...departures, knobs: [] })) return 'faults'
  if (departures?.knobs.some(knob => knob in goal.requiredSettings) || isMisleading(goal.when, departures))
    return 'setting'
  if (isGoalReached(goal, view)) {
    if (departures && hasUnforeseenFailure(replay, unchanged, goal)) return 'failure'
    return goal.deadEnds.some(({ when }) => conditionHolds(when, view)) ? 'deadEnd' : { text: 'met' }
  }
  const missed = goal.parts.find(
    ({ when }) => !conditionHolds(when, view) && (!departures || failsAsWorded(when, replay)),
  )
  if (missed !== undefined) return { text: `fails on "${missed.description}"` }
  return departures === undefined ? { text: 'not met' } : 'details'
}

/** Null if the goal cannot be judged in this run. */
export const goalResultIn = (replay: Replay, unchanged: Replay, goal: Goal): Result | null => {
  const verdict = judgeGoal(replay, unchanged, goal)
  return typeof verdict === 'string' ? null : verdict
}

/** Empty unless the change has cost the goal its verdict. */
export const describeUnjudgedGoal = (before: Replay, after: Replay): readonly string[] => {
  const { question } = before.baseline
  if (question?.kind !== 'goal' || goalResultIn(before, before, question.goal) === null) return []
  const verdict = judgeGoal(after, before, question.goal)
  return typeof verdict === 'string'
    ? [`The goal "${question.goal.description}" is not judged, because ${OBSTACLES[verdict]}.`]
    : []
}
