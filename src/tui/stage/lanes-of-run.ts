import { named } from '../../check/wording.ts'
import type { NodeId } from '../../kernel/ids.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { laneEvents } from '../../lab/story/lane-events.ts'
import type { Cuts, StoryLine } from '../../lab/story/story.ts'
import { rememberLast } from '../remember-last.ts'
import type { Lane, LanesView } from './lanes.ts'
import type { OrderView } from './order.ts'
import type { SeenLab } from './running-lab.ts'

/** Each client beside the machine that it talks to: on the left for the first half of the machines, on the right for the others. */
const orderOf = (lab: Lab, servers: readonly NodeId[], clients: readonly NodeId[]): readonly NodeId[] => {
  // Two clients of one machine stand on either side of it, so that their messages do not cross.
  if (servers.length === 1 && clients.length === 2) return clients.toSpliced(1, 0, ...servers)
  const place = (client: NodeId): number => {
    const at = lab.nodes.find(({ id }) => id === client)?.at ?? null
    return at === null ? 0 : servers.indexOf(at)
  }
  const atLeft = (client: NodeId): boolean => place(client) < Math.max(1, servers.length / 2)
  return [...clients.filter(atLeft), ...servers, ...clients.filter(client => !atLeft(client))]
}

/** The lane after which a wall stands, where two neighbouring sides cannot reach each other. */
const wallOf = (cuts: Cuts, lanes: readonly Lane[], servers: readonly NodeId[]): number | null => {
  const isApart = (a: NodeId, b: NodeId): boolean => cuts.has(`${a}>${b}`) && cuts.has(`${b}>${a}`)
  for (let left = 1; left < servers.length; left++) {
    if (servers.slice(0, left).every(a => servers.slice(left).every(b => isApart(a, b))))
      return lanes.findIndex(({ id }) => id === servers[left - 1])
  }
  return null
}

const lanesOf = rememberLast((lab: Lab, servers: readonly NodeId[], clients: readonly NodeId[]): LanesView => {
  const lanes = orderOf(lab, servers, clients).map((id): Lane => ({ id, name: clients.includes(id) ? named(id) : id }))
  return { lanes, words: lab.words, wallAt: ({ cuts }: StoryLine) => wallOf(cuts, lanes, servers) }
})

export const lanesOfRun = ({ session }: SeenLab): LanesView => lanesOf(session.lab, session.servers, session.clients)

/** The run up to now, with what happened before the learner came: a prediction can ask about that. */
export const orderOfRun = (running: SeenLab): OrderView => ({
  lanes: lanesOfRun(running).lanes.map(lane => {
    const fact = running.session.view(lane.id as NodeId).facts.find(({ label }) => label === 'keeps')
    return fact === undefined ? lane : { ...lane, keeps: fact.value.split(' ') }
  }),
  events: laneEvents(running.session.trace, running.chatter),
})
