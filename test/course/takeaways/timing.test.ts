import { expect } from 'vitest'
import { takeaway } from './takeaway.ts'

/** A database of one row, which outlives the code that uses it. A transaction that throws changes nothing. */
const database = () => {
  let saved = { highest: 0, value: 0 }
  const transaction = async work => {
    await Promise.resolve()
    const row = { ...saved }
    const result = work(row)
    saved = row
    return result
  }
  return { transaction }
}

takeaway('failures/timing', 'refuses a late write once the next holder has read', async load => {
  const { read, write } = load(database())
  const first = await read(1)
  const second = await read(2)
  await expect(write(1, first + 1)).rejects.toThrow('stale fencing token')
  await write(2, second + 1)
  await write(3, (await read(3)) + 1)
  expect(await read(3)).toBe(2)
})

takeaway('failures/timing', 'counts every confirmed write of concurrent holders', async load => {
  const { read, write } = load(database())
  const results = await Promise.allSettled([2, 1, 3].map(async token => write(token, (await read(token)) + 1)))
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'fulfilled'])
  expect(await read(4)).toBe(1)
})

takeaway('failures/timing', 'refuses an invalid token, and keeps the fence up', async load => {
  const { read, write } = load(database())
  await read(2)
  for (const token of [undefined, null, Number.NaN, Number.POSITIVE_INFINITY, '10', 2.5])
    await expect(write(token, 9)).rejects.toThrow('invalid fencing token')
  await expect(write(1, 9)).rejects.toThrow('stale fencing token')
  expect(await read(2)).toBe(0)
})

takeaway('failures/timing', 'still refuses the old holder after a restart', async load => {
  const db = database()
  await load(db).read(2)
  await expect(load(db).write(1, 1)).rejects.toThrow('stale fencing token')
})

takeaway('failures/timing', 'counts once when a write is sent again after a lost reply', async load => {
  const { read, write } = load(database())
  await write(1, 1)
  await write(1, 1)
  await write(2, (await read(2)) + 1)
  await expect(write(1, 1)).rejects.toThrow('stale fencing token')
  expect(await read(3)).toBe(2)
})
