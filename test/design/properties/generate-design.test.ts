import { expect, it } from 'vitest'
import { promiseSchema } from '#/design/reading/demands-schema.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { designSchema, stepSchema } from '#/design/reading/schema.ts'
import { jobsAround } from '#/design/reading/steps.ts'
import { VERBS } from '#/design/reading/written-steps.ts'
import { everyStepOf, generateDesign } from './generate-design.ts'
import { open } from './review.ts'

// Enough that the rarest option still occurs after a change to the generator.
const files = Array.from({ length: 600 }, (_, index) => generateDesign(index + 1))
const parts = files.flatMap(file => Object.values(file.parts))
const partSchemas = designSchema.shape.parts.valueType.options

/** The fields of these schemas that none of the values has. These only name, price or excuse something. */
const unusedFieldsOf = (schemas, values) =>
  schemas
    .flatMap(({ shape }) => Object.keys(shape))
    .filter(
      field =>
        !['called', 'primaryCalled', 'verb', 'price', 'accepted'].includes(field) &&
        !values.some(value => field in value),
    )

it('the generated designs are legal, and have places, topics, chains of queues and queues that lead back', () => {
  const plans = files.slice(0, 120).map(file => planOf(open(file).design))
  const steps = plans.flatMap(plan => [...plan.steps.values()].map(step => ({ ...step, plan, jobs: jobsAround(step) })))
  expect(plans.some(({ places }) => places.length === 3)).toBe(true)
  expect(steps.some(({ at }) => at.consumers?.length > 1)).toBe(true)
  expect(steps.some(({ jobs }) => jobs.length > 1)).toBe(true)
  expect(steps.some(({ jobs, runner }) => jobs.length > 0 && runner.name === 'api')).toBe(true)
  expect(steps.some(({ action, at }) => action === 'invoke' && at.kind === 'balancer')).toBe(true)
})

it('they use every option of every kind of part, and every kind of replication', () => {
  for (const schema of partSchemas) {
    const { kind, replication, reads } = schema.shape
    const own = parts.filter(part => part.kind === kind.value)
    expect(unusedFieldsOf([schema], own)).toEqual([])
    if (replication === undefined) continue
    expect(own.map(part => part.replication)).toEqual(expect.arrayContaining(replication.unwrap().options))
    expect(own.map(part => part.reads ?? 'latest')).toEqual(expect.arrayContaining(reads.unwrap().options))
  }
})

it('the verbs are in the order of the forms of a step', () => {
  expect(stepSchema.options.map(({ shape }) => Object.keys(shape)[0])).toEqual(VERBS)
})

it('they use every option of every kind of step, and every kind of promise', () => {
  const steps = files.flatMap(file => Object.values(file.requests)).flatMap(request => everyStepOf(request.steps))
  for (const schema of stepSchema.options) {
    const [verb] = Object.keys(schema.shape)
    expect(
      unusedFieldsOf(
        [schema],
        steps.filter(step => verb in step),
      ),
      verb,
    ).toEqual([])
  }
  expect(
    unusedFieldsOf(
      promiseSchema.options,
      files.flatMap(file => file.promises),
    ),
  ).toEqual([])
})
