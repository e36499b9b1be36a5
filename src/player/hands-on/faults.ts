import { groupBy } from '../../kernel/group-by.ts'
import { nodeId } from '../../kernel/ids.ts'
import type { Command } from '../../lab/language/command.ts'
import { formatCommand } from '../../lab/language/command-text.ts'
import { parseCondition } from '../../lab/language/condition-text.ts'
import { conditionHolds } from '../../lab/run/condition-holds.ts'
import type { RunView } from '../../lab/run/run-view.ts'
import { withHostedClients } from '../../lab/what-if/apply-change.ts'
import type { Party } from '../../lab/what-if/offers/cast.ts'
import { machinesOf, partiesOf } from '../../lab/what-if/offers/cast.ts'
import {
  type Cut,
  doneCommandsOf,
  keyOfCut,
  linksOfCut,
  possibleCutsOf,
  sidesInWords,
} from '../../lab/what-if/offers/cuts.ts'
import { leadersOf } from '../../lab/what-if/patience.ts'
import { repairOf, targetsOf } from '../../lab/what-if/repairs.ts'
import type { Replay } from '../../lab/what-if/replay.ts'
import { possessiveOf, sceneOf } from '../../lab/what-if/tell-command.ts'
import { isInEffect } from '../refusals.ts'
import { resetsImpairedLink } from '../repair-keys.ts'
import type { Act, Plan, TimedAct } from './plan.ts'

/** A row of a list. */
export interface Offer {
  readonly row: string
  /** By default it is one more than that of the row before. */
  readonly digit?: number
  readonly act: Act
  /** When the message that it drops is sent. */
  readonly sentUs?: number
}

const offerOf = (kind: Act['kind'], label: string, ...commands: readonly Command[]): Offer => ({
  row: label,
  act: { kind, label, commands },
})

const onMachine = (run: RunView, command: Command): Command =>
  withHostedClients(sceneOf(run.lab, run.spec), { do: command, when: { type: 'soon' } }).do

const restartOf = (run: RunView, { name, ids }: Party): Offer =>
  offerOf('repair', `restart ${name}`, onMachine(run, { verb: 'restart', nodes: ids, disk: 'kept' }))

/** `rehearsal` tells who takes part, and `run` stands at the moment at which the fault would strike. */
export const killsOf = (rehearsal: Replay, run: RunView): readonly Offer[] =>
  machinesOf(rehearsal).map(party => {
    const { name, ids, digit } = party
    if (ids.every(id => run.status(id) === 'down'))
      return { ...restartOf(run, party), digit, row: `${name} is dead: restart it` }
    const leaders = leadersOf(run)
    const role = leaders.includes(ids[0]!) ? `, ${leaders.length > 1 ? 'a' : 'the'} leader` : ''
    return {
      ...offerOf('fault', `kill ${name}`, onMachine(run, { verb: 'crash', nodes: ids })),
      digit,
      row: name + role,
    }
  })

const isWhollyCut = (cut: Cut, run: RunView): boolean => isInEffect({ do: cut, when: { type: 'soon' } }, run)

const presentCutsOf = (run: RunView): readonly Cut[] => {
  const cuts = doneCommandsOf(run).filter(
    (command): command is Cut => command.verb === 'cut' && isWhollyCut(command, run),
  )
  return [...groupBy(cuts, cut => keyOfCut(cut, run)).values()].map(([first]) => first)
}

/** A link that two partitions share stays cut until both have healed. */
const healOf = (cut: Cut, run: RunView): Offer => {
  const [first, second] = sidesInWords(cut, run)
  const links = linksOfCut(cut, run).map(String)
  const overlapping = presentCutsOf(run).filter(other => {
    const others = linksOfCut(other, run).map(String)
    const shared = others.filter(link => links.includes(link)).length
    return shared > 0 && shared < Math.min(links.length, others.length)
  })
  return offerOf(
    'repair',
    `reconnect ${first}${second ? ` to ${second}` : ''}`,
    { ...cut, verb: 'heal' },
    ...overlapping,
  )
}

export const cutsOf = (rehearsal: Replay, run: RunView): readonly Offer[] =>
  possibleCutsOf(rehearsal, run).map(({ label, cut, digit }) => ({
    ...(digit !== undefined && { digit }),
    ...(isWhollyCut(cut, run) ? healOf(cut, run) : offerOf('fault', label, cut)),
  }))

const networkRepairsOf = (run: RunView): readonly Offer[] => {
  const nodes = [...run.servers, ...run.clients]
  const cuts = presentCutsOf(run)
  const known = new Set(cuts.flatMap(cut => linksOfCut(cut, run)).map(String))
  const hasOthers = nodes.some(from => nodes.some(to => run.isCut(from, to) && !known.has(`${[from, to]}`)))
  return hasOthers || cuts.length === 1
    ? [offerOf('repair', 'heal the network', HEAL_ALL)]
    : cuts.map(cut => healOf(cut, run))
}

const HEAL_ALL: Command = { verb: 'heal', sides: [], oneWay: false }

const machineRepairsOf = (party: Party, run: RunView): readonly Offer[] => {
  const { name, ids: nodes } = party
  const states = nodes.flatMap(id => run.world.nodes[id] ?? [])
  const stopOmitting = (direction: 'send' | 'receive'): Command => ({ verb: 'omit', nodes, direction, probability: 0 })
  return [
    states.some(({ status }) => status === 'down') && restartOf(run, party),
    states.some(({ status }) => status === 'paused') &&
      offerOf('repair', `wake ${name}`, onMachine(run, { verb: 'resume', nodes })),
    states.some(({ extraCpuUs }) => extraCpuUs > 0) &&
      offerOf('repair', `make ${name} fast again`, { verb: 'slow', nodes, costMs: 0 }),
    states.some(({ byzantine }) => byzantine) && offerOf('repair', `make ${name} honest`, { verb: 'honest', nodes }),
    states.some(one => one.sendOmissionProbability + one.receiveOmissionProbability > 0) &&
      offerOf('repair', `stop ${name} losing messages`, stopOmitting('send'), stopOmitting('receive')),
    ...party.nodes.map(({ id, clock }) => {
      const { ratePpm, offsetUs } = run.world.nodes[id]?.clock ?? clock
      const isWrong =
        (ratePpm !== clock.ratePpm || offsetUs !== clock.offsetUs) && (ratePpm !== 0 || run.clockErrorUs(id) !== 0)
      return (
        isWrong &&
        offerOf('repair', `set ${possessiveOf(name)} clock right`, {
          verb: 'clock',
          nodes: [id],
          stepMs: -run.clockErrorUs(id) / 1000,
          ratePpm: 0,
        })
      )
    }),
  ].filter(offer => offer !== false)
}

/** A row for each present fault, the story's own too, after one for all of them if there are several. */
export const repairsOf = (rehearsal: Replay, run: RunView): readonly Offer[] => {
  const hosted = [...run.lab.clientByHost.values()]
  const resets = doneCommandsOf(run)
    .flatMap(command => (command.verb === 'link' ? repairOf(command)! : []))
    .filter(reset => resetsImpairedLink(reset, run))
  const network = networkRepairsOf(run)
  const others = [
    ...partiesOf(rehearsal)
      .filter(({ ids }) => !hosted.includes(ids[0]!))
      .flatMap(party => machineRepairsOf(party, run)),
    ...(resets.length > 0 ? [offerOf('repair', 'repair the faulty links', ...resets)] : []),
    ...(run.world.held.length > 0
      ? [
          offerOf('repair', 'release the delayed messages', {
            verb: 'message',
            do: 'release',
            selector: { which: 'all' },
          }),
        ]
      : []),
    ...Object.entries(run.lab.definition.handsOn?.repairs ?? {})
      .filter(
        ([knob, { to, when }]) =>
          run.settings[knob] !== to && (when === undefined || conditionHolds(parseCondition(when, run.lab.names), run)),
      )
      .map(([knob, { to, label }]) => offerOf('repair', label, { verb: 'set', knob, value: to })),
  ]
  const each = [...network, ...others]
  const everything = offerOf(
    'repair',
    'heal everything',
    ...(network.length > 0 ? [HEAL_ALL] : []),
    ...others.flatMap(({ act }) => act.commands),
  )
  return each.length > 1 ? [{ ...everything, row: 'everything' }, ...each] : each
}

/** The learner's kills and cuts that have not been repaired. */
export const lastingFaultsOf = ({ acts }: Plan, run: RunView): readonly TimedAct[] => {
  const lasts = (command: Command): boolean =>
    command.verb === 'cut'
      ? isWhollyCut(command, run)
      : targetsOf(command, run).every(id => run.status(nodeId(id)) === 'down')
  const faults = acts.filter(({ kind, commands }) => kind === 'fault' && commands.every(lasts))
  return [...groupBy(faults, ({ commands }) => `${commands.map(formatCommand)}`).values()].map(same => same.at(-1)!)
}
