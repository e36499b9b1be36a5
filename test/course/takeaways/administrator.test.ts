import fc from 'fast-check'
import { expect } from 'vitest'
import { takeaway } from './takeaway.ts'

const PATH = [0, 1, 2, 3]
const start = () => PATH.map(() => ({ shows: 'old', trusts: ['old'] }))
const neighboursOf = (owners, at) => [owners[at - 1], owners[at + 1]].filter(Boolean)
const isConnected = owners =>
  owners.every(({ shows }, at) => neighboursOf(owners, at).every(({ trusts }) => trusts.includes(shows)))

takeaway('fallacies/administrator', 'never breaks the path, whoever moves and however old their view is', load => {
  const { nextStep } = load()
  const moves = fc.array(fc.tuple(fc.constantFrom(...PATH), fc.nat(5)), { minLength: 30 })
  fc.assert(
    fc.property(moves, turns => {
      const history = [start()]
      for (const [at, lag] of turns) {
        const [owners, observed] = [history.at(-1), history.at(-1 - lag) ?? history[0]]
        history.push(owners.with(at, nextStep(owners[at], neighboursOf(observed, at))))
      }
      expect(history.every(isConnected)).toBe(true)
    }),
  )
})

takeaway('fallacies/administrator', 'waits for a late owner, and finishes once that one starts', load => {
  const { nextStep } = load()
  const afterWindows = (first, movers) =>
    PATH.reduce(
      owners => owners.map((me, at) => (movers.includes(at) ? nextStep(me, neighboursOf(owners, at)) : me)),
      first,
    )
  const waiting = afterWindows(start(), [0, 1, 2])
  expect(waiting.map(({ shows }) => shows)).toEqual(['new', 'new', 'old', 'old'])
  expect(afterWindows(waiting, PATH)).toEqual(PATH.map(() => ({ shows: 'new', trusts: ['new'] })))
})

takeaway('fallacies/administrator', 'keeps the old certificate while it has observed no neighbour', load => {
  const { nextStep } = load()
  expect(PATH.reduce(me => nextStep(me, []), start()[0])).toEqual({ shows: 'old', trusts: ['old', 'new'] })
})
