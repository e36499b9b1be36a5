import type { WorkshopRole } from './workshop-state.ts'

/** Keys outside the keymap, such as digits and the letters of a lab, have only a `PressedKey.id`. */
export type KeyAction =
  | 'help'
  | 'leave'
  | 'quit'
  | 'up'
  | 'down'
  | 'left'
  | 'right'
  | 'next'
  | 'previous'
  | 'next-mode'
  | 'search'
  | 'read-more'
  | 'toggle-playback'
  | 'faster'
  | 'slower'
  | 'undo'
  | 'redo'
  | 'tip'
  | 'restart'
  | 'share'
  | 'what-if'
  | 'begin-change'
  // Shows or hides detail: a lab's background traffic, such as heartbeats, or the minor steps of an exercise's run.
  | 'toggle-verbose'
  // In a workshop, fills the screen with the answer that the learner voted for.
  | 'vote-banner'
  // In a workshop, signals "done" or "help" to the instructor.
  | 'status-banner'
  | 'toggle-causes'
  | 'select-by-letter'
  | 'sweep'
  | 'next-task'
  | 'previous-task'
  | 'next-round'
  | 'previous-round'
  | 'next-day'
  | 'previous-day'
  | 'next-cause'
  | 'open-lesson'
  | 'filter'
  | 'prevent'
  | 'list-incidents'
  | 'edit'
  | 'show-task'
  | 'switch-language'
  | 'next-failing-run'
  | 'inspect-step'
  | 'next-exercise-or-activity'
  | 'show-solution'
  | 'toggle-search'
  | 'search-for-finding'
  | 'mark-sure'
  | 'mark-guess'

export interface PressedKey {
  /** The key's name, such as `p`, `enter` or `ctrl+c`. */
  readonly id: string
  readonly action: KeyAction | undefined
}

export const isDigitKey = (id: string): boolean => /^\d$/.test(id)

/** The number of the option that a key chooses, from 1 to 9. */
export const optionNumberOf = (id: string): number | null => (/^[1-9]$/.test(id) ? Number(id) : null)

export type KeyScope =
  | 'everywhere'
  | 'lab'
  | 'lesson'
  | 'sandbox'
  | 'incident'
  | 'design'
  | 'own-design'
  | 'exercise'
  | 'question'
  | 'quiz'
  | 'experiment'
  | 'free-experiment'
  | 'attack'
  | 'what-if'
  | 'list'
  | 'text'
  | 'more'
  | 'route-list'
  | 'progress'
  | 'track-recap'
  | 'atlas-system'
  | 'comparison'

export interface KeyBinding {
  readonly keys: readonly string[]
  /** Undefined for keys that their screen tells apart by `PressedKey.id`. */
  readonly action: KeyAction | undefined
  readonly scope: KeyScope
  /** Keys with the same description share a row of the help. */
  readonly description: string
}

const bind = (scope: KeyScope, keys: string, action: KeyAction, description: string): KeyBinding => ({
  scope,
  keys: keys.split(' '),
  action,
  description,
})

const list = (scope: KeyScope, keys: string, description: string): readonly KeyBinding[] =>
  keys.split(' ').map(key => ({ scope, keys: [key], action: undefined, description }))

/** The keys' actions, the help and the search results for keys all come from this table. */
export const keymap: readonly KeyBinding[] = [
  bind('lab', 'up', 'up', 'choose a row or a sentence'),
  bind('lab', 'down', 'down', 'choose a row or a sentence'),
  bind('everywhere', 'enter', 'next', 'go on'),
  bind('everywhere', 'backspace', 'previous', 'the previous page'),
  bind('everywhere', 'tab', 'next-mode', 'the next view'),
  bind('everywhere', '/', 'search', 'search lessons and terms'),
  bind('everywhere', 'escape', 'leave', 'go back; it never quits'),
  bind('everywhere', 'q ctrl+c', 'quit', 'quit'),
  bind('everywhere', '?', 'help', 'the keys of a screen'),
  bind('lab', 'space', 'toggle-playback', 'play to the next stop'),
  bind('lab', 'left', 'left', 'change the row, or step'),
  bind('lab', 'right', 'right', 'change the row, or step'),
  bind('lab', '+ =', 'faster', 'faster or slower'),
  bind('lab', '-', 'slower', 'faster or slower'),
  bind('lab', 'u', 'undo', 'undo or redo'),
  bind('lab', 'U', 'redo', 'undo or redo'),
  bind('lab', 't', 'tip', 'a tip for the goal'),
  bind('lab', '&', 'what-if', 'what if? Change one thing'),
  bind('lab', '!', 'restart', 'start this run again'),
  bind('lab', 'y', 'share', 'share this run'),
  bind('lab', '.', 'toggle-verbose', 'background messages on/off'),
  bind('experiment', 'space', 'toggle-playback', 'play, pause, or let time pass'),
  bind('experiment', 'up', 'up', 'choose a row'),
  bind('experiment', 'down', 'down', 'choose a row'),
  bind('experiment', 'left', 'left', 'earlier or later, or a switch'),
  bind('experiment', 'right', 'right', 'earlier or later, or a switch'),
  ...list('experiment', 'home end', "the story's start or end"),
  bind('experiment', 'u', 'undo', 'undo or redo'),
  bind('experiment', 'U', 'redo', 'undo or redo'),
  bind('free-experiment', '!', 'restart', 'replay with your faults in place'),
  bind('attack', '!', 'restart', 'start this run again'),
  bind('attack', 't', 'tip', 'a tip for the goal'),
  bind('experiment', '&', 'what-if', 'what if? Change one thing'),
  bind('experiment', 'y', 'share', 'share this run'),
  bind('experiment', '+ =', 'faster', 'faster or slower'),
  bind('experiment', '-', 'slower', 'faster or slower'),
  bind('what-if', 'up', 'up', 'choose'),
  bind('what-if', 'down', 'down', 'choose'),
  bind('what-if', 'left', 'left', 'change the row, or step'),
  bind('what-if', 'right', 'right', 'change the row, or step'),
  bind('what-if', 'k', 'begin-change', 'kill or freeze a machine'),
  bind('what-if', 'p', 'begin-change', 'partition the network'),
  bind('what-if', 'd', 'begin-change', 'drop or delay a message'),
  bind('what-if', 'h', 'begin-change', 'heal or move the fault'),
  bind('what-if', 'n', 'begin-change', 'change a number'),
  bind('what-if', 'a', 'begin-change', 'have somebody act'),
  bind('what-if', '&', 'what-if', 'back to the questions'),
  bind('what-if', 'space', 'toggle-playback', 'play the changed story'),
  bind('what-if', 'u', 'undo', 'take the latest change back'),
  bind('what-if', 'y', 'share', 'share this what-if as a code'),
  bind('question', 's', 'mark-sure', 'mark an answer as sure, or a guess'),
  bind('question', 'g', 'mark-guess', 'mark an answer as sure, or a guess'),
  bind('quiz', 'space', 'toggle-playback', 'play the run after an answer'),
  bind('quiz', 'left', 'left', 'watch the other choices of a repair'),
  bind('quiz', 'right', 'right', 'watch the other choices of a repair'),
  bind('incident', 'left', 'left', 'another page of the evidence'),
  bind('incident', 'right', 'right', 'another page of the evidence'),
  bind('incident', 'space', 'toggle-playback', 'skip to the end of an action'),
  bind('incident', 'f', 'filter', 'filter the logs of a hard incident'),
  bind('incident', 'd', 'prevent', 'prevent a hard one in a design'),
  bind('incident', 'i', 'list-incidents', 'the list of incidents'),
  bind('incident', 't', 'tip', 'a tip; the third gives the answer'),
  bind('incident', 'y', 'share', 'copy your result, once it is solved'),
  bind('design', 'up', 'up', 'choose a decision, or scroll'),
  bind('design', 'down', 'down', 'choose a decision, or scroll'),
  bind('design', 'left', 'left', 'change it, or step through a day'),
  bind('design', 'right', 'right', 'change it, or step through a day'),
  bind('design', 'space', 'toggle-playback', 'run the week, or play a day'),
  bind('design', 'd', 'next-day', 'the next or the previous day'),
  bind('design', 'D', 'previous-day', 'the next or the previous day'),
  bind('design', 'n', 'next-cause', "another cause of a day's failure"),
  bind('design', 't', 'tip', 'a tip; the third says what to set'),
  bind('design', '!', 'restart', 'start this round or brief again'),
  bind('design', 'l', 'open-lesson', "the lesson on a day's failure"),
  bind('design', '>', 'next-round', 'another round'),
  bind('design', '<', 'previous-round', 'another round'),
  bind('design', '+ =', 'faster', 'faster or slower'),
  bind('design', '-', 'slower', 'faster or slower'),
  bind('own-design', 'up', 'up', 'choose a finding or a day, or scroll'),
  bind('own-design', 'down', 'down', 'choose a finding or a day, or scroll'),
  bind('own-design', 'left', 'left', 'step through a day'),
  bind('own-design', 'right', 'right', 'step through a day'),
  bind('own-design', 'space', 'toggle-playback', 'play or pause a day'),
  bind('own-design', 'd', 'next-day', 'the next or the previous day'),
  bind('own-design', 'D', 'previous-day', 'the next or the previous day'),
  bind('own-design', 'n', 'next-cause', "another cause of a day's failure"),
  bind('own-design', 'l', 'open-lesson', "the lesson on a day's failure"),
  bind('own-design', '+ =', 'faster', 'faster or slower'),
  bind('own-design', '-', 'slower', 'faster or slower'),
  bind('exercise', 'e', 'edit', 'open your file in $EDITOR'),
  bind('exercise', 'r', 'show-task', 'read the task, or our solution'),
  bind('exercise', 's', 'show-solution', 'read the task, or our solution'),
  bind('exercise', 'y', 'switch-language', 'Python or TypeScript'),
  bind('exercise', 't', 'tip', 'the next tip'),
  bind('exercise', 'n', 'next-failing-run', 'another failing run'),
  bind('exercise', '*', 'toggle-search', 'after a pass: search on, or stop'),
  bind('exercise', 'space', 'toggle-playback', 'play or pause'),
  bind('exercise', 'left', 'left', 'step or scroll'),
  bind('exercise', 'right', 'right', 'step or scroll'),
  bind('exercise', 'up', 'up', 'step or scroll'),
  bind('exercise', 'down', 'down', 'step or scroll'),
  bind('exercise', '+ =', 'faster', 'faster or slower'),
  bind('exercise', '-', 'slower', 'faster or slower'),
  bind('exercise', 'u', 'undo', 'take back your last fault'),
  bind('exercise', '!', 'restart', 'back to the starter; keeps a copy'),
  bind('exercise', '.', 'toggle-verbose', 'unfold or fold the story'),
  bind('exercise', 'o', 'inspect-step', 'the whole message and variables'),
  bind('exercise', '>', 'next-exercise-or-activity', 'the next stage or workshop step'),
  bind('lesson', '>', 'read-more', 'More, with the sources'),
  bind('attack', '>', 'read-more', 'More, with the sources'),
  bind('attack', '#', 'status-banner', 'a big sign, in a workshop'),
  bind('lesson', 'V', 'vote-banner', 'a big sign, in a workshop'),
  bind('lesson', '#', 'status-banner', 'a big sign, in a workshop'),
  bind('quiz', '#', 'status-banner', 'a big sign, in a workshop'),
  bind('sandbox', '>', 'next-task', 'another task'),
  bind('sandbox', '<', 'previous-task', 'another task'),
  bind('sandbox', 'l', 'toggle-causes', 'causes and effects of this moment'),
  bind('sandbox', 'f', 'select-by-letter', 'pick anything by its letter'),
  bind('sandbox', '%', 'sweep', 'a thousand runs like this one'),
  bind('sandbox', '*', 'search-for-finding', 'the nearest run with a finding'),
  ...list('quiz', 'r', 'a short round, or more questions'),
  ...list('question', '!', 'at the end: try the mistakes again'),
  ...list('design', '1-9', "a day's report"),
  ...list('list', 'up down', 'choose'),
  ...list('list', 'home end', 'the first or the last'),
  ...list('text', 'up down', 'scroll'),
  ...list('more', 's', "sources, and real tools' settings"),
  ...list('route-list', 's', 'skip this practice'),
  ...list('progress', 'left right', 'another idea or mistake'),
  ...list('progress', 'n', 'do what is next'),
  ...list('progress', 't', 'a question on this idea'),
  ...list('progress', 'r', 'try your mistakes again'),
  ...list('progress', '1-3', 'under tab: a thing to do next'),
  ...list('track-recap', 'left right', 'your other surprises'),
  ...list('atlas-system', 'left right', 'another page'),
  ...list('atlas-system', '1-9', 'choose a setting'),
  ...list('atlas-system', 'space', 'run it in the sandbox'),
  ...list('atlas-system', 'k p d h', 'break it in the sandbox'),
  ...list('atlas-system', 'c', 'compare with another system'),
  ...list('atlas-system', 's', 'sources'),
  ...list('comparison', '1 2', 'the next setting on the left or right'),
  ...list('comparison', 'up down', 'another moment'),
]

/** The keys that the help and the search name. Somebody who studies alone sees none of a workshop's. */
export const shownKeymapFor = (role: WorkshopRole): readonly KeyBinding[] =>
  keymap.filter(({ action }) => role !== 'alone' || (action !== 'vote-banner' && action !== 'status-banner'))

/** If several bindings match, the first in `keymap` wins. */
export const keyActionOf = (key: string, scopes: readonly KeyScope[]): KeyAction | undefined =>
  keymap.find(binding => scopes.includes(binding.scope) && binding.keys.includes(key))?.action

export const keysThatLabsCannotBind: readonly string[] = keymap
  .filter(({ scope }) => scope === 'everywhere' || scope === 'lab')
  .flatMap(({ keys }) => keys)

const KEY_LABELS: { readonly [key: string]: string } = {
  escape: 'esc',
  up: '↑',
  down: '↓',
  left: '←',
  right: '→',
}

export const formatKeyboardKey = (key: string): string => KEY_LABELS[key] ?? key

export const describeIdleKey = ({ id }: PressedKey, wayOn = 'Press ? for the keys.'): string =>
  `"${formatKeyboardKey(id)}" does nothing here. ${wayOn}`
