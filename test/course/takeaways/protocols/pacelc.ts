import { expect } from 'vitest'
import { diskOf } from '../harness/fakes.ts'
import type { Protocol } from '../harness/protocol.ts'

export const pacelc: Protocol[] = [
  {
    places: ['pacelc/four-quadrants/pseudo-code'],
    promise: 'answers even if the leader is silent, and brings no old price back',
    assumes: ['skips a key that it knows'],
    scene: async ({ machine, remote, together, retry, settle, pick }) => {
      const prices = new Map([['first', 10]])
      const leader = remote({
        read: () => [...prices.values()].at(-1),
        write: (key, price) => prices.getOrInsert(key, price) && 'OK',
      })
      const isSilent = pick([false, false, true])
      const sydney = machine('sydney', { leader, ownCopy: { get: () => 10 }, isLeaderSilent: () => isSilent })
      const write = async (key, price) => {
        const answer = await retry(() => sydney.write(key, price))
        return answer === 'unknown' ? write(key, price) : answer
      }
      const [answer, fast] = await together(
        () => write('a', 20).then(() => write('b', 30)),
        () => retry(sydney.readEL),
      )
      await settle()
      expect([answer, fast]).toEqual([isSilent ? 'refused' : 'OK', 10])
      expect([...prices.values()]).toEqual(isSilent ? [10] : [10, 20, 30])
      expect(await retry(sydney.readEC)).toBeOneOf([isSilent ? 10 : 30, 'refused'])
    },
  },
  {
    places: ['pacelc/latency-or-consistency/pseudo-code', 'pacelc/latency-or-consistency/in-code'],
    promise: 'keeps the replicas alike, and reads the last confirmed write',
    assumes: ['compares and saves in one step', 'a retry keeps its stamp', 'to delete, write a tombstone'],
    leaves: { 'equal clocks': 'within one tick, either write may win' },
    scene: async world => {
      const { machine, remote, together, retry, settle, pick, unlessLeft, hazard } = world
      const [W, R] = pick([
        [2, 2],
        [3, 1],
        [1, 3],
      ])
      const disks = [0, 1, 2].map(() => diskOf(world, { value: 'none', time: 0, id: '' }))
      const replicas = []
      const cities = ['berlin', 'chicago', 'sydney'].map((me, at) =>
        machine(me, { me, W, R, replicas, ...disks[at].calls }),
      )
      for (const [at, { onCopy }] of cities.entries())
        replicas.push({ onCopy, ...remote({ get: () => disks[at].state }) })
      const write = async value => {
        const item = await retry(() => cities[0].stamp(value))
        await retry(() => cities[0].write(item))
      }
      await together(
        () => write('0:1'),
        () => write('1:0'),
      )
      await write('2:0')
      const score = await retry(pick(cities).read)
      await settle()
      unlessLeft(() => expect(score).toBe('2:0'))
      if (hazard !== 'lost answer' && hazard !== 'crash')
        expect(new Set(disks.map(({ state }) => state.value)).size, 'the replicas differ').toBe(1)
    },
  },
  {
    places: ['pacelc/why-it-matters/pseudo-code'],
    promise: 'finds a write or a delete that any two replicas have, or fails',
    assumes: ['A missing record has time 0', 'A delete must leave a timestamped tombstone'],
    scene: async ({ machine, local, remote, together, retry, pick, now }) => {
      const old = pick([
        { id: '', time: 0, account: null },
        { id: 'a', time: now(), account: 'old password' },
      ])
      const fresh = { id: 'b', time: now(), account: pick(['new password', null]) }
      const [behind, isCut] = [pick([0, 1, 2]), pick([false, false, true])]
      const get = at => () => {
        if (isCut && at > 0) throw new Error('unreachable')
        return at === behind ? old : fresh
      }
      const otherReplicas = [1, 2].map(at => remote({ get: get(at) }))
      const chicago = machine('chicago', { ownCopy: local({ get: get(0) }), otherReplicas })
      const [likes, login] = await together(
        () => retry(() => chicago.countLikes('mug')),
        () => retry(() => chicago.checkLogin('bob')).catch(() => 'error'),
      )
      expect([likes, login]).toEqual([get(0)(), isCut ? 'error' : fresh.account])
    },
  },
]
