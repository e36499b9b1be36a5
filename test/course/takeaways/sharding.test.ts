import { expect } from 'vitest'
import { takeaway } from './takeaway.ts'

const KEYS = Array.from({ length: 2000 }, (_, index) => `customer ${index}`)

takeaway('scaling/sharding', 'moves about a quarter of the keys to a fourth server, and no others', load => {
  const { createRing } = load()
  const [before, after] = [createRing(['A', 'B', 'C']), createRing(['A', 'B', 'C', 'D'])]
  const moved = KEYS.filter(key => before(key) !== after(key))
  expect(new Set(moved.map(after))).toEqual(new Set(['D']))
  expect(moved.length / KEYS.length).toBeCloseTo(0.25, 1)
})

takeaway('scaling/sharding', 'gives the same owners after a restart, in whatever order it learns the servers', load => {
  expect(KEYS.map(load().createRing(['A', 'B', 'C']))).toEqual(KEYS.map(load().createRing(['C', 'A', 'B'])))
})

takeaway('scaling/sharding', 'wraps around past the last point', load => {
  const { createRing, hash } = load()
  const [first, last] = ['A', 'B'].sort((a, b) => hash(`${a}#0`) - hash(`${b}#0`))
  const beyond = KEYS.filter(key => hash(key) > hash(`${last}#0`))
  expect(new Set(beyond.map(createRing(['A', 'B'], 1)))).toEqual(new Set([first]))
})

takeaway('scaling/sharding', 'refuses an empty list of servers', load => {
  expect(() => load().createRing([])).toThrow('needs a server')
})
