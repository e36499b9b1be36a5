import { expect } from 'vitest'
import { takeaway } from './takeaway.ts'

takeaway('base/soft-state', 'survives a lost heartbeat, and forgets a silent member', load => {
  let now = 0
  const { onHeartbeat, members, heardAt } = load({ performance: { now: () => now } })
  onHeartbeat('t1')
  onHeartbeat('t3')
  now = 10_000
  expect(members()).toEqual(['t1', 't3'])
  onHeartbeat('t1')
  now = 15_000
  expect(members()).toEqual(['t1'])
  expect(heardAt.size).toBe(1)
})

takeaway('base/soft-state', 'lists a dead member for one TTL after a late, duplicated heartbeat', load => {
  let now = 60_000
  const { onHeartbeat, members } = load({ performance: { now: () => now } })
  onHeartbeat('t3')
  onHeartbeat('t3')
  expect(members()).toEqual(['t3'])
  now += 15_000
  expect(members()).toEqual([])
})

takeaway('base/soft-state', 'refills after a restart', load => {
  load().onHeartbeat('t3')
  const { onHeartbeat, members } = load()
  onHeartbeat('t1')
  expect(members()).toEqual(['t1'])
})

takeaway('base/soft-state', 'lists nobody before the first heartbeat', load => {
  expect(load().members()).toEqual([])
})
