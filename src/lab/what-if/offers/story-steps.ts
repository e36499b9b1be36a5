import { formatUsAsSeconds, msToUs } from '../../../kernel/time.ts'
import { timeUnitOf } from '../../definition/time-unit.ts'
import { added, type Change, removed } from '../../language/change.ts'
import type { Command, ScheduledCommand } from '../../language/command.ts'
import { resolveStaticEntry } from '../../language/node-set.ts'
import type { Replay } from '../replay.ts'
import { type Step, stepsOf } from '../steps.ts'
import type { Action, Parameter } from './offer.ts'
import { amountParameter, toldApart, typicalMsOf } from './parameters.ts'

export interface DoneStep extends Step {
  readonly atUs: number
}

/**
 * The steps that the learner has seen happen, and a partition with which the page opens, oldest first. A key may also
 * name nodes of other pages.
 */
export const visibleStepsOf = ({ view, baseline }: Replay): readonly DoneStep[] => {
  const isInRun = (command: Command): boolean => {
    const set = 'nodes' in command ? command.nodes : 'clients' in command ? command.clients : []
    return (
      set.length === 0 ||
      set.some(entry => resolveStaticEntry(entry, view.lab.names)?.some(node => node in view.world.nodes) ?? true)
    )
  }
  const done = stepsOf(view)
    .filter((step): step is DoneStep => step.state === 'done' && isInRun(step.command.do))
    .sort((a, b) => a.atUs - b.atUs)
  const setup = done.filter(({ atUs }) => atUs < baseline.setupEndUs)
  const lastHeal = setup.findLastIndex(({ command }) => command.do.verb === 'heal')
  return done.filter(({ command }, index) => index >= setup.length || (command.do.verb === 'cut' && index > lastHeal))
}

export const toldApartByTime = (names: readonly string[], steps: readonly DoneStep[]): readonly string[] =>
  toldApart(names, index => ` (${formatUsAsSeconds(steps[index]!.atUs)} s)`)

export const replacing = (step: Step, command: Partial<ScheduledCommand>): Change => [
  removed(step.command),
  added({ ...step.command, ...command }),
]

const shifted = (steps: readonly DoneStep[], byUs: number): Change =>
  byUs === 0 ? [] : steps.flatMap(step => replacing(step, { when: { type: 'at', atUs: step.atUs + byUs } }))

/** `steps` move together, such as a fault and its repair. `deed` tells of them, as in `n1 crashes`. */
export const movingActions = (
  before: Replay,
  steps: readonly [DoneStep, ...DoneStep[]],
  deed: string,
  moment: Parameter,
): readonly Action[] => {
  const [{ atUs }] = steps
  const delay = amountParameter('by', timeUnitOf(before.lab), typicalMsOf(before))
  // A step that waits for something goes on waiting for it.
  const delayed = (step: DoneStep, byUs: number): Change => {
    const { when } = step.command
    return when.type === 'when'
      ? replacing(step, { when: { ...when, delayUs: when.delayUs + byUs } })
      : shifted([step], byUs)
  }
  return [
    {
      label: 'later',
      clause: ([time]) => `${deed} ${time} later`,
      parameters: [delay],
      change: ([ms = 0]) => (ms === 0 ? [] : steps.flatMap(step => delayed(step, msToUs(ms)))),
    },
    {
      label: 'at another time',
      clause: ([time]) => `${deed} ${time}`,
      parameters: [
        { ...moment, initial: moment.values.find(ms => Math.abs(msToUs(ms) - atUs) > 1000) ?? moment.initial },
      ],
      change: ([ms = 0]) => shifted(steps, msToUs(ms) - atUs),
    },
  ]
}
