import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { isSimulated, minutesOf } from '../../../src/course/rounds/items.ts'
import { LESSONS, SimulatedLearner } from './simulated-learner.ts'

const DAYS = Array.from({ length: 60 }, (_, day) => day)

/** Wrong two times in five, in an order that has no short period. */
const oftenWrong = () => {
  let state = 1
  return () => {
    state = (state * 48_271) % 2_147_483_647
    return state % 5 >= 2
  }
}

const moveTo = zone => {
  vi.stubEnv('TZ', zone)
  onTestFinished(() => vi.unstubAllEnvs())
}

/** They play the review whenever they come, and then take a lesson on every other day. */
const live = ({ isRight, isAway = () => false, zoneOn, hourOn = () => 12 }) => {
  if (zoneOn) moveTo(zoneOn(0))
  const learner = new SimulatedLearner(isRight)
  const lessons = LESSONS.values()
  for (const day of DAYS.filter(day => !isAway(day))) {
    if (zoneOn) moveTo(zoneOn(day))
    learner.wake(day, hourOn(day)).review()
    if (day % 2 === 0) learner.take(lessons.next().value)
  }
  return learner
}

const LIVES = {
  'is always right': () => ({}),
  'is often wrong': () => ({ isRight: oftenWrong() }),
  'stays away for two weeks': () => ({ isRight: oftenWrong(), isAway: day => day >= 20 && day < 34 }),
  'changes time zone': () => ({
    zoneOn: day =>
      ['Europe/Berlin', 'America/Los_Angeles', 'Pacific/Auckland', 'America/Los_Angeles'][Math.floor(day / 15)],
    hourOn: day => (day % 3 === 0 ? 23 : 7),
  }),
}

const keyOf = ({ owner, id }) => `${owner} ${id}`

describe.each(Object.entries(LIVES))('somebody who %s', (_, lifeOf) => {
  test('has one short round a day, with a simulation, and no item twice in a row', () => {
    const { rounds, ideas } = live(lifeOf())
    expect(rounds.length).toBeGreaterThan(35)
    expect(new Set(rounds.map(({ day }) => day)).size).toBe(rounds.length)
    const minutes = rounds.map(({ items }) => minutesOf(items))
    expect(Math.max(...minutes)).toBeLessThanOrEqual(7)
    expect(minutes.reduce((a, b) => a + b) / minutes.length).toBeCloseTo(5, -0.3)
    expect(rounds.filter(({ items }) => !items.some(isSimulated)).map(({ day }) => day)).toEqual([])

    const repeatsIn = series =>
      series.flatMap((items, at) => items.map(keyOf).filter(key => series[at - 1]?.map(keyOf).includes(key)))
    const ofIdea = ({ id }) =>
      rounds.map(({ items }) => items.filter(({ idea }) => idea?.id === id)).filter(({ length }) => length > 0)
    expect([rounds.map(({ items }) => items), ...ideas.map(ofIdea)].flatMap(repeatsIn)).toEqual([])

    const mistakes = rounds.flatMap(({ items }) => items.filter(({ isMistake }) => isMistake).map(keyOf))
    expect(mistakes).toEqual([...new Set(mistakes)])
    expect(ideas.filter(idea => idea.metIn && ofIdea(idea).length === 0).map(({ name }) => name)).toEqual([])
  })
})

test('being right makes most ideas remembered, and being wrong fewer', () => {
  const [right, wrong] = [{}, { isRight: oftenWrong() }].map(life => {
    const met = live(life).ideas.filter(({ metIn }) => metIn)
    return met.filter(({ state }) => state === 'remembered').length / met.length
  })
  expect(right).toBeGreaterThan(0.8)
  expect(wrong).toBeLessThan(right)
})

test('somebody who has taken the whole course finds one round, and gets through every idea within six weeks', () => {
  const learner = new SimulatedLearner(oftenWrong()).take(...LESSONS)
  learner.isRight = () => true
  expect(learner.wake(100).next.items).toHaveLength(4)
  for (const day of DAYS.slice(0, 42)) learner.wake(100 + day).review()
  const asked = new Set(learner.rounds.flatMap(({ items }) => items.map(({ idea }) => idea.id)))
  expect(learner.ideas.filter(({ id }) => !asked.has(id)).map(({ name }) => name)).toEqual([])
})
