import type { Lesson } from '../../../course/lesson/lesson.ts'
import type { Page } from '../../../course/lesson/page.ts'
import { type Block, textsOf } from '../../../course/lesson/prose.ts'
import { labOf } from '../../../course/loading/laboratory.ts'
import { grade } from '../../../course/quiz/grade.ts'
import type { Misconceptions } from '../../../course/quiz/misconceptions.ts'
import { shuffledOrder } from '../../../course/quiz/shuffle.ts'
import type { Goal, Lab, LabRun, Prediction } from '../../../lab/definition/lab.ts'
import { completeSettings } from '../../../lab/definition/lab-spec.ts'
import { predictionTruth } from '../../../lab/tasks/prediction.ts'
import { labKeys } from '../../../tui/lesson/lesson-screen.tsx'
import { type FiledItem, filedItems } from '../../../tui/quiz/filed-items.ts'
import { orderOf } from '../../../tui/quiz/quiz-state.ts'
import { wayToGoal } from './way-to-goal.ts'

/** A line of the leader's notes, with a word in the margin. */
type Note = readonly [label: string, text: string]

const labelled = (label: string, texts: readonly string[]): readonly Note[] =>
  texts.map((text, at) => [at === 0 ? label : '', text])

const stopped = (text: string): string => (/[.!?]"?$/.test(text) ? text : `${text}.`)

const proseOf = (blocks: readonly Block[]): readonly string[] =>
  blocks.flatMap(block =>
    block.kind === 'code' ? block.lines : textsOf(block).map(spans => spans.map(({ text }) => text).join('')),
  )

/** Which of a page's switches and keys a run uses. */
const stepsOf = (lab: Lab, page: Page, { settings, commands }: LabRun): string => {
  const hints = labKeys(lab, page.keys, completeSettings(lab, settings))
  const switches = hints.flatMap(({ key, label, is }) => (is === undefined ? [] : `${key} set to "${label}: ${is}"`))
  const keys = commands.flatMap(({ do: command }) => {
    const hint = hints.find(({ key }) => command.verb === 'key' && key === command.key)
    return hint === undefined ? [] : `${hint.key} (${hint.label})`
  })
  return [...switches, ...keys].join(', then ') || 'Just letting it run'
}

/** Leaves out the wrong attempts that need a switch which the page does not offer. */
const mistakesOn = (lab: Lab, page: Page, { wrong, solution }: Goal): Goal['wrong'] =>
  wrong.filter(({ settings }) =>
    lab.knobs.every(
      ({ key, name, initial }) =>
        page.keys.includes(key ?? '') || (settings[name] ?? initial) === (solution.settings[name] ?? initial),
    ),
  )

const goalNotes = (lab: Lab, page: Page, goal: Goal, way: string | null): readonly Note[] => [
  ['Goal', goal.say],
  ...labelled(
    '',
    goal.steps.map(({ say }) => `- ${say}`),
  ),
  ...labelled(
    'Tips',
    goal.tips.map((tip, at) => `${at + 1}. ${tip}`),
  ),
  ...mistakesOn(lab, page, goal).map(
    (attempt): Note => ['Mistake', `${stepsOf(lab, page, attempt)}. ${attempt.because}`],
  ),
  [
    'Show',
    `${way ?? 'Follow the last tip.'} Or press t ${goal.tips.length + 1} times, and the solution plays by itself.`,
  ],
]

const puzzleNotes = ({ puzzle }: Lesson, page: Page): readonly Note[] => {
  const lab = puzzle && labOf(puzzle)
  return lab?.puzzle ? goalNotes(lab, page, lab.puzzle, null) : []
}

const beliefNotes = (names: readonly string[], known: Misconceptions): readonly Note[] =>
  [...new Set(names)]
    .flatMap(name => known[name] ?? [])
    .map(({ belief, fact }) => ['Belief', `"${belief}" In fact: ${fact}`])

/** The answers have the numbers that they have on every screen. */
const voteNotes = (lab: Lab, prediction: Prediction, known: Misconceptions): readonly Note[] => {
  const { id, options } = prediction
  const truth = options[predictionTruth(lab, prediction)]
  const shown = shuffledOrder(options.length, id).flatMap(index => options[index] ?? [])
  return [
    ...shown.map((option, at) => optionNote(option, at, option === truth)),
    ...beliefNotes(
      options.flatMap(option => (option === truth ? [] : option.misconceptions)),
      known,
    ),
    ['Do', 'Vote, V, talk, vote again, V. Ask who changed their vote, and why. Only then does everybody press space.'],
  ]
}

const optionNote = ({ say, why }: { say: string; why: string }, at: number, isRight: boolean): Note => [
  `${at + 1} ${isRight ? 'RIGHT' : 'wrong'}`,
  `${stopped(say)} Why: ${why}`,
]

const answerTo = (item: FiledItem): readonly Note[] => {
  if (item.kind === 'estimate') return [['Answer', `${`${item.answer} ${item.unit}`.trim()}. Why: ${item.why}`]]
  const order = orderOf(item)
  if (item.kind === 'order')
    return labelled(
      'Answer',
      item.steps.map(({ say }, index) => `(${order.indexOf(index) + 1}) ${say}`),
    )
  const { options } = grade(item, { kind: 'choices', choices: [] })
  return order.flatMap(index => options[index] ?? []).map((option, at) => optionNote(option, at, option.right))
}

/** What to say, ask and show on a page, and what people get wrong there. All of it comes from the lesson's own files. */
export const pageNotes = (lesson: Lesson, lab: Lab, page: Page, known: Misconceptions): readonly Note[] => {
  const { task } = page
  const say = labelled('Say', proseOf(page.blocks))
  const more = labelled('More', proseOf(page.more))
  const show: Note = ['Show', 'Press tab for the picture. The arrow keys step through the run.']
  switch (task.kind) {
    case 'read':
      return [...say, ...(page.start !== null || page.keys.length > 0 ? [show] : []), ...more]
    case 'goal':
      return [
        ...say,
        ...lab.goals.flatMap(goal =>
          task.goals.includes(goal.id) ? goalNotes(lab, page, goal, wayToGoal(lesson, lab, page, goal)) : [],
        ),
        ...more,
      ]
    case 'puzzle':
      return [...say, ...puzzleNotes(lesson, page), ...more]
    case 'predict':
      return [
        ...labelled('Ask', proseOf(page.blocks)),
        ...lab.predictions.flatMap(one => (one.id === task.prediction ? voteNotes(lab, one, known) : [])),
        ...more,
      ]
    case 'answer':
      return [['Ask', 'Which step of the run decided it? Tell me when to stop.'], show, ...say, ...more]
    case 'incidents':
      return [
        ...say,
        [
          'Do',
          `Let pairs take the incidents ${task.incidents.join(', ')}. t gives tips, and the third is the answer. Then ask which clue gave the cause away.`,
        ],
        ...more,
      ]
    case 'questions':
      return filedItems(lesson, lab)
        .flatMap((item, at): readonly Note[] => [[`No. ${at + 1}`, item.stem], ...answerTo(item)])
        .concat(more)
  }
}
