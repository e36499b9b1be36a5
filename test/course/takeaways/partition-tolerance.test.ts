import { expect } from 'vitest'
import { takeaway } from './takeaway.ts'

const office = (dollars, timestamp) => ({ price: { dollars, timestamp } })

takeaway('cap/partition-tolerance', 'makes diverged offices converge through a third', load => {
  const { compare } = load({})
  const [n1, n2, n3] = [office(20, 2), office(30, 1), office(30, 1)]
  compare(n2, n1)
  compare(n2, n3)
  expect([n1, n2, n3]).toEqual([office(20, 2), office(20, 2), office(20, 2)])
})

takeaway('cap/partition-tolerance', 'keeps the later price, whichever office begins the comparison', load => {
  const { compare } = load({})
  for (const pair of [
    [office(20, 1), office(30, 2)],
    [office(30, 2), office(20, 1)],
  ]) {
    compare(...pair)
    expect(pair).toEqual([office(30, 2), office(30, 2)])
  }
})

takeaway('cap/partition-tolerance', 'makes two offices agree even on equal timestamps', load => {
  const { compare } = load({})
  const [n1, n3] = [office(20, 1), office(30, 1)]
  compare(n1, n3)
  expect(n1).toEqual(n3)
})

takeaway('cap/partition-tolerance', 'gives a new office the price, whichever office begins', load => {
  const { compare } = load()
  const known = () => office(20, 1)
  for (const [a, b, result] of [
    [{}, known(), known()],
    [known(), {}, known()],
    [{}, {}, {}],
  ]) {
    compare(a, b)
    expect([a, b]).toEqual([result, result])
  }
})
