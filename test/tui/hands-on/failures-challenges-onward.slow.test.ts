import { describe, expect, it } from 'vitest'
import { sectionsOf } from '../../../src/tui/hands-on/hands-on-words.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'
import { openForExperiment } from './open-pages.ts'

/** A script is a lesson, a page and keys. `/pattern` chooses the first row of the open list that matches. */
const play = script => {
  const [lesson, page, ...keys] = script.split(' ')
  const trial = new Trial(bundledCourse)
  const pageIndex = bundledCourse.lesson(lesson).pages.findIndex(({ id }) => id === page)
  expect(openForExperiment(trial, lesson, pageIndex)).toBe(true)
  for (const key of keys) {
    if (key.startsWith('/')) {
      const index = trial.screen.state.list.offers.findIndex(({ row }) => new RegExp(key.slice(1)).test(row))
      expect(index, key).not.toBe(-1)
      while (trial.screen.state.list.cursor !== index) trial.press('down')
    }
    trial.press(key.startsWith('/') ? 'enter' : key).play()
  }
  return trial
}

describe('experiments in the tracks on failures, challenges and what comes next', () => {
  it.each([
    ['failures/crash nuts w k r h r', /Restart n1.*Bob reads: nuts/],
    ['failures/crash the-disk-remembers k /n2 r', /Bob gives up/],
    ['failures/timing a-door-falls-asleep d /n1.s.write', /write to the database is sent again/],
    ['challenges/containing-failure a-bookshop k /reviews', /buyers give up/],
    ['challenges/containing-failure stop-asking d right right right right /call', /opens.*is lost.*breaker opens/],
    ['challenges/containing-failure a-spare-takes-over k /n1', /Alice gives up/],
    ['challenges/containing-failure the-failure-spreads h 1', /Repair reviews/],
    ['onward/raft consensus w k /n1 b', /n3 leads.*Bob gets an OK/],
    ['onward/raft written-in-pencil d /copy.to.n2 w', /With n3, a majority/],
    ['onward/transactions both-or-neither k home /hotel', /decides: abort/],
    ['onward/transactions one-step-at-a-time w d /cancel', /sent again.*has cancelled/],
    ['failures/symmetric-partition one-leader w k /n1', /order is confirmed.*n2 takes over$/],
    ['failures/timing your-turn B', /Bob lets somebody in at n2,n2 has the lease and reads 2/],
    ['failures/proof-of-work who-writes-the-next-block d /block', /Drop m2's block to m1/],
    ['challenges/physical-clocks the-price-of-doubt d /n1', /refuses: it does not know the time/],
    ['challenges/logical-clocks count-instead b k /Bob h b A', /Bob has forgotten.*tie at stamp 1. Bob wins/],
    ['challenges/logical-clocks count-instead c b A', /at stamp 5, and keeps sushi$/],
    ['challenges/containing-failure your-turn k /db space', /kiosks? gets? an error/],
    ['challenges/releasing-safely it-passed-every-test k /lb', /\d+ requests time out/],
  ])('tell what follows: %s', (script, story) => {
    const sections = sectionsOf(play(script).screen.state)
    expect(sections.flatMap(({ heading, lines }) => [heading, ...lines.map(({ text }) => text)]).join()).toMatch(story)
  })

  it.each([
    ['challenges/non-determinism two-coffees d /Alice.s.write a', /Alice writes +─+✗ lost +● 102/],
    ['challenges/non-determinism two-coffees d /Bob.s.read b', /Bob reads +✗ lost +● 101/],
    ['challenges/non-determinism two-coffees d /balance.to.Alice', /Alice writes +✗ answer lost/],
    ['challenges/non-determinism nothing-broke k left left enter h b', /Bob writes +─+✗ +● 101/],
    ['challenges/non-determinism who-goes-first d /Bob.s.write b', /Bob writes +✗ lost +● 102/],
    ['challenges/debugging one-ticket-too-many k /DB a h a', /OK ✓ +OK ✓/, /waits/],
    ['challenges/debugging one-ticket-too-many k /DB a', /waits +OK ✓/],
    ['failures/crash the-disk-remembers k /n2', /dead/, /in both/],
    ['failures/crash the-disk-remembers p /n2.*Bob r', /gave up/, /in both/],
    ['failures/symmetric-partition the-cable-is-repaired w', /(A B.*){5}/],
    ['failures/asymmetric-partition ask-first p /n1', /leader .*rivals/],
    ['failures/timing a-door-falls-asleep k left /n1', /count 1, after 2 writes/],
    ['failures/omission count-at-both-ends d /sale', /2 sales are missing/],
    ['failures/too-late which-platform k /server h w', /in time/],
    ['challenges/containing-failure a-bookshop k /shop', /buyers: \d+ served, \d+ failed/],
    ['challenges/physical-clocks asking-made-it-worse d /n1', /n1 has no answer/],
    ['challenges/physical-clocks the-price-of-doubt p /n1.*Alice a', /her wait.*no answer/],
    ['challenges/non-determinism one-wins-the-rest-retry k /n1', /compare-and-set.*\d+ waiting/],
    ['challenges/unreliable-network a-new-connection-forgets c', /queue A B C.*…/],
    ['onward/game-day plan-for-failure h w', /version 2/, /needs db2/],
    ['onward/game-day you-break-it-first w d /Ann.s.write', /for Ann/, /│ gave up/],
    ['onward/raft who-gets-a-vote k /n2', /won then/, /new leader/],
    ['challenges/physical-clocks open-then-shut k /n1', /clock unknown/, /n1 ─+ on time/],
    ['challenges/physical-clocks the-price-of-doubt d /n1', /her wait.*refused/],
    ['challenges/physical-clocks the-price-of-doubt p /n2 a', /her wait.*up to/],
    ['challenges/crashed-or-slow your-turn d /proxy', /proxy .*✗/],
    ['challenges/unreliable-network a-new-connection-forgets k /speaker a', /3 acked/, /reconnected/],
    ['challenges/debugging two-traces a', /✗ 3 sold, 8 left/],
    ['challenges/debugging your-turn k /DB', /under way/, /frozen/],
    ['challenges/logical-clocks dinner-for-three k /Alice', /down/, /before the story/],
    ['challenges/non-determinism most-of-them k /n1 h a', /3 coffees, but the card says 102/],
    ['challenges/releasing-safely your-turn k /n1', /gets \d\/s, max 3\/s/],
    ['failures/symmetric-partition one-leader p /n1 w', /Berlin/, /\w┃/],
    ['failures/asymmetric-partition give-up-when-nobody-answers h w', /Alice has a ticket/, /Bob asks.*✓/],
    ['failures/byzantine a-signature-stops-no-liar k /s3', /s1 lies/],
    ['onward/transactions both-or-neither k /airline r', /│ gave up/],
  ])('keep the picture true: %s', (script, shown, hidden = undefined) => {
    const screen = play(script).rows.join('\n')
    expect(screen).toMatch(shown)
    if (hidden) expect(screen).not.toMatch(hidden)
  })

  it.each([
    ['failures/crash who-is-dead P /n2 k', ['suspect']],
    ['failures/crash who-is-dead K /n3 k', []],
    ['failures/omission one-too-many w D /ack', ['twice']],
    ['challenges/unreliable-network three-songs w D /song.A D /ack', ['mess']],
    ['onward/game-day you-break-it-first w d /copy.to.db2 r', ['silent']],
    ['onward/raft written-in-pencil P /n1 w h', ['erased']],
    ['onward/raft written-in-pencil w k /n1 k /n1', []],
    ['onward/transactions kill-it-yourself w d /commit.*airline p left left /airline r', []],
    ['onward/transactions kill-it-yourself w K /agency r', ['blocked']],
    ['onward/transactions kill-it-yourself w K /agency p /airline.*Bob r', []],
    ['onward/transactions a-trip-that-never-was k /hotel w r h', ['seen']],
    ['onward/transactions a-trip-that-never-was k /hotel w r', []],
    ['challenges/debugging bring-it-back k /DB h b left left a', ['back']],
    ['challenges/debugging bring-it-back b k /DB h a', []],
    ['challenges/logical-clocks overrule-alice d /Alice.s.next A A B c C', ['overrule']],
    ['challenges/logical-clocks overrule-alice d /Alice.s.next A B c c c C', []],
    ['challenges/logical-clocks start-an-argument d /Alice.s.next a A b A B', ['conflict']],
    ['challenges/logical-clocks start-an-argument k /Bob h b A B', []],
    ['challenges/non-determinism without-a-network k /n1 h a z space b space b space o space', ['threads']],
    ['challenges/non-determinism without-a-network d /Alice.s.next a space a space', []],
    ['challenges/unreliable-network a-bug-report w D /song.A D /ack', ['report']],
    ['challenges/crashed-or-slow one-in-a-hundred-million n space D /next', ['fool']],
    ['challenges/crashed-or-slow one-in-a-hundred-million n p /f1', []],
    ['failures/symmetric-partition two-leaders P /n1.and.n2 w b', ['brain']],
    ['failures/proof-of-work two-shops-one-coin P /m1.and w b', ['two-goods']],
    ['failures/proof-of-work two-shops-one-coin k /m2 w h b', []],
  ])('credit a goal only where its reason holds: %s', (script, goals) => {
    expect(play(script).events.flatMap(({ kind, goal }) => (kind === 'goal-reached' ? goal : []))).toEqual(goals)
  })
})
