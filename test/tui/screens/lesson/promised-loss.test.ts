import { expect, it } from 'vitest'
import { bundledCourse } from '../../../support/bundled-course.ts'
import { Trial } from '../../app/trial.ts'
import { openToy, TOY_LAB } from './toy-lesson.ts'

const storyOf = trial => trial.lesson.run.session.story.map(({ text }) => text)

const PAGE = '## Play\nkeys: w d\nshow: story\nstop: sent reply from n1 => It is on its way.\n\nPress **w**.'

const storyAfterLateDrop = when => {
  const lab = TOY_LAB.replace('when(sent ', `when(${when} `).replace(
    'label: lose the next answer',
    '$&, tells: The next answer will be lost',
  )
  return storyOf(openToy(PAGE, undefined, lab).press('w space').play().press('d space').play())
}

it('a key that waits for a message to be sent says that it spares the one in flight', () => {
  const story = storyAfterLateDrop('sent')
  expect(story).toContain('The next answer will be lost, but not the one on its way')
  expect(story).not.toContain("n1's answer is lost")
})

it('a key that drops the message in flight promises no further loss', () => {
  const story = storyAfterLateDrop('in-flight')
  expect(story).toContain("n1's answer is lost")
  expect(story.join()).not.toContain('will be lost')
})

it.each(['w', 'w w', 'w w w'])("the first lesson loses one of the shop's requests after %s", clicks => {
  const trial = new Trial(bundledCourse).openLesson('start/one-click')
  for (const click of clicks.split(' '))
    trial.press(click).play(() => trial.lesson.run.session.messagesInFlight.length > 1)
  trial.press('d 1').play()
  expect(storyOf(trial).filter(text => text.includes('lost'))).toEqual(["The shop's request is lost"])
})
