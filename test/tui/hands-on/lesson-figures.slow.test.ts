import { expect, it } from 'vitest'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'
import { openForExperiment } from './open-pages.ts'

const SHOP = 'cap/availability'
const RELEASE = 'challenges/releasing-safely'
const OMISSION = 'failures/omission'
const CART = 'base/tunable-consistency'

it.each([
  [SHOP, 'the-shop-is-open', 'p w h w w', /gets an OK.*n1 says: it is already sold/, /✓ OK/],
  [SHOP, 'who-notices', 'h space w w', /gets an OK.*it is already sold/],
  [SHOP, 'cap-has-no-clock', 'space h 1 w', /it is already sold/],
  [SHOP, 'who-notices', 'k 2 !', /all fail.*dashboard: 0 of 501/s],
  [SHOP, 'who-notices', `k 2 ! h 1 ${'space '.repeat(6)}r`, /now served.*dashboard: 1 of 502/s, /some fail/],
  [RELEASE, 'it-passed-every-test', 's k 7', /Restart recs.*recs service crashes.*rolled back.*recs dead/s],
  [RELEASE, 'it-passed-every-test', 'k 6', /Kill the shared db/, /rolled back/],
  [RELEASE, 'canary-deployment', `right down right right k ${'left '.repeat(10)}1`, /rollback.*rolled back/s, /caught/],
  [RELEASE, 'the-canary-is-fine', 'p 1', /\d\d queued ●+ recs gets 6\/s, max 5\/s/],
  [RELEASE, 'the-canary-is-fine', 'p 1 p 2 space', /\d\d queued ●+ recs gets 4\/s, max 5\/s/],
  [OMISSION, 'a-busy-day', 'k 1 h 2', /office is silent.*monitor .*"up"/s],
  [
    OMISSION,
    'a-till-and-an-office',
    's p 2 w space',
    /till drops a message.*monitor reports that the office is silent/,
    /sends a sale/,
  ],
  [OMISSION, 'number-the-sales', 'd 2', /office: "#2 is missing/],
  [OMISSION, 'number-the-sales', 'd 2 w', /office: "2 sales are missing/],
  [CART, 'the-wrong-day', 'k 3 w h r', /n1 kept a write for n3.*all replicas had it/s, /by luck/],
  [CART, 'turn-the-numbers', 'k 2 w', /w Alice takes Sunday.*r Bob looks.*\[W3\]|\[W3\].*w Alice takes Sunday/s],
  ['pacelc/why-it-matters', 'an-old-like-harms-nobody', 'right right k left 1 h enter', /like #20/, /20 likes/],
  [SHOP, 'the-shop-is-open', 'p w h w', /✓ OK.*a live node has refused/s, /not available/],
  ['cap/misconceptions', 'old-but-it-makes-sense', `d ${'down '.repeat(3)}enter`, /Press a, b or s for a request/],
  ['challenges/debugging', 'one-ticket-too-many', 'k enter b h', /no answer yet. Press a or b for a new one/],
  ['pacelc/why-it-matters', 'a-day-in-the-shop', 'k 2', /1\d\d ms, ✗ 9.*1\d\d ms, ✗ 11/s],
])('%s %s keeps its figure and stays true after %s', (lesson, page, keys, shown, absent = undefined) => {
  const trial = new Trial(bundledCourse, { columns: 80, rows: 40 })
  const index = bundledCourse.lesson(lesson).pages.findIndex(({ id }) => id === page)
  openForExperiment(trial, lesson, index)
  for (const key of keys.split(' ')) trial.press(key).play()
  const screen = [trial.words, ...trial.rows].join('\n')
  expect(screen).toContain('Your experiment')
  expect(screen).toMatch(shown)
  if (absent) expect(screen).not.toMatch(absent)
})
