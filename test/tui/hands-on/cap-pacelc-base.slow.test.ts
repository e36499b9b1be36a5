import { expect, it } from 'vitest'
import { isScreenPlaying } from '../../../src/tui/app/model.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

const BETS = 'pacelc/latency-or-consistency'

const playToRest = trial => {
  while (isScreenPlaying(trial.model)) trial.send({ type: 'tick', elapsedMs: 20_000 })
  return trial.play()
}
const play = (lesson, page, keys) =>
  keys
    .split(' ')
    .reduce((trial, key) => playToRest(trial.press(key)), playToRest(new Trial(bundledCourse).openPage(lesson, page)))

it.each([
  ['cap/consistency', 'an-old-copy-a-right-answer', 'k 1 s', /reads gate 2.*had gate 2.*slowest answer took/s],
  ['cap/consistency', 'the-wrong-gate', 'w k 2 h p 3 w s', /✗ reads gate 2/],
  ['cap/consistency', 'the-c-of-cap', 'l k 3 s', /no answer/, /[CA] kept/],
  ['cap/cp-or-ap', 'one-room-left', 'w b', /✓ booked +refused.*Bob found the room taken/s],
  ['cap/cp-or-ap', 'bob-does', 'h w', /refused +✓ booked.*(│ Bob {2}│ ?){5}/s],
  ['cap/cp-or-ap', 'only-if-it-is-still-free', 'o k 2', /replaced +✓ booked/],
  ['cap/availability', '99-8-and-a-closed-shop', 'k 2 r', /500 of 502 requests served/],
  ['cap/availability', 'the-shop-is-open', 'k 2', /○ n1 is isolated/],
  ['cap/partition-tolerance', 'two-prices', 'w b k 2', /\$20 ✗/, /[▶◀]/],
  ['cap/partition-tolerance', 'it-refused-and-kept-its-promise', 'h w', /✓ OK +✓ OK/, /read fails/],
  ['cap/the-ca-myth', 'why-no-store-keeps-both', 'h r', /this run: not C.*✓ reads 8:00/s],
  ['cap/the-ca-myth', 'one-machine', 'h r', /│ reads 8:00 │/, /n3/],
  ['cap/misconceptions', 'old-but-it-makes-sense', 'h s', /─ causal.*sees both/s],
  [BETS, 'one-nil', 'w d 2', /\$2 +│ │ +\$5 +│ │ +\$2/],
  [BETS, 'one-nil', 'w d 2 space', /Berlin resends the payout/],
  [BETS, 'as-long-as-the-farthest', 'p 3 w h w', /Alice ━+●━+● +1\d\d ms OK.*longest so far/s],
  [BETS, 'as-long-as-the-farthest', 'd 6', /Alice +no OK/, /fails/],
  ['pacelc/four-quadrants', 'two-bosses', 'w b', /\$300: OK/],
  ['pacelc/why-it-matters', 'everybody-gets-what-they-need', 'd 1', /check out +stale/],
  ['base/eventual-consistency', 'no-limit', 'h r', /Bob is told 8pm/],
  ['base/eventual-consistency', 'what-a-limit-costs', 'h r', /Refused: n5 lacked recent news/],
  ['base/acid-or-base', 'one-after-the-other', 'd 6', /Payouts: 0\. Balance: \$40/],
  ['base/acid-or-base', 'how-much-may-a-site-risk', 'd 3 b', /Bob +█+·+ \$60/],
  ['base/tunable-consistency', 'an-ok-from-one-copy', 'd 4 r', /Bob gets Friday .* stale/],
  ['base/tunable-consistency', 'two-and-two-do-not-meet', 'h r', /Bob gets Sunday .* after the repair/],
  ['base/soft-state', 'the-taxis-know-it', 'k 1', /booking for 6:00 is lost.*t1 is dead/s],
])('%s %s is told truly after %s', (lesson, page, keys, shown, absent = undefined) => {
  const screen = play(lesson, page, keys).rows.join('\n')
  expect(screen).toContain('Your experiment')
  expect(screen).toMatch(shown)
  if (absent) expect(screen).not.toMatch(absent)
})

it.each([
  ['cap/consistency', 'the-wrong-gate', 'p 3 w s', 'w k 3 p 1 k 3 s'],
  ['cap/consistency', 'the-other-way-round', 'p 3 s w space r space', 'p 3 w space r space s space'],
  ['cap/availability', 'the-shop-is-open', 'P 1 w', 'k 2 k 3 w'],
  ['cap/partition-tolerance', 'two-prices', 'P 1 w b', 'P 3 w b'],
  ['cap/misconceptions', 'congratulations-for-what', 'P 2 h p w', 'P 3 w'],
  ['pacelc/four-quadrants', 'always-fresh', 'P 3 w r', 'w k 3 r'],
  ['base/acid-or-base', 'one-account-two-cards', 'k 1 h w b space', 'w space k 1 h b space'],
  ['base/conflict-resolution', 'two-changes', 'w b k 1 H 1 space', 'w b k 1 h space'],
  ['base/soft-state', 'a-list-of-free-taxis', 'K 3', 'p 3 K 3'],
])('the goal of %s %s is reached by %s, but not by %s', (lesson, page, ...ways) => {
  const reaches = keys => play(lesson, page, keys).events.some(({ kind }) => kind === 'goal-reached')
  expect(ways.map(reaches)).toEqual([true, false])
})
