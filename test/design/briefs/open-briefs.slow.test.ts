import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import {
  challengeOf,
  completeChoices,
  costOf,
  designOf,
  idleChoicesOf,
  liftedPromiseTextsOf,
} from '#/design/briefs/brief.ts'
import { formatChoices, parseChoices } from '#/design/briefs/choices.ts'
import { dueDrawbacksOf } from '#/design/briefs/drawbacks.ts'
import { STEP_ROWS } from '#/design/briefs/open/subject.ts'
import { parseBrief } from '#/design/briefs/read-briefs.ts'
import { describeSteps } from '#/design/explaining/describe-design.ts'
import { designSchema } from '#/design/reading/schema.ts'
import { designErrorsOf } from '#/design/reading/validate-design.ts'
import { driveBrief, randomChoices } from './brief-driver.ts'
import { checkout, PAY_FIRST } from './checkout.ts'

const { brief, lastRound, choose, design } = checkout
const text = readFileSync('lessons/briefs/checkout.yaml', 'utf8')

it('every step has the same rows, every part begins with the same ones, and a row that is closed says why', () => {
  for (const { sort, rows } of brief.subjects!) {
    const kinds = rows.map(({ kind }) => kind)
    if (sort === 'step') expect(kinds).toEqual(Object.keys(STEP_ROWS))
    else expect(kinds.slice(0, 3)).toEqual(['machines', 'workers', 'replication'])
    for (const row of rows) if ('whyNot' in row) expect(row.whyNot).toMatch(/^[A-Z].{20,154}\.$/)
  }
})

it('a change has the same values and the same price on every step that offers it', () => {
  for (const kind of ['timeout', 'retries', 'key', 'breaker', 'optional', 'undo']) {
    const rows = brief.subjects!.flatMap(({ sort, rows }) => (sort === 'step' ? rows : []))
    const offers = rows.filter(row => row.kind === kind && 'valueIds' in row)
    expect(offers.length).toBeGreaterThan(4)
    for (const offer of offers) expect(offer).toEqual(offers[0])
  }
})

it('every explanation fits two rows of the board', () => {
  const texts = [brief, driveBrief('notifications').brief]
    .flatMap(({ decisions }) => decisions)
    .flatMap(({ about, values }) => [about, ...values.flatMap(value => value.about ?? [])])
  expect(texts.filter(({ length }) => length > 150)).toEqual([])
})

it('any choices make a legal design, which is the same without those that have no effect', () => {
  for (let draw = 0; draw < 40; draw++) {
    const choices = completeChoices(lastRound, randomChoices(lastRound, draw, 4 + draw))
    const made = designOf(brief, choices)
    expect(designSchema.safeParse(made).error, formatChoices(choices)).toBeUndefined()
    expect(designErrorsOf(made)).toEqual([])
    const idle = idleChoicesOf(brief, choices)
    const effective = Object.fromEntries(Object.entries(choices).filter(([id]) => !idle.has(id)))
    expect([designOf(brief, effective), costOf(brief, effective)]).toEqual([made, costOf(brief, choices)])
    expect(choose(formatChoices(choices))).toEqual(choices)
  }
})

it('a queue or a cache adds its parts, which can then be changed and take their settings with them', () => {
  expect(design('shipment.when=queue shipment-workers.machines=2').parts).toMatchObject({
    'shipment-queue': { kind: 'queue', to: 'shipment-workers' },
    'shipment-workers': { count: 2 },
  })
  expect(costOf(brief, choose('shipment.when=queue shipment-workers.machines=2'))).toBe(80 + 15 + 2 * 20)
  expect(choose('shipment-workers.machines=2 db-cache.ttl=2s')).toEqual({})
  expect(describeSteps(design('read-price.cache=yes'), 'update')).toContain('delete its entry in the cache')
})

it('a job takes the steps that follow it after the moves', () => {
  expect(describeSteps(design(PAY_FIRST), 'order')).toMatch(/commit \(save the order.*outbox.*\(payment.*then shipment/)
})

it.each([
  ['payment.when=outbox', 'none comes before "payment"'],
  ['shipment.undo=yes', 'No step follows this one'],
  ['db.replication=majority', 'With one machine, there is no replica'],
])('%s by itself has no effect, costs nothing, and says why', (setting, reason) => {
  expect([...idleChoicesOf(brief, choose(setting)).values()]).toEqual([expect.stringContaining(reason)])
  expect([design(setting), costOf(brief, choose(setting))]).toEqual([brief.design, 80])
})

it('setting a row that is closed gives the reason', () => {
  expect(() => parseChoices(brief.decisions, 'charge.cache=yes', brief)).toThrow('an earlier answer cannot replace it')
  expect(() => parseChoices(brief.decisions, 'bank.machines=2', brief)).toThrow('Somebody else runs the bank')
})

it('an unknown decision is answered with the steps and parts, or with the rows of one', () => {
  expect(() => parseChoices(brief.decisions, 'frobnicate.key=yes', brief)).toThrow(/^there is no step or part [^.]+\.$/)
  expect(() => parseChoices(brief.decisions, 'charge.frobnicate=yes', brief)).toThrow(/charge\.key(?!.*shipment)/)
})

it('the drawback of a value that the learner has left alone waits for the last round', () => {
  const { rounds } = driveBrief('notifications')
  const tellsOfLimit = rounds.map(([, round]) =>
    dueDrawbacksOf(round, {}, round.decisions).some(text => text.includes('limit on deliveries')),
  )
  expect(tellsOfLimit).toEqual([false, false, true])
})

it('a promise ends with the round that `until` names', () => {
  expect(liftedPromiseTextsOf(challengeOf(brief, 1))).toEqual([])
  expect(liftedPromiseTextsOf(lastRound)).toEqual(['An order is paid and saved before it is confirmed.'])
})

it.each([
  ['call: ad, at', 'call: charge, at', 'another step or a part goes by "charge" too'],
  ['call: ad, at', 'call: ads, at', 'another step or a part goes by "ads" too'],
  [
    '{ call: ad, at: ads, timeoutMs: 5000, retries: 2 }',
    '{ parallel: [{ call: a, at: ads }, { call: b, at: ads }] }',
    'plain lists of steps',
  ],
  ['save-order: deletion', 'order: deletion', 'there is no step "order"'],
  ['awaits: ad\n', 'awaits: advert\n', 'there is no step "advert"'],
  ['days: [bank down]', 'days: [bank gone]', 'there is no day "bank gone"'],
  ['until: bank', 'until: later', 'there is no round "later"'],
  ['withinMs: { page: 1000 }', 'withinMs: { pages: 1000 }', 'there is no request "pages"'],
  ['timedTo: { order: confirmed }', 'timedTo: { order: confirm }', 'there is no step "confirm"'],
  ['served: { order: 0 }', 'served: { orders: 0 }', 'there is no request "orders"'],
  ['- db.machines=2 db.reads=any', '- db.reads=any', 'db.reads has no effect in this design'],
])('replacing %j with %j is reported with its line', (right, wrong, sentence) => {
  const parse = () => parseBrief({ file: 'checkout.yaml', text: text.replace(right, wrong) })
  expect(parse).toThrow(new RegExp(`^checkout\\.yaml:\\d+.*${sentence}`))
})
