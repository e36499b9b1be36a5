import { assertNever } from '#/engine/kernel/assert-never.ts'
import { joinWithAnd } from '#/engine/kernel/join-words.ts'
import { formatDuration } from '#/engine/kernel/time.ts'
import { isReplicated, primaryWordOf } from '../reading/parts.ts'
import type { FaultEvent, Minority } from './fault-events.ts'
import { machineNameOf, placeNameOf } from './names.ts'

const tellMinority = ({ part, left }: Minority): string => `${left} of ${part.machines.length} machines: no majority`

export const tellFault = (event: FaultEvent): string => {
  switch (event.kind) {
    case 'crash':
    case 'freeze': {
      const text = `${machineNameOf(event.machine)} ${event.kind === 'crash' ? 'crashes' : 'freezes'}`
      return event.minority ? `${text}, which leaves ${tellMinority(event.minority)}` : text
    }
    case 'poison-crash':
      return `${machineNameOf(event.machine)} takes the poison job, and crashes`
    case 'thaw':
      return `${machineNameOf(event.machine)} is no longer frozen`
    case 'restart':
      return `${machineNameOf(event.machine)} restarts`
    case 'replacement': {
      // A database begins each run with yesterday's data, such as its stock, and so does a replacement without peers.
      const isRestored = event.machine.part.kind === 'database' && !isReplicated(event.machine.part)
      const disk = isRestored ? "from a backup without today's writes" : 'with an empty disk'
      return `${machineNameOf(event.machine)} is replaced, ${disk}`
    }
    case 'place-down':
      return `All servers in ${placeNameOf(event.place)} go down`
    case 'majority-lost':
      return `That leaves ${event.minority.part.called} with ${tellMinority(event.minority)}`
    case 'takeover':
      return `${event.machine.id} becomes the ${primaryWordOf(event.machine.part)}`
    case 'replicas-cut-off': {
      const ids = event.replicas.map(({ id }) => id)
      return `${joinWithAnd(ids)} ${ids.length > 1 ? 'fall' : 'falls'} behind ${event.primary.id}`
    }
    case 'machine-cut-off':
      return `${event.machine.id} loses touch with the other machines of ${event.machine.part.called}`
    case 'parts-cut':
      return `The link between ${event.from.called} and ${event.to.called} is cut`
    case 'parts-healed':
      return `The link between ${event.from.called} and ${event.to.called} is back`
    case 'partition':
      return `A partition separates ${placeNameOf(event.place)} from ${joinWithAnd(event.others.map(placeNameOf))}`
    case 'partition-healed':
      return 'The partition heals'
    case 'slowdown': {
      const unit = 'takesMs' in event.part ? 'request' : 'message'
      return `${event.part.called} slows down to ${formatDuration(event.takesMs)} for each ${unit}`
    }
    case 'slowdown-over':
      return `${event.part.called} is back to its usual speed`
    case 'lag':
      return `The replicas of ${event.part.called} begin to fall up to ${formatDuration(event.takesMs)} behind`
    case 'lag-over':
      return `The replicas of ${event.part.called} begin to catch up`
    default:
      return assertNever(event)
  }
}
