import { describe, expect, it } from 'vitest'
import { isScreenPlaying } from '../../../src/tui/app/model.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

/** Only the last frame matters, so the ticks can be long. */
const playOut = trial => {
  for (let ticks = 0; ticks < 3000 && isScreenPlaying(trial.model); ticks++)
    trial.send({ type: 'tick', elapsedMs: 20_000 })
  return trial.play()
}

/** Each step is a key, or the start of a row in the open list. */
const play = (place, steps) => {
  const trial = playOut(new Trial(bundledCourse, { columns: 120, rows: 40 }).openPage(...place.split(' ')))
  for (const [, row, key] of steps.matchAll(/\[(.+?)\]|(\S+)/g)) {
    if (row) {
      const { offers, cursor } = trial.screen.state.list
      const index = offers.findIndex(offer => offer.row.startsWith(row))
      expect(index, `${row} in ${offers.map(offer => offer.row)}`).not.toBe(-1)
      for (let step = 0; step < Math.abs(index - cursor); step++) trial.press(index < cursor ? 'up' : 'down')
    }
    playOut(trial.press(key ?? 'enter'))
  }
  return trial
}

describe('an experiment', () => {
  it.each([
    ['start/why-distribute a-shop-on-television', 'm k [n1]', /dead .* gets ~38\/s/],
    ['start/why-distribute nobody-told-front', 'k [n2]', /dead .* dead .* gets ~8\/s/],
    ['fallacies/reliable one-click-three-machines', 'd w w k [orders]', /she has paid \$90/],
    ['fallacies/reliable charge-her-once', 'i p home [cut off the bank]', /She has not been charged/],
    ['fallacies/reliable 27-calls-27-charges', 'k [the bank]', /Charges so far: 27/],
    ['fallacies/administrator four-owners', 'w k [the bank] w', /buy ─+▶├─+ handshake ─+✗/, /─ OK|×2|◀/],
    ['fallacies/administrator four-owners', 'w k [the bank] w h w', /─ OK ─/, /handshake|×2/],
    ['fallacies/reliable a-queue-that-keeps-growing', 'p home right right [cut off the bank]', /4 OKs/, / 20 +█/],
    ['fallacies/latency an-old-price', 'r k [the CDN] v h', /no answer.*empty/],
    ['fallacies/bandwidth photos-do-not-shrink', 'r', /text: 52 kB/],
    ['fallacies/bandwidth photos-do-not-shrink', 'k [the shop] r', /the phone waits [ ·┃]+no answer/],
    ['fallacies/bandwidth two-in-the-morning', 'p [cut off the vault] n', /stalled/, /floods/],
    ['fallacies/secure you-need-not-read-it', 'a', /paid \$100/],
    ['fallacies/topology the-old-answer-lives-on', 'k home [DNS]', /stale.*expired.*Failed orders: 90/s],
    ['fallacies/administrator somebody-else-s-setting', 'e h w', /Alice has paid/],
    ['fallacies/homogeneous mend-the-black-hole', 'i k [the server]', /dead/, /data 1,460/],
    ['fallacies/backoff gone-in-a-second', 'k home [the API]', /32 gave up/, /deadline/],
    ['fallacies/backoff waves', 'p home [cut off the API]', /32 gave up.*deadline/s],
    ['scaling/caching delete-the-entry', "d [the database's OK]", /stale hit/],
    ['scaling/queues at-least-once', 'k left left left left left [worker 2] h [everything]', /2nd email/],
    ['scaling/sharding a-hot-shard', 'k [C] w', /k10031 → the range of C/],
    ['start/why-distribute your-turn', 't t t t k [n2]', /gets ~1\d\/s/, /gets 7\.5/],
    ['fallacies/reliable your-turn', 't t t t h w', /Clicks: 2\. Charges: 1\./, /paid after/],
    ['fallacies/bandwidth busy-but-no-queue', 'k home [the vault]', /gets no replies/, /floods/],
    ['fallacies/bandwidth your-turn', 't t t t p [cut off the shop]', /slowest call .*no answer/],
    ['fallacies/secure it-no-longer-fits', 'w', /altered 1/, /writes \$900/],
    ['fallacies/secure genuine-but-wrong', 'w', /2 × -\$400/],
    ['fallacies/secure stop-the-copies', 'k [the bank] w', /signs \$20/, /nonce 1|11:57/],
    ['fallacies/secure your-turn', "t t t t d [Alice's next payment] w", /keeps a try/],
    ['fallacies/secure your-turn', 't t t t k [the bank] w h', /paid \$40/, /refused: 0/],
    ['fallacies/topology the-registry-knows-the-past', 'k [n1]', /shop uses .*\[n3 /, /heartbeat.*◆.*◆/],
    ['fallacies/administrator money-comes-afterwards', 'k end [the CDN] h', /dead.*fixed/],
    ['fallacies/administrator money-comes-afterwards', 'k home [the CDN] h', /no record of the team's call/],
    ['fallacies/administrator the-next-outage', 'o b k [the team]', /certificates have expired/],
    ['fallacies/secure your-turn', 't t t t p [cut off the bank] w w', /refused: 1/, /nonces: 1, 2/],
    ['fallacies/transport-cost do-not-send-it-twice', 'k [the API]', /1st view .*no answer/],
    ['fallacies/homogeneous half-new-half-old', 'k [s2]', /† s2/],
    ['fallacies/behind-the-firewall for-whom', 'k home [login]', /Alice cannot log in/],
    ['fallacies/behind-the-firewall only-what-web-needs', 'k [web]', /Web is dead/],
    ['fallacies/behind-the-firewall without-the-firewall', 'k [orders] h s', /○ all three refuse/],
    ['scaling/caching a-cold-cache', 'v k [the database]', /Reads: \d+ served/, / 5 customers/],
    ['scaling/queues more-workers', 'k [the mail server]', /3 emails are sent for Bob/],
    ['scaling/sharding most-keys-move', 'k home [D]', /A move ends only when/],
  ])('on %s after %s shows %s', (place, steps, shown, ...hidden) => {
    const text = play(place, steps).rows.join('\n')
    expect(text).toContain('Your experiment')
    expect(text).toMatch(shown)
    for (const pattern of hidden) expect(text).not.toMatch(pattern)
  })

  it.each([
    ['start/one-click alice-pays', 'k [the bank] h d w', true],
    ['start/one-click alice-pays', "D [the shop's next request] w", false],
    ['fallacies/reliable one-click-three-machines', "D [the bank's next answer] w", true],
    ['fallacies/reliable one-click-three-machines', 'k [the bank] w h w', false],
    ['fallacies/latency an-old-price', 'r w k [the shop] v', true],
    ['fallacies/latency an-old-price', 'r k [the shop] v', false],
    ['fallacies/latency request-coalescing', 'k [the shop] h b e space', true],
    ['fallacies/secure somebody-else-s-wi-fi', 'k [the bank] x w h w', false],
    ['fallacies/administrator somebody-else-s-setting', 'k [the bank] e w', true],
    ['fallacies/administrator somebody-else-s-setting', 'k [the bank] w e', false],
    ['fallacies/homogeneous half-new-half-old', 'c k [the balancer] h w w', true],
    ['fallacies/homogeneous half-new-half-old', 'c k [the server] w w', false],
    ['fallacies/behind-the-firewall without-the-firewall', 'k [orders] h s', false],
    ['scaling/caching a-copy-of-the-price', 'r w k [the database] r', true],
    ['scaling/caching a-copy-of-the-price', 'r k [the database] w r', false],
    ['fallacies/secure somebody-else-s-wi-fi', 'k [the bank] w h x w', true],
    ['fallacies/secure somebody-else-s-wi-fi', "w d [the bank's next answer] x w", false],
    ['fallacies/behind-the-firewall without-the-firewall', 'k [web] h s', true],
  ])('on %s after %s reaches the goal: %s', (place, steps, isReached) => {
    expect(play(place, steps).events.some(({ kind }) => kind === 'goal-reached')).toBe(isReached)
  })
})
