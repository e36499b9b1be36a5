import { expect, it } from 'vitest'
import { withDifferencesMarked } from '#/design/pictures/differences.ts'
import { plannedSystemOf } from '#/design/pictures/planned-system.ts'
import { runningSystemOf } from '#/design/pictures/running-system.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { runScenario } from '#/design/running/run-scenario.ts'
import { runToCompletion } from '#/engine/kernel/sliced.ts'
import { driveBrief } from '../briefs/brief-driver.ts'
import { DIRECT, design, lastRound, QUEUED } from '../briefs/tickets.ts'
import { smallDesign } from '../properties/small-design.ts'

const partOf = (system, name) => system.parts.find(({ id }) => id === name)

it('a box has its capacity, its price and the load that it is offered', () => {
  const system = plannedSystemOf(planOf(design('servers=2')), { page: 140, order: 8 })
  expect(partOf(system, 'phones').facts).toEqual(['148/s'])
  expect(partOf(system, 'app').facts).toEqual(['24 workers', '$40'])
  expect(partOf(system, 'db')).toMatchObject({ facts: ['max 80/s', '$30'], load: 149 / 80 })
})

it.each([QUEUED, DIRECT, 'db-machines=3 commit=majority', 'db-machines=3'])(
  'arithmetic gives the loads of a calm run, replication included: %s',
  text => {
    const plan = planOf(design(text))
    const run = runToCompletion(runScenario(plan, { day: lastRound.days[0], seed: 1, cues: [] }))
    const measured = runningSystemOf(plan, run, 5_000_000)
    for (const { id, load } of plannedSystemOf(plan).parts.filter(part => part.load !== undefined))
      expect(Math.abs(load - partOf(measured, id).load), id).toBeLessThan(0.05)
  },
)

it('places are bands with their distance, and only a database that fails over has a primary', () => {
  const system = plannedSystemOf(planOf(driveBrief('continents').design('carts=peers stock-sites=iceland')))
  expect(system.places).toEqual([
    { name: 'Europe' },
    { name: 'America', note: '45 ms away' },
    { name: 'Iceland', note: '25 ms away' },
  ])
  expect(partOf(system, 'carts').machines.map(({ isPrimary }) => isPrimary)).toEqual([false, false])
  expect(partOf(system, 'stock').machines.map(({ isPrimary }) => isPrimary)).toEqual([true, false, false])
})

it.each([
  ['', 'servers=2', ['app']],
  ['', 'bank-key=yes', ['app>bank']],
  ['', 'cache=1s', ['app>db']],
  ['cache=1s', '', ['cache', 'app>cache', 'cache>db']],
  ['', 'first-step=save', ['app>bank', 'app>db']],
  ['queue=yes', 'queue=yes bank-timeout=5s', ['worker>bank']],
])('from "%s" to "%s" touches %j', (from, to, touched) => {
  const plan = planOf(design(from))
  const { parts, wires } = withDifferencesMarked(plannedSystemOf(plan), plan, [planOf(design(to))])
  const marked = [
    ...parts.flatMap(({ id, isSelected }) => (isSelected ? id : [])),
    ...wires.flatMap(wire => (wire.isOnPath ? `${wire.from}>${wire.to}` : [])),
  ]
  expect(marked.sort()).toEqual(touched.toSorted())
})

it('a step that gains an undo is marked', () => {
  const planWith = options =>
    planOf(smallDesign(`{ call: charge, at: bank${options} }, { save: order, at: db }`).design)
  const plan = planWith('')
  const { wires } = withDifferencesMarked(plannedSystemOf(plan), plan, [planWith(', undo: refund')])
  expect(wires.filter(({ isOnPath }) => isOnPath).map(({ to }) => to)).toEqual(['bank'])
})
