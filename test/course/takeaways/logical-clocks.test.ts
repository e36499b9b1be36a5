import { expect } from 'vitest'
import { takeaway } from './takeaway.ts'

takeaway('challenges/logical-clocks', 'tells a conflict from a write that knew of the other', async load => {
  const { tick, compare } = load({})
  const pizza = tick(tick([0, 0], 0), 0)
  const sushi = tick([0, 0], 1)
  const heard = tick(sushi, 1, pizza)
  expect(heard).toEqual([2, 2])
  expect([sushi, heard, pizza, [1, 0]].map(other => compare(pizza, other))).toEqual([
    'concurrent',
    'before',
    'equal',
    'after',
  ])
})

takeaway('challenges/logical-clocks', 'is not set back by a late or repeated message', async load => {
  const { tick, compare } = load({})
  const pizza = tick([0, 0], 0)
  const curry = tick(pizza, 0)
  const sushi = tick(tick([0, 0], 1, curry), 1)
  const late = tick(tick(sushi, 1, pizza), 1, pizza)
  expect(late).toEqual([2, 4])
  expect(compare(pizza, sushi)).toBe('before')
})

takeaway('challenges/logical-clocks', 'keeps the order across a restart only with the saved vector', async load => {
  const saved = load({}).tick([1, 0], 0)
  const { tick, compare } = load({})
  expect(compare(tick(saved, 0), saved)).toBe('after')
  expect(compare(tick([0, 0], 0), saved)).toBe('before')
})
