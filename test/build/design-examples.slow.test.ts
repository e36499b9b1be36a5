// Runs the examples in the tables and sentences of the reference. Its code blocks are run by the tests of the commands.
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { parseOwnDesign } from '#/design/briefs/own-design/read-own-design.ts'
import { planOf } from '#/design/reading/resolve-plan.ts'
import { isGroup } from '#/design/reading/steps.ts'
import { VERBS } from '#/design/reading/written-steps.ts'
import { callsFor, hasWorked } from '#/design/running/spans.ts'
import { run, scenarioOf } from '../design/properties/review.ts'
import { judge, smallDesign } from '../design/properties/small-design.ts'

const spans = readFileSync('docs/reference/design-files.md', 'utf8')
  .replace(/^```.*?^```/gms, '')
  .match(/`[^`]+`/g)
const examples = [...new Set(spans.map(span => span.slice(1, -1)).filter(text => text.includes(': ')))]
const verbOf = (example: string) => VERBS.find(verb => example.startsWith(`{ ${verb}: `))

const SAVE = '{ save: order, at: db }'
const CHARGE = '{ call: charge, at: bank, key: true }'
const MAIL = '{ call: mail, at: smtp, key: true }'
const TAKE = '{ take: item, at: db, stock: 50 }'
const HINT = '{ call: hint, at: search, % }'
const ARTICLE = '{ write: article, at: db }, { read: article, at: db }'
const EDITS = 'other: { edit: [{ write: price, at: db }] }'
const REPLICAS = 'db: { count: 2, reads: any, failoverMs: 800 }'
const PLACES = 'phones: { in: [europe, america] }, api: { count: 2, in: [europe, america] }'

/** The arguments of `smallDesign`, with % in the place of the example. */
type Design = readonly [steps: string, rule?: string, changes?: string]

const fill = (design: Design, text: string) => smallDesign(...design.map(each => each.replace('%', text)))

const mends =
  (day: string, design: Design, instead = '') =>
  (example: string) =>
    expect([instead, example].map(text => judge(fill(design, text), day).passes)).toEqual([false, true])

const breaks = (day: string, design: Design) => (example: string) =>
  expect(['', example].map(text => judge(fill(design, text), day).passes)).toEqual([true, false])

const tellsApart = (day: string, kept: Design, broken: Design) => (example: string) =>
  expect([kept, broken].map(design => judge(fill(design, example), day).broken.length > 0)).toEqual([false, true])

/** For an option whose effect takes more than a small design to show. */
const runs = (design: Design) => (example: string) => {
  expect(fill(design, example).written).not.toEqual(fill(design, '').written)
  expect(judge(fill(design, example), 'calm').passes).toBe(true)
}

const TRIALS = {
  'format: 2': example => {
    const { file } = smallDesign(SAVE)
    const dayOf = more =>
      judge(parseOwnDesign({ file: 'a.json', text: JSON.stringify({ ...file, ...more }) }), 'error:db').shares
    expect(dayOf(parse(example))).toEqual(dayOf({}))
  },
  'backoff: true': runs([SAVE, '', 'phones: { % }']),
  'keys: true': mends('aimed', [CHARGE, 'once: charge', 'phones: { % }'], 'keys: false'),
  'coalesce: true': runs(['{ read: price, at: redis }', '', 'redis: { % }']),
  'leases: true': runs(['{ read: price, at: redis }', '', 'redis: { % }']),
  'declinesEvery: 20': breaks('calm', [
    `${CHARGE}, { call: room, at: spare }`,
    'every: charge, has: room',
    'perS: 5, spare: { % }',
  ]),
  'verb: sends': example => {
    const [{ story }] = judge(
      fill(['{ call: mail, at: smtp }', 'once: mail', 'smtp: { % }'], example),
      'aimed',
    ).examples
    expect(story.moments.map(({ text }) => text).join('\n')).toContain('sends the mail')
  },
  'primaryCalled: leader': example => {
    const own = fill(
      [SAVE, 'every: confirmed, has: order, accepted: []', 'db: { count: 2, failoverMs: 800, % }'],
      example,
    )
    const [{ story }] = judge(own, 'aimed').examples
    expect(story.moments.map(({ text }) => text)).toContain('db2 becomes the leader')
  },
  'primary: true': mends('lag:db', [ARTICLE.replace(/ }$/, ', % }'), 'seesOwn: article', REPLICAS]),
  'conflicts: merge': mends('cut:europe:america', [
    '{ add: cart, at: db }',
    'keeps: cart',
    `${PLACES}, db: { count: 2, in: [europe, america], replication: multi-primary, % }`,
  ]),
  'count: 3, in: [europe, america]': example => {
    const { machines } = planOf(fill([SAVE, '', `${PLACES}, db: { % }`], example).design).parts.get('db')
    expect(machines.map(({ place }) => place)).toEqual(['europe', 'america', 'europe'])
  },
  'distances: { europe|america: 45 }': example => {
    const [{ slowestMs }] = judge(fill([SAVE, '', `${PLACES}, db: { in: [europe] }, %`], example), 'calm').shares
    expect(Math.floor(slowestMs / 45)).toBe(2)
  },
  'unique: false': breaks('aimed', ['{ save: order, at: db, % }', 'once: order']),
  'atomic: false': breaks('aimed', ['{ add: cart, at: db, % }', 'keeps: cart']),
  'key: true': mends('aimed', ['{ call: charge, at: bank, % }', 'once: charge']),
  'timeoutMs: 2s': mends('slow:search', [HINT, '', 'search: { takesMs: 100 }']),
  'retries: 2': mends('lossy:api:search', [HINT, '', 'served: 100, phones: { retries: 0 }']),
  'optional: true': mends('error:search', [HINT]),
  'otherwise: [{ read: price, at: archive }]': mends('error:search', [HINT]),
  'breaker: true': runs([HINT]),
  'outbox: true': mends('aimed', [
    `{ transaction: [${SAVE}, { enqueue: jobs, steps: [${MAIL}], % }] }`,
    'every: mail, has: order',
  ]),
  'undo: refund': mends('calm', [
    '{ call: charge, at: bank, key: true, % }, { call: room, at: hotel }',
    'every: charge, has: room',
  ]),
  'stopIfDone: true': mends('aimed', ['{ save: receipt, at: db, % }, { call: mail, at: smtp }', 'once: mail']),
  'unless: declined': mends('calm', ['{ enqueue: jobs }, { call: room, at: hotel }', 'every: confirmed, has: room, %']),
  'once: charge': tellsApart('aimed', [CHARGE, '%'], ['{ call: charge, at: bank }', '%']),
  'every: charge, has: order': tellsApart('aimed', [`${SAVE}, ${CHARGE}`, '%'], [`${CHARGE}, ${SAVE}`, '%']),
  'every: confirmed': tellsApart(
    'aimed',
    [SAVE, '%, has: order'],
    ['{ save: order, at: db, optional: true }', '%, has: order'],
  ),
  'every: item': tellsApart(
    'aimed',
    [`{ transaction: [${TAKE}, ${SAVE}] }`, '%, has: order'],
    [`${TAKE}, ${SAVE}`, '%, has: order'],
  ),
  'freshMs: 3000': tellsApart(
    'calm',
    ['{ read: price, at: db }', '%', EDITS],
    ['{ read: price, at: redis }', '%', EDITS],
  ),
  'of: price': mends('calm', [
    '{ read: price, at: db }, { read: news, at: redis }',
    'freshMs: 3000, %',
    'other: { edit: [{ write: price, at: db }, { write: news, at: db }] }',
  ]),
  'seesOwn: article': tellsApart('aimed', [ARTICLE, '%'], [ARTICLE, '%', REPLICAS]),
  'keeps: cart': tellsApart('aimed', ['{ add: cart, at: db }', '%'], ['{ add: cart, at: db, atomic: false }', '%']),
  'withinStock: item': tellsApart('aimed', [TAKE, '%'], [TAKE.replace(' }', ', atomic: false }'), '%']),
  'accepted: [destroy:db]': mends('aimed', [SAVE, 'every: confirmed, has: order, %', 'db: { count: 1 }']),
  'accepted: [lag:db]': mends('aimed', [
    '{ read: price, at: db }',
    'freshMs: 10s, %',
    `${EDITS}, db: { count: 3, replication: majority, reads: any }`,
  ]),
  'redeliverMs: 30s, maxDeliveries: 20': example => {
    const own = fill([`{ enqueue: jobs }, ${SAVE}`, 'every: confirmed, has: order', 'jobs: { % }'], example)
    expect(judge(own, 'aimed')).toMatchObject({ passes: true, bounds: [{ holdsMs: 570_000 }] })
  },
  '{ page: 80, order: 99 }': example =>
    expect(fill([SAVE, '', 'other: { page: [{ read: price, at: db }] }, served: %'], example).served).toEqual(
      parse(example),
    ),
}

it('the reference has an example of each kind of step, and each other example has a trial here', () => {
  expect(new Set(examples.flatMap(example => verbOf(example) ?? []))).toEqual(new Set(VERBS))
  expect(examples.filter(example => !verbOf(example)).sort()).toEqual(Object.keys(TRIALS).sort())
})

it.each(examples.filter(verbOf))('on a calm day, %s and the step after it do their work', example => {
  const own = smallDesign(`${example}, ${SAVE}`)
  const traces = [...run(own, scenarioOf(own, own.days[0])).traces.values()]
  const steps = [...planOf(own.design).steps.values()].filter(step => !isGroup(step))
  expect(
    steps.filter(step => !traces.some(trace => callsFor(trace, step).some(hasWorked))).map(({ id }) => id),
  ).toEqual([])
  expect(judge(own, 'calm').passes).toBe(true)
})

it.each(Object.keys(TRIALS))('%s works as the reference says', example => TRIALS[example](example))
