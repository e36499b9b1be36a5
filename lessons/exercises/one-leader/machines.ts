import type { Messages } from './messages'
import type { Machine, World } from './netsplit'

export function operator(machine: Machine<Messages>, world: World) {
  world.on('campaign', async ({ server, term }) => {
    // A late claim to a term still counts, so she listens for longer than a winner may take.
    const answer = await machine
      .call(server, 'campaign', { term }, { timeoutMs: 10_000 })
      .catch(() => ({ leader: false }))
    world.expect(answer, { leader: 'boolean' })
    world.note(answer.leader ? 'won' : 'lost', { server, term })
    return answer.leader
  })
}
