// A routine can pass every case because the messages happened to come in a kind order. So each winner plays the cases
// again at other timings. Only harm counts there, since a slower network would make anybody miss a deadline, and only
// if some routine avoids it.

import { formatInUnit } from '../../kernel/units.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { LabError } from '../../lab/definition/lab-error.ts'
import type { MachineGoal } from '../../lab/definition/tasks.ts'
import { conditionHolds } from '../../lab/run/condition-holds.ts'
import { type CaseRun, type EveryRoutine, followRoutine, formatChoices, hasWon, playEveryRoutine, startCases } from '../../lab/tasks/every-routine.ts'
import { isLost } from '../../lab/tasks/trial.ts'

interface Timing {
  readonly description: string
  readonly lab: Lab
  readonly goal: MachineGoal
}

const OTHER_SEEDS = [1, 2]
/** As shares of the shortest case. */
const DELAYS = [1 / 40, 1 / 8]
const MAX_DELAYED_SERVERS = 8

/** A case that names its own seed is about that very luck, and keeps it. */
const withSeed = (lab: Lab, goal: MachineGoal, seed: number): Timing => {
  const cases = goal.machine.cases.map(one => (one.run.seed === lab.seed ? { ...one, run: { ...one.run, seed } } : one))
  return { description: `with the seed ${seed}`, lab, goal: { ...goal, machine: { ...goal.machine, cases } } }
}

const withSlowSender = (lab: Lab, goal: MachineGoal, sender: string, minMs: number): Timing => {
  const links = lab.nodes.map(({ id }) => `${sender}>${id}`).map(link => [link, { ...lab.links[link], minMs }])
  return {
    description: `if the messages of ${sender} take at least ${formatInUnit(minMs, 'ms')}`,
    lab: { ...lab, links: { ...lab.links, ...Object.fromEntries(links) } },
    goal,
  }
}

const timingsOf = (lab: Lab, goal: MachineGoal, { runs }: EveryRoutine): readonly Timing[] => {
  const shortestMs = Math.min(...goal.machine.cases.map(({ run }) => run.untilUs)) / 1000
  const servers = [...new Set(runs.flatMap(({ session }) => session.servers))].slice(0, MAX_DELAYED_SERVERS)
  return [
    ...OTHER_SEEDS.map(offset => withSeed(lab, goal, lab.seed + offset)),
    ...DELAYS.flatMap(share => servers.map(server => withSlowSender(lab, goal, server, Math.ceil(shortestMs * share)))),
  ]
}

const isHarmed = (goal: MachineGoal, { kind, session }: CaseRun): boolean =>
  kind === 'failed' &&
  (isLost(goal, session) || goal.parts.some(({ when }) => when.type === 'not' && !conditionHolds(when, session)))

/** The path begins at the goal. */
export const timingErrors = (lab: Lab, goal: MachineGoal, played: EveryRoutine): readonly LabError[] => {
  const winners = played.routines.filter(hasWon)
  for (const timing of winners.length > 0 ? timingsOf(lab, goal, played) : []) {
    const starts = startCases(timing.lab, timing.goal)
    const tries = winners.map(({ routine }) => ({ routine, runs: starts.map(run => followRoutine(goal, run, routine)) }))
    const lucky = tries.find(({ runs }) => runs.some(run => isHarmed(goal, run)))
    if (lucky === undefined) continue
    const safe =
      tries.find(({ runs }) => runs.every(run => run.kind !== 'asks' && !isHarmed(goal, run))) ??
      playEveryRoutine(timing.lab, timing.goal).routines.find(hasWon)
    if (safe === undefined) continue
    const { description } = goal.machine.cases[lucky.runs.findIndex(run => isHarmed(goal, run))]!
    const message = `"${formatChoices(lucky.routine)}" wins by luck: ${timing.description}, it fails the case "${description}", where "${formatChoices(safe.routine)}" does no harm. Add a case or a step that it fails.`
    return [new LabError(['cases'], message)]
  }
  return []
}
