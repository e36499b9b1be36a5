import { timeUnitOf } from '../../definition/time-unit.ts'
import { repairOf } from '../../faults/fault-table.ts'
import { added } from '../../language/change.ts'
import type { Command } from '../../language/command.ts'
import { machinesOf, type Party } from '../../scene/cast.ts'
import type { Replay } from '../replay.ts'
import { momentToStrike } from './moments.ts'
import type { Parameter, Subject, SubjectAction } from './offer.ts'
import { amountParameter, commandAt, FOR_EVER, lengthParameter, minOfferedMsOf, typicalMsOf } from './parameters.ts'

/** `repairOf` has to know how its command ends. */
interface OfferedFault {
  readonly label: string
  readonly moment: Parameter
  readonly amount?: Parameter
  command(amount: number): Command
}

export const faultAction = (
  before: Replay,
  name: string,
  { label, moment, amount, command }: OfferedFault,
): SubjectAction => ({
  label,
  parameters: [
    ...(amount ? [amount] : []),
    moment,
    lengthParameter(FOR_EVER, typicalMsOf(before), timeUnitOf(before.lab)),
  ],
  clause: (texts, values) => `${name} ${label}${values.at(-1) === FOR_EVER ? '' : ` for ${texts.at(-1)}`}`,
  change: values => {
    const [size = 0, atMs = 0, lengthMs = FOR_EVER] = amount ? values : [0, ...values]
    const fault = command(size)
    const repair = lengthMs === FOR_EVER ? null : repairOf(fault)
    return [commandAt(atMs, fault), ...(repair ? [commandAt(atMs + lengthMs, repair)] : [])].map(added)
  },
})

const faultsOf = (before: Replay, party: Party): readonly OfferedFault[] => {
  const nodes = party.ids
  const moment = momentToStrike(before, ({ from, to }) => nodes.includes(from) || nodes.includes(to))
  const clock = amountParameter('it is', timeUnitOf(before.lab), 1000)
  const wrongClock: OfferedFault = {
    label: 'has a wrong clock',
    // A clock does its harm when it stamps a request, which is too early for the middle of the work.
    moment: { ...moment, initial: moment.values[0]! },
    amount: {
      ...clock,
      values: [-5000, -1000, -100, ...clock.values].filter(ms => Math.abs(ms) >= minOfferedMsOf(before)),
      allowsNegative: true,
      describe: ms => `${clock.describe(Math.abs(ms))} ${ms < 0 ? 'behind' : 'ahead'}`,
    },
    command: stepMs => ({ verb: 'clock', nodes, stepMs }),
  }
  const cost = amountParameter('by', 'ms', 100)
  return [
    { label: 'crashes', moment, command: () => ({ verb: 'crash', nodes }) },
    { label: 'freezes', moment, command: () => ({ verb: 'pause', nodes }) },
    {
      label: 'is slow',
      moment,
      amount: { ...cost, describe: ms => `${cost.describe(ms)} per event` },
      command: costMs => ({ verb: 'slow', nodes, costMs }),
    },
    ...(party.nodes.every(({ protocol, config }) => protocol.ignoresClock?.(config)) ? [] : [wrongClock]),
  ]
}

export const machineSubjects = (before: Replay): readonly Subject[] =>
  machinesOf(before).map(party => ({
    label: party.name,
    digit: party.digit,
    actions: faultsOf(before, party).map(fault => faultAction(before, party.name, fault)),
  }))
