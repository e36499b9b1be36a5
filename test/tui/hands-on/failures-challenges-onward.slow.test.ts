import { describe, expect, it } from 'vitest'
import { sectionsOf } from '../../../src/tui/hands-on/hands-on-words.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { Trial } from '../app/trial.ts'

/** A script is a lesson, a page and keys. `/pattern` chooses the first row of the open list that matches. */
const play = script => {
  const [lesson, page, ...keys] = script.split(' ')
  const trial = new Trial(bundledCourse).openPage(lesson, page).play()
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
    ['failures/timing a-door-falls-asleep 1 d /n1.s.write', /write to the database is sent again/],
    ['challenges/containing-failure a-bookshop k /reviews', /buyers give up/],
    ['challenges/containing-failure stop-asking d right right right right /call', /opens.*is lost.*breaker opens/],
    ['challenges/containing-failure a-spare-takes-over k /n1', /Alice gives up/],
    ['challenges/containing-failure the-failure-spreads h 1', /Repair reviews/],
    ['onward/raft consensus w k /n1 b', /n3 leads.*Bob gets an OK/],
    ['onward/raft written-in-pencil d /copy.to.n2 w', /With n3, a majority/],
    ['onward/transactions both-or-neither k home /hotel', /decides: abort/],
    ['onward/transactions one-step-at-a-time w d /cancel', /sent again.*has cancelled/],
  ])('tell what follows: %s', (script, story) => {
    const sections = sectionsOf(play(script).screen.state)
    expect(sections.flatMap(({ heading, lines }) => [heading, ...lines.map(({ text }) => text)]).join()).toMatch(story)
  })

  it.each([
    ['failures/crash the-disk-remembers k /n2', /dead/, /in both/],
    ['failures/crash the-disk-remembers p /n2.*Bob r', /gave up/, /in both/],
    ['failures/symmetric-partition the-cable-is-repaired 1 w', /(A B.*){5}/],
    ['failures/asymmetric-partition ask-first p /n1', /leader .*rivals/],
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
  ])('credit a goal only where its reason holds: %s', (script, goals) => {
    expect(play(script).events.flatMap(({ kind, goal }) => (kind === 'goal-reached' ? goal : []))).toEqual(goals)
  })
})
