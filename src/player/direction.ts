import type { Goal } from '../lab/definition/tasks.ts'
import type { Condition } from '../lab/language/condition.ts'
import { conditionHolds } from '../lab/run/condition-holds.ts'
import type { RunView } from '../lab/run/run-view.ts'
import { isGoalReached } from '../lab/tasks/goal-parts.ts'
import { whyGoalIsUnreachable } from '../lab/tasks/unreachable-goal.ts'

export const MOVE_MODES = ['at-once', 'lined-up'] as const
/** Whether a move starts the run, or waits for space so that several can happen together. */
export type MoveMode = (typeof MOVE_MODES)[number]

/** What a run is played for, which decides where it stops. */
export interface Direction {
  /** Null if the learner makes no moves. Otherwise time also stops wherever a move might be worth making. */
  readonly moves: MoveMode | null
  /** Whether, after a move, time stops only at the page's own stops. */
  readonly playsToResult?: boolean
  /** The run stops when one of these is reached, or when all the others are out of reach. */
  readonly goals: readonly Goal[]
  /** The page's own stops. */
  readonly stops: readonly Condition[]
  /** The decisive moment, if the author has named it. */
  readonly at: Condition | null
  /** A prediction's options. The run goes on until it has shown which of them is true. */
  readonly truths: readonly Condition[]
  /** Whether the whole run is played even if its outcome is certain earlier, because its final numbers are shown. */
  readonly showsWholeRun: boolean
  /** A sandbox has no end. Its experiment is judged without stopping the game. */
  readonly isSandbox: boolean
  readonly followsMessages: boolean
  /** Sentences that the previous page has shown. */
  readonly seen: readonly string[]
}

/** A run that is only watched, until nothing new happens. */
export const PLAIN_DIRECTION: Direction = {
  moves: null,
  goals: [],
  stops: [],
  at: null,
  truths: [],
  showsWholeRun: false,
  isSandbox: false,
  followsMessages: true,
  seen: [],
}

const isInMidRestart = ({ event, world }: RunView): boolean =>
  (event?.cause.type === 'act' || event?.cause.type === 'start') &&
  world.queue.some(({ event: due }) => due.type === 'start' && due.restarted)

/** Whether a page that waits for the condition stops here. `did restart` holds an instant before the node is up. */
export const isMomentOf = (condition: Condition, run: RunView): boolean =>
  conditionHolds(condition, run) && !isInMidRestart(run)

export const openGoalsOf = ({ goals }: Direction, run: RunView): readonly Goal[] =>
  goals.filter(goal => !isGoalReached(goal, run))

/** Whether the run has goals left, and can reach none of them. */
export const isOutOfReach = (direction: Direction, run: RunView): boolean => {
  const open = openGoalsOf(direction, run)
  return open.length > 0 && open.every(goal => whyGoalIsUnreachable(goal, run) !== null)
}
