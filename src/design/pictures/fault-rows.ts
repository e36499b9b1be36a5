// The faults of an excerpt, as rows of its sequence diagram.
import { assertNever } from '#/engine/kernel/assert-never.ts'
import { compareStrings } from '#/engine/kernel/compare-strings.ts'
import { maxBy, sum } from '#/engine/kernel/sum.ts'
import type { SequenceLink, SequenceMark } from '#/engine/pictures/shapes/sequence.ts'
import { type Excerpt, firstUsOf } from '../explaining/excerpt.ts'
import type { FaultEvent, LinkFault } from '../explaining/fault-events.ts'
import { tellFault } from '../explaining/tell-faults.ts'
import { type Machine, primaryWordOf } from '../reading/parts.ts'
import type { Stamp } from '../running/spans.ts'
import type { Actor, FaultRow } from './unplaced-row.ts'

const machineRow = (stamp: Stamp, kind: SequenceMark['kind'], at: Machine, label: string): FaultRow => ({
  about: 'fault',
  stamp,
  kind,
  at,
  label,
})

const compareIds = (a: Machine, b: Machine): number => compareStrings(a.id, b.id)

/** A cut can have many links, but only the most relevant is drawn. Sorting makes its healing choose the same one. */
const linkRow = (
  { cause, participants, machines }: Excerpt,
  lanes: ReadonlySet<Actor>,
  event: Stamp & LinkFault,
  kind: SequenceLink['kind'],
): FaultRow => {
  const actorOf = (machine: Machine): Actor =>
    participants.find(({ trace }) => trace.op.client === machine.id) ?? machine
  // An end that has a lane already counts most, then one in the blamed part, and then any other of the excerpt.
  const weightOf = (machine: Machine): number =>
    4 * Number(lanes.has(actorOf(machine))) + 2 * Number(machine.part === cause?.part) + Number(machines.has(machine))
  const links = event.links
    .map(link => link.toSorted(compareIds) as [Machine, Machine])
    .sort((a, b) => compareIds(a[0], b[0]) || compareIds(a[1], b[1]))
  const [from, to] = maxBy(links, link => sum(link.map(weightOf))) as [Machine, Machine]
  return { about: 'fault', stamp: event, kind, from: actorOf(from), to: actorOf(to), label: tellFault(event) }
}

/** `lanes` are those that the calls need. */
export const rowsOfFault = (excerpt: Excerpt, lanes: ReadonlySet<Actor>, event: FaultEvent): readonly FaultRow[] => {
  switch (event.kind) {
    case 'crash':
    case 'poison-crash':
      return [machineRow(event, 'crash', event.machine, 'crashes')]
    case 'place-down':
      return event.crashes.map(crash => machineRow(crash, 'crash', crash.machine, 'crashes'))
    case 'freeze':
      return [machineRow(event, 'freeze', event.machine, 'freezes')]
    case 'thaw':
      return [machineRow(event, 'recovery', event.machine, 'resumes')]
    case 'restart':
      return [machineRow(event, 'recovery', event.machine, 'restarts')]
    case 'replacement':
      return [machineRow(event, 'recovery', event.machine, 'is replaced, disk lost')]
    case 'takeover': {
      const label = `becomes ${event.isSplitBrain ? 'a second ' : ''}${primaryWordOf(event.machine.part)}`
      return [machineRow(event, 'promotion', event.machine, label)]
    }
    case 'replicas-cut-off':
    case 'machine-cut-off':
    case 'parts-cut':
    case 'partition':
      return [linkRow(excerpt, lanes, event, 'cut')]
    case 'parts-healed':
    case 'partition-healed':
      return [linkRow(excerpt, lanes, event, 'heal')]
    case 'slowdown-over': {
      // Without this row, a quick answer on a slow day would look like a mistake.
      const machine = [...excerpt.machines].find(each => each.part === event.part && lanes.has(each))
      return machine && firstUsOf(excerpt) < event.atUs ? [machineRow(event, 'recovery', machine, 'is fast again')] : []
    }
    case 'majority-lost':
    case 'slowdown':
    case 'lag':
    case 'lag-over':
      return []
    default:
      return assertNever(event)
  }
}
