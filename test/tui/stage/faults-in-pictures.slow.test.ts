import { describe, expect, it } from 'vitest'
import { lessonsAndChapters } from '#/course/content/catalogue/course.ts'
import { logEntryOf } from '#/engine/experiment/plan.ts'
import { hasFailed } from '#/engine/kernel/operation.ts'
import { canShowFaults } from '#/tui/stage/drawn-faults.ts'
import { bundledCourse } from '../../support/bundled-course.ts'
import { sampled } from '../../support/course-sample.ts'
import { sample } from '../../support/sample.ts'
import { Trial } from '../app/trial.ts'
import { pagesByPicture, showListOf, storyToStrike } from './struck-pictures.ts'

// The pictures are drawn in ASCII and without colour. A wall is a column of # or a row of =, a cut link has an X or
// arrows that end in an x, and so does a lost message. Where the story is the picture, a line of it is the mark.
const SIGNS = {
  kill: /dead|down|gone|not running/,
  cut: /\b[Cc]ut\b|X|[-|x+] ?# ?[-|+x]|={20}|partition|^[ |:]*x[ |:x]*$|x--|--x/m,
  drop: /lost|[Dd]rop|x {0,3}\||\| +x |[-+] x {2}|^[ |]*x[ |x]*$/m,
}
/** What the last line says does not count as a mark. */
const NOTE = /x (Dead|Gone|Cut|Cut off|Was [a-z ]+|Dropped|Failed|No answer): .*/g
const SIGN_OF_FAILURE = /\bx\b|xx|no answer|no OK|g[ai]ves? up|fail|timed? ?out|refused|error|rejected/i

const pictureOf = ({ rows, timeRow }) => rows.slice(0, timeRow < 0 ? undefined : timeRow).join('\n')

/** A sign counts if it stands in a row that the undisturbed picture does not have. */
const newRowsOf = (struck, undisturbed) =>
  pictureOf(struck)
    .replace(NOTE, '')
    .split('\n')
    .filter(row => !undisturbed.rows.includes(row))
    .join('\n')

/** The story may make the same fault by itself a little later, and then both runs end alike. */
const endsAlike = (a, b) =>
  a.nodes.every(
    from => a.status(from) === b.status(from) && a.nodes.every(to => a.isCut(from, to) === b.isCut(from, to)),
  )

const losesToo = ({ outlook }, [from, to]) =>
  outlook.traffic.flights.some(one => one.loss && one.from === from && one.to === to)

const problemsOf = (kind, { link }, struck, { opening, undisturbed, justAfter }) => {
  const { atRest, plan, timeRow } = struck
  if (logEntryOf(plan.acts.at(-1), atRest)?.state !== 'done') return []
  const wasServed = ({ id }) => undisturbed.atRest.operation(id)?.outcome === 'ok'
  const suffers = op =>
    hasFailed(op) && wasServed(op) && atRest.history.findLast(one => one.client === op.client) === op
  const isLikeStory = kind === 'drop' ? losesToo(undisturbed, link) : endsAlike(atRest, undisturbed.atRest)
  const marks = isLikeStory ? pictureOf(struck).replace(NOTE, '') : newRowsOf(struck, undisturbed)
  const isSign = rows => SIGNS[kind].test(rows)
  return [
    !isSign(marks) && !isSign(newRowsOf(...justAfter(struck))) && 'leaves no mark',
    atRest.history.some(suffers) && !SIGN_OF_FAILURE.test(pictureOf(struck)) && 'does not show who was not served',
    timeRow !== opening.timeRow && `moves the controls from row ${opening.timeRow} to ${timeRow}`,
  ].filter(Boolean)
}

describe('every fault that is offered leaves a mark in the picture itself, which stays in place', () => {
  it.each(sampled.labs(lessonsAndChapters(bundledCourse.index)).map(({ id }) => id))('%s', id => {
    const problems = [...pagesByPicture(id)].flatMap(page => {
      const story = storyToStrike(page)
      const where = `${id}#${page.lesson.pages[page.page].id}`
      return Object.entries(story.offers).flatMap(([kind, offers]) =>
        sample(offers, 1, where).flatMap(offer => {
          const struck = story.strike(offer)
          return problemsOf(kind, offer, struck, story).map(
            problem => `${where}: "${offer.act.label}" ${problem}\n${pictureOf(struck)}`,
          )
        }),
      )
    })
    expect(problems.join('\n\n')).toBe('')
  })
})

const struckPicture = (lesson, pageId, kind, label) => {
  const story = storyToStrike(new Trial(bundledCourse).openPage(lesson, pageId).play().lesson)
  return pictureOf(story.strike(story.offers[kind].find(({ act }) => act.label === label)))
}

it('a timeline marks a cut and a lost copy in the row of their machine, and names them on its axis', () => {
  const page = ['base/eventual-consistency', 'the-concert-moves']
  expect(struckPicture(...page, 'cut', 'cut off Tokyo')).toMatch(/^Tokyo .*\n +x cut off.*X Tokyo cut off =/ms)
  expect(struckPicture(...page, 'drop', "drop Berlin's copy to London")).toMatch(/^London .*\n +x lost.*x copy lost/ms)
})

describe('after a key and the first entry of its list, a timeline', () => {
  const screenAfter = (lesson, pageId, keys, columns) => {
    const trial = new Trial(bundledCourse, { columns, rows: 30 }).openPage(lesson, pageId).play()
    for (const key of keys.split(' ')) trial.press(key).play()
    return trial.rows.join('\n')
  }
  const BANDWIDTH = ['fallacies/bandwidth', 'small-messages-wait-too']

  describe.each([80, 100])('in %i columns', columns => {
    it('draws a second leader beside one that is cut off', () => {
      expect(screenAfter(...BANDWIDTH, 'p enter', columns)).toMatch(/leader +.West.*South.*West too/)
    })

    it('keeps a bar that the kill ends as soon as it has begun', () => {
      expect(screenAfter(...BANDWIDTH, 'k enter', columns)).toMatch(/leader +.West.*South.*West/)
    })

    it('explains the heartbeats that arrive after a cut', () => {
      expect(screenAfter(...BANDWIDTH, 'p enter', columns)).toMatch(/South hears .*✗.*● sent before the cut/)
    })

    it('draws the retry after a drop', () => {
      expect(screenAfter(...BANDWIDTH, 'd enter', columns)).toMatch(/backup .*under way +retry ◆/)
    })

    it('gives the length of a span that is still open as "so far"', () => {
      expect(screenAfter('base/eventual-consistency', 'sync-by-sync', 'p enter', columns)).toMatch(
        /lag .*1\.5 ms so far/,
      )
    })

    it("tells the learner's kill apart from the story's crash", () => {
      expect(screenAfter('base/soft-state', 'a-tunnel', 'k enter', columns)).toMatch(
        /taxi 1 \[.*\n.*● ✗ gone.*\n.*taxi 3 \[.*\n.*◆ goes home/,
      )
    })
  })
})

it('the last line names who was not served, and no fault that the picture marks', () => {
  const page = ['onward/raft', 'consensus']
  expect(struckPicture(...page, 'kill', 'kill Paris')).toMatch(/^Paris down.*^x No answer: Alice/ms)
  expect(struckPicture(...page, 'kill', 'kill Paris')).not.toContain('Dead:')
  expect(struckPicture(...page, 'drop', "drop Paris' copy to Rome")).toMatch(/^Rome .*\nx copy dropped/m)
  expect(struckPicture(...page, 'drop', "drop Paris' copy to Rome")).not.toContain('Dropped:')
})

it('a lost heartbeat is marked on the bar of its sender alone', () => {
  const label = "drop taxi 2's next heartbeat to the office"
  const picture = struckPicture('base/soft-state', 'heartbeats-and-ttls', 'drop', label)
  expect(picture.match(/^taxi \d(?=.*lost)/gm)).toEqual(['taxi 2'])
})

it('a table marks a lost request only in the row of the person who sent it', () => {
  const picture = struckPicture('base/basically-available', 'a-page-of-two-parts', 'drop', "drop Jo's read to the shop")
  expect(picture.match(/^\w+(?= .*\n.*x dropped)/gm)).toEqual(['Jo'])
})

it('a machine that the picture does not draw is in no list', () => {
  const trial = new Trial(bundledCourse).openPage('failures/omission', 'a-till-and-an-office').play()
  const rows = trial.press('k').rows.join('\n')
  expect(rows).toMatch(/\d the office/)
  expect(rows).not.toMatch(/\d the monitor|More/)
})

it('a listing beside the story shows no fault, so its page refuses the keys and has no hint', () => {
  const trial = new Trial(bundledCourse).openPage('checkout/ten-lines', 'it-works-on-your-laptop').play()
  expect(trial.rows.join('\n')).not.toContain('k kill')
  expect(trial.press('k').words).toContain('cannot show a fault')
})

it('a path that has too few rows for all its messages keeps the lost one', () => {
  const label = "drop the CDN's next handshake to the shop"
  expect(struckPicture('fallacies/administrator', 'you-change-alone', 'drop', label)).toMatch(/handshake x\|/)
})

it('a page whose tree fits one story keeps it, and takes no faults', () => {
  const trial = new Trial(bundledCourse).openPage('base/conflict-resolution', 'what-a-crdt-stores').play()
  expect(canShowFaults(showListOf(trial.lesson), trial.lesson.lab)).toBe(false)
  expect(trial.press('k').screen.kind).toBe('lesson')
  expect(trial.rows.join('\n')).toContain('the changes that each replica stores')
})
