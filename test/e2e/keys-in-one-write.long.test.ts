import { expect, it } from 'vitest'
import { bundledCourse } from '../support/bundled-course.ts'
import { Trial } from '../tui/app/trial.ts'
import { launch } from './tutor.ts'

const BYTES = {
  up: '\x1b[A',
  down: '\x1b[B',
  right: '\x1b[C',
  end: '\x1b[F',
  enter: '\r',
  escape: '\x1b',
  space: ' ',
  backspace: '\x7f',
}

const LESSON = 'cap/consistency'
const PAGES = bundledCourse.lesson(LESSON).pages
const QUESTIONS_PAGE = 1 + PAGES.findIndex(({ task }) => task.kind === 'questions')
const search = words => `/ ${[...words].join(' ')} enter`
const textOf = rows =>
  rows
    .map(row => row.trimEnd())
    .join('\n')
    .trimEnd()

// `Trial` finishes each key before it takes the next, so its screen is the one that the terminal has to reach.
it.each([
  ['home', 'escape down down down'],
  ['an entry of home', 'escape down down down down enter'],
  ['a menu that was just opened', 'escape down down enter down down up enter down'],
  ['a menu after a jump', 'escape end up k up'],
  ['a menu after esc', 'escape down enter escape enter escape j down'],
  ['the search', '/ q u o r u m down down'],
  ['the pages of a lesson', 'enter enter enter enter backspace backspace ?'],
  ['the atlas', `${search('etcd')} right c down down`],
  ['the glossary', `${search('glossary')} down down down`],
  ['the progress', `${search('progress')} down down`],
  ['the sandbox', `${search('sandbox')} down enter f b down down`],
  ['an incident', `${search('incidents')} down enter 3 enter down down`],
  ['a design', `${search('design')} enter enter down right`],
  ['a what-if', 'w space & k down'],
  ['answers that have to be saved', '1 enter 2', QUESTIONS_PAGE],
])('keys in one write do what they do one by one: %s', async (_, keys, page = 1) => {
  const trial = new Trial(bundledCourse)
  trial.model = { ...trial.model, nowMs: Date.now() }
  const expected = textOf(trial.openLesson(LESSON, page).press(keys).play().rows)
  const terminal = launch({ args: ['learn', LESSON, '--page', PAGES[page - 1].id] })
  await terminal.runUntil('? keys')
  terminal.send(
    keys
      .split(' ')
      .map(id => BYTES[id] ?? id)
      .join(''),
  )
  const screen = () => terminal.screen().split('\n')
  await terminal.runUntil(() => textOf(screen()) === expected).finally(() => expect(textOf(screen())).toBe(expected))
})
