import * as fc from 'fast-check'
import { expect } from 'vitest'
import { takeaway } from './takeaway.ts'

const PATH = [0, 1, 2, 3]
const start = () => PATH.map(() => ({ shows: 'old', trusts: ['old'] }))
const neighboursOf = (owners, at) => [owners[at - 1], owners[at + 1]].filter(Boolean)
/** The arguments after `me`: the names of its neighbours, and what it has seen of those that are not silent. */
const viewOf = (owners, at, silent: number[] = []) => {
  const neighbours = PATH.filter(other => Math.abs(other - at) === 1)
  const heard = neighbours.filter(other => !silent.includes(other))
  return [neighbours.map(String), new Map(heard.map(other => [String(other), owners[other]]))]
}
const isConnected = owners =>
  owners.every(({ shows }, at) => neighboursOf(owners, at).every(({ trusts }) => trusts.includes(shows)))

takeaway('fallacies/administrator', 'never breaks the path, however old or incomplete each view is', async load => {
  const { nextStep } = load()
  const moves = fc.array(fc.tuple(fc.constantFrom(...PATH), fc.nat(5), fc.subarray(PATH)), { minLength: 30 })
  await fc.assert(
    fc.property(moves, turns => {
      const history = [start()]
      for (const [at, lag, silent] of turns) {
        const [owners, observed] = [history.at(-1), history.at(-1 - lag) ?? history[0]]
        history.push(owners.with(at, nextStep(owners[at], ...viewOf(observed, at, silent), true)))
      }
      expect(history.every(isConnected)).toBe(true)
    }),
  )
})

takeaway('fallacies/administrator', 'waits for a late owner, and finishes once that one starts', load => {
  const { nextStep } = load()
  const afterWindows = (first, movers) =>
    PATH.reduce(
      owners => owners.map((me, at) => (movers.includes(at) ? nextStep(me, ...viewOf(owners, at), true) : me)),
      first,
    )
  const waiting = afterWindows(start(), [0, 1, 2])
  expect(waiting.map(({ shows }) => shows)).toEqual(['new', 'new', 'old', 'old'])
  expect(afterWindows(waiting, PATH)).toEqual(PATH.map(() => ({ shows: 'new', trusts: ['new'] })))
})

takeaway('fallacies/administrator', 'keeps the old certificate while its list of neighbours is empty', load => {
  const { nextStep } = load()
  expect(PATH.reduce(me => nextStep(me, [], new Map(), true), start()[0])).toEqual({
    shows: 'old',
    trusts: ['old', 'new'],
  })
})

takeaway('fallacies/administrator', 'neither shows nor drops while one neighbour is silent', load => {
  const { nextStep } = load()
  const seen = new Map([['cdn', { shows: 'new', trusts: ['old', 'new'] }]])
  for (const shows of ['old', 'new']) {
    const me = { shows, trusts: ['old', 'new'] }
    expect(nextStep(me, ['cdn', 'bank'], seen, true)).toEqual(me)
  }
})

takeaway('fallacies/administrator', 'trusts the old issuer for as long as a neighbour may roll back', load => {
  const { nextStep } = load()
  const me = { shows: 'new', trusts: ['old', 'new'] }
  const seen = new Map([['cdn', me]])
  expect(nextStep(me, ['cdn'], seen, false)).toEqual(me)
  expect(nextStep(me, ['cdn'], seen, true)).toEqual({ shows: 'new', trusts: ['new'] })
})
