import type { NodeId } from '../../kernel/ids.ts'
import type { Command } from '../language/command.ts'
import { resolveCommand } from '../run/resolve-command.ts'
import type { RunState } from '../run/run-state.ts'
import { RunView } from '../run/run-view.ts'

/** One way in which a search can partition the network, with the servers on two sides. */
export interface PartitionChoice {
  /** The `cut` command that makes this partition in the simulator. */
  readonly command: Command
  /** The directed links that it cuts, such as `n1>n2`. */
  readonly links: ReadonlySet<string>
}

/**
 * The largest cluster in which the search tries every partition. In a larger one, there would be too many, so the
 * search only isolates single servers.
 */
const MAX_SERVERS_FOR_ALL_PARTITIONS = 5
/**
 * The maximum number of partitions to try in a large cluster, where each partition cuts one server off from the rest.
 * The value is a rough limit on the work.
 */
const MAX_ISOLATED_SERVERS = 16

const smallerSidesOf = (servers: readonly NodeId[]): readonly (readonly NodeId[])[] => {
  if (servers.length > MAX_SERVERS_FOR_ALL_PARTITIONS) return servers.slice(0, MAX_ISOLATED_SERVERS).map(id => [id])
  const sides: (readonly NodeId[])[] = []
  for (let mask = 1; mask < (1 << servers.length) - 1; mask++) {
    const side = servers.filter((_, index) => (mask >> index) % 2 === 1)
    const isHalf = side.length * 2 === servers.length
    if (isHalf ? side[0] === servers[0] : side.length * 2 < servers.length) sides.push(side)
  }
  return sides
}

/**
 * Lists the two-way network partitions that the model checker tries. With more than `MAX_SERVERS_FOR_ALL_PARTITIONS`
 * servers, lists only a few partitions that each cut off a single server.
 */
export const partitionChoicesOf = (run: RunState): readonly PartitionChoice[] => {
  const { servers } = run.constants
  const view = new RunView(run)
  return smallerSidesOf(servers).flatMap(side => {
    const others = servers.filter(server => !side.includes(server))
    const command: Command = { verb: 'cut', sides: [side, others], oneWay: false }
    const result = resolveCommand(command, view)
    if (!('acts' in result)) return []
    const links = result.acts.flatMap(action =>
      action.act === 'cut' ? action.from.flatMap(a => action.to.flatMap(b => [`${a}>${b}`, `${b}>${a}`])) : [],
    )
    return [{ command, links: new Set(links) }]
  })
}
