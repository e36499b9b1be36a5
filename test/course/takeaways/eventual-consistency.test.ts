import { expect } from 'vitest'
import { httpClient, reply, serve } from './http-server.ts'
import { takeaway } from './takeaway.ts'

const isFresh = (time: string) => time === '8pm'

/** A clock that only the code's own pauses move. */
const fakeTime = () => {
  const deadlines: { atMs: number; controller: AbortController }[] = []
  const clock = {
    nowMs: 0,
    setTimeout: (wake: () => void, ms: number) => {
      clock.nowMs += ms
      for (const { atMs, controller } of deadlines) if (atMs <= clock.nowMs) controller.abort()
      wake()
    },
    AbortSignal: {
      timeout: (ms: number) => {
        const controller = new AbortController()
        deadlines.push({ atMs: clock.nowMs + ms, controller })
        return controller.signal
      },
    },
  }
  return clock
}

takeaway('base/eventual-consistency', 'outlasts replication lag, and gives up on a lost write', async load => {
  const clock = fakeTime()
  const { eventually } = load(clock)
  expect(await eventually(async () => (clock.nowMs < 3000 ? '7pm' : '8pm'), isFresh, 5000)).toBe('8pm')
  await expect(eventually(async () => '7pm', isFresh, 5000)).rejects.toThrow('still stale')
  expect(clock.nowMs).toBe(8000)
})

takeaway('base/eventual-consistency', 'gives up on a lost reply without disturbing another call', async load => {
  const { eventually } = load()
  const silent = (signal: AbortSignal) =>
    new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)))
  const answers = ['7pm', '8pm']
  const other = eventually(async () => answers.shift(), isFresh, 60_000)
  await expect(eventually(silent, isFresh, 1)).rejects.toMatchObject({ name: 'TimeoutError' })
  expect(await other).toBe('8pm')
})

takeaway('base/eventual-consistency', 'reports the error of a replica that is restarting', async load => {
  const restarting = () => Promise.reject(new Error('503'))
  await expect(load(fakeTime()).eventually(restarting, isFresh, 5000)).rejects.toThrow('503')
})

takeaway('base/eventual-consistency', 'polls an empty replica over HTTP, and gives up on a silent one', async load => {
  const client = httpClient()
  const url = await serve(reply(404), reply(200, '7pm'), reply(200, '8pm'), client.timeOut)
  const read = async signal => (await fetch(url, { signal })).text()
  const { eventually } = load({ ...client, setTimeout: wake => wake() })
  expect(await eventually(read, isFresh, 5000)).toBe('8pm')
  await expect(eventually(read, isFresh, 5000)).rejects.toThrow('timed out')
})
