import { expect, it } from 'vitest'
import { openingMsOf } from '#/design/compiling/timing.ts'
import { explainDay } from '#/design/explaining/explain-day.ts'
import { judgeDay } from '#/design/judge-design.ts'
import { daySchema } from '#/design/reading/demands-schema.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { designSchema } from '#/design/reading/schema.ts'
import { dayErrorsOf } from '#/design/reading/validate-demands.ts'
import { runScenario } from '#/design/running/run-scenario.ts'
import { runToCompletion } from '#/engine/kernel/sliced.ts'
import { causesOn, smallDesign } from '../properties/small-design.ts'

const shop = (queue = {}, worker = {}) =>
  designSchema.parse({
    parts: {
      phones: { kind: 'clients', to: 'app', timeoutMs: 1000 },
      app: { kind: 'app', workers: 4, takesMs: 1 },
      queue: { kind: 'queue', to: 'worker', redeliverMs: 1500, ...queue },
      worker: { kind: 'app', workers: 4, takesMs: 1, ...worker },
      mail: { kind: 'provider', takesMs: 20 },
    },
    requests: { order: { from: 'phones', perS: 1, steps: [{ enqueue: 'queue' }, { call: 'ticket', at: 'mail' }] } },
  })

const dayOf = (fault, rest = {}) =>
  daySchema.parse({ title: 'day', about: 'A day.', lastsMs: 3000, faults: [fault], ...rest })
const POISON = { poison: 'queue', nth: 2, restartMs: 1000 }

const explain = (design, day, promises = []) => {
  const demands = { days: [day], served: { order: 100 }, promises, aimed: [] }
  return explainDay(design, demands, runToCompletion(judgeDay(design, demands, day, [1])))
}

const runOf = design => {
  const run = runToCompletion(runScenario(planOf(design), { day: dayOf(POISON), seed: 1, cues: [] }))
  const deliveries = [...run.traces.values()][1].spans.filter(({ kind }) => kind === 'delivery')
  const crashes = run.statusChanges.filter(({ status }) => status === 'down')
  return { ending: run.ending, deliveries: deliveries.length, crashes: crashes.length }
}

it('a poison job crashes its consumer at every delivery, until the limit', () => {
  expect(runOf(shop({ maxDeliveries: 3 }))).toEqual({ ending: 'at-rest', deliveries: 3, crashes: 3 })
  const { ending, deliveries, crashes } = runOf(shop())
  expect({ ending, crashes }).toEqual({ ending: 'stalled', crashes: deliveries })
  expect(crashes).toBeGreaterThan(3)
})

it('a limit on deliveries is reached, however high it is', () => {
  expect(runOf(shop({ maxDeliveries: 10 }))).toEqual({ ending: 'at-rest', deliveries: 10, crashes: 10 })
})

it('the story names the poison job', () => {
  const { failure } = explain(shop({ maxDeliveries: 2 }), dayOf({ ...POISON, nth: 3 }, { withinMs: 5000 }))
  expect(failure.mechanism).toMatch(/^A poison job/)
  const story = failure.moments.map(({ text }) => text).join('\n')
  expect(story.match(/takes the poison job, and crashes/g)).toHaveLength(2)
  expect(story.match(/delivers the job again/g)).toHaveLength(1)
  expect(story).toMatch(/moves the job to the dead-letter queue$/)
})

it('a good job that meets an outage becomes a dead letter, which no promise excuses', () => {
  const promises = [{ says: 'Every order gets its ticket.', request: 'order', every: 'confirmed', has: 'ticket' }]
  const outage = { crash: 'mail' }
  expect(explain(shop(), dayOf(outage), promises).failure).toBeNull()
  const { figures } = explain(shop({ maxDeliveries: 1 }), dayOf(outage), promises)
  expect(figures[0].remarks).toContain('3 served, but moved from queue to the dead-letter queue')
  expect(figures[1].text).toBe('Broken: Every order gets its ticket.')
  const late = explain(shop({ maxDeliveries: 1 }), dayOf(outage, { withinMs: 9000 }))
  expect(late.failure.mechanism).toMatch(/^A dead letter/)
})

it('a promise lets go of the poison job, but not of those that crash with it', () => {
  const promises = [{ says: 'Every order gets its ticket.', request: 'order', every: 'confirmed', has: 'ticket' }]
  const failureOn = rest =>
    explain(shop({ maxDeliveries: 2 }, { takesMs: 100 }), dayOf({ ...POISON, nth: 3 }, rest), promises).failure
  expect(failureOn({})).toBeNull()
  expect(failureOn({ burst: { request: 'order', count: 4 } }).mechanism).toMatch(/^A poison job/)
})

it('only a queue can hold a poison job', () => {
  const [error] = dayErrorsOf(planOf(shop()), dayOf({ ...POISON, poison: 'mail' }), [])
  expect(error.message).toContain('name a part of the kind queue')
})

it('a job that is in hand when its machine crashes for another reason is no poison job', () => {
  const design = shop({}, { takesMs: 100 })
  const calm = runToCompletion(runScenario(planOf(design), { day: dayOf(POISON, { faults: [] }), seed: 1, cues: [] }))
  const delivery = [...calm.traces.values()][0].spans.find(({ kind }) => kind === 'delivery')
  const atMs = Math.ceil(delivery.arrived.atUs / 1000) + 1 - openingMsOf(planOf(design))
  const day = dayOf({ crash: 'worker', atMs, forMs: 100 }, { withinMs: 1000 })
  expect(explain(design, day).figures[0].causes).toEqual(['1 met an outage of worker'])
})

it('a job that is delivered again after one aimed crash is no poison job', () => {
  const promises = [{ says: 'No job is repeated.', request: 'order', tries: 'jobs', atMost: 1 }]
  const own = smallDesign('{ enqueue: jobs }, { call: mail, at: smtp }', 'once: mail')
  expect(causesOn({ ...own, promises }, 'aimed')).toEqual(['retries-multiply'])
})

it('a poison job is named even if it is delivered only once', () => {
  const { failure } = explain(shop({ maxDeliveries: 1 }), dayOf({ ...POISON, nth: 3 }, { withinMs: 5000 }))
  expect(failure.mechanism).toMatch(/^A poison job/)
})
