import { labOf } from '../../../course/loading/laboratory.ts'
import type { Misconceptions } from '../../../course/quiz/misconceptions.ts'
import { MINUTES, type Plan, type PlannedLesson } from '../../../course/workshop/plan.ts'
import { sum } from '../../../course/workshop/times.ts'
import { count, tableText } from '../../table-text.ts'
import { version } from '../../version.ts'
import { clockTime, heading, paragraph } from '../../workshop/paper.ts'
import type { Materials } from './materials.ts'
import { pageNotes } from './page-notes.ts'

export interface Teaching extends Materials {
  readonly title: string
  readonly plan: Plan
  readonly misconceptions: Misconceptions
  /** The command that starts netsplit, if the leader has named one. */
  readonly launch: string | null
  /** How many exports the times may come from. */
  readonly exports: number
}

/** A command to paste. It has a line of its own, so that it is never wrapped. */
const commandLine = ({ launch, lessons }: Teaching, words: string): string =>
  `  ${launch ?? 'netsplit'}${lessons === null ? '' : ` --lessons ${lessons}`} ${words}`

const namesOf = (copies: Materials['copies']): string => copies.map(({ name }) => `"${name}"`).join(' and ')

const sourceOf = ({ pages }: PlannedLesson): string =>
  pages.every(page => page.isMeasured)
    ? 'measured'
    : pages.some(page => page.isMeasured)
      ? 'partly measured'
      : 'estimated'

const aboutTimes = ({ plan, exports }: Teaching): string => {
  const estimates = `the lessons' own estimates for somebody who learns alone, plus ${MINUTES.discussion} minutes of discussion for each vote`
  if (plan.lessons.some(one => sourceOf(one) !== 'estimated'))
    return `Measured times are the median of each page in ${count(exports, 'export')}, so half of that group needed longer. Where they did not discuss a vote, ${MINUTES.discussion} minutes are added. All other times are ${estimates}.`
  const remedy =
    exports > 0
      ? 'The exports have no times for these lessons.'
      : 'Next time, give the exports of this group to --times.'
  return `These times are not measured. They are ${estimates}. A group may well need longer. ${remedy}`
}

export const planText = (teaching: Teaching): readonly string[] => {
  const { minutes, lessons, leftOut, spare } = teaching.plan
  const row = (at: number, takes: number, ...words: string[]) => [clockTime(at), `${takes} min`, ...words]
  const closing = minutes - MINUTES.closing
  const rows = [
    row(0, MINUTES.welcome, 'Welcome'),
    ...lessons.flatMap(one => [
      ...(one.afterBreak ? [row(one.at - MINUTES.break, MINUTES.break, 'Break')] : []),
      row(one.at, one.minutes, one.lesson.title, sourceOf(one)),
    ]),
    ...(spare > 0 ? [row(closing - spare, spare, 'Spare time, open questions')] : []),
    row(closing, MINUTES.closing, 'Closing'),
  ]
  return [
    heading(`Plan: ${teaching.title}, ${minutes} minutes`, '='),
    tableText(rows, ['left', 'right', 'left', 'left']).join('\n'),
    paragraph(aboutTimes(teaching)),
    ...(leftOut.length > 0
      ? [
          paragraph(
            `There is no time for: ${leftOut.map(one => `${one.lesson.title} (${one.minutes} min)`).join(', ')}.`,
          ),
        ]
      : []),
    paragraph('If you fall behind, show the goals yourself or drop the last lesson. Keep the votes.'),
  ]
}

const ROUTINES = {
  read: 'Say it in your own words. Then everybody presses enter. Call out the numbers of the lesson and the page, which are at the top of every screen.',
  goal: 'Leave the words on the projector and let people try. Go to those who show HELP. When most show DONE, press tab and solve it in front of them: the line above the keys says what to press next.',
  vote: 'Read the question out. Everybody presses a number, then V, and holds up the screen. Do not say what is right. Say: "Talk to your neighbour, and try to convince them." After a minute or two they press a number again and hold it up with V. Then everybody presses space, and so do you. The page turns when the run ends.',
  questions:
    'Everybody answers alone and shows DONE. Ask which question was hardest, and go through it. On the projector, enter skips a question. Once you have answered one, the number of any option explains it.',
} as const

const SITUATIONS = {
  'All agree':
    'If the first vote is unanimous, skip the talk with the neighbour. Ask one person for their reason, and the room for the best case for another answer. Do not say whether they are right. Then everybody votes again and runs it. If all were wrong, step through the run together.',
  'Catch up':
    'Every page in these notes has a number such as 1.5, for lesson 1, page 5. Call it out for latecomers, or to skip ahead. They press @, type it and press enter. The same works on the projector.',
  Rejoin:
    'Somebody who has quit pastes the line from the handout again and uses @. Their votes are still there. The projector saves nothing, so start it again and use @ there, too.',
  Asked:
    'For questions from the room, look under "More" in the notes of the page. Everybody has that text behind ?, and / looks up a word. For real products such as MongoDB or PostgreSQL, run this in a second terminal:',
} as const

const KINDS = {
  read: 'read',
  answer: 'read',
  goal: 'goal',
  puzzle: 'puzzle',
  predict: 'vote',
  questions: 'questions',
  incidents: 'in pairs',
} as const

const note = ([label, text]: readonly [string, string]): string => paragraph(text, `  ${label.padEnd(10)}`)

const lessonNotes = (
  { lesson, pages, at, minutes, afterBreak }: Plan['lessons'][number],
  lessonNumber: number,
  { misconceptions }: Teaching,
): readonly string[] => {
  const lab = labOf(lesson.lab)
  return [
    ...(afterBreak ? [heading(`${clockTime(at - MINUTES.break)}  Break`)] : []),
    heading(`${clockTime(at)}  Lesson ${lessonNumber}: ${lesson.title} (${minutes} min)`),
    paragraph(`${lesson.about} The point: ${lesson.recap}`),
    `To get here from anywhere, press @, type ${lessonNumber} and press enter.`,
    ...pages.map(({ page, number, minutes: takes }, index) =>
      [
        `${clockTime(at + sum(pages.slice(0, index).map(one => one.minutes)))}  Page ${lessonNumber}.${number}: ${page.title} (${KINDS[page.task.kind]}, ${Math.max(1, Math.round(takes * 2)) / 2} min)`,
        ...(page.code && page.code !== pages[index - 1]?.page.code
          ? [
              note([
                'Locked',
                `From here on the code is ${page.code}. Call it out when everybody has arrived, and again for anybody who joins later.`,
              ]),
            ]
          : []),
        ...pageNotes(lesson, lab, page, misconceptions).map(note),
      ].join('\n'),
    ),
  ]
}

const aboutCopies = ({ copies }: Teaching): string => {
  if (copies.length === 0) return ''
  const renamed = copies.filter(({ isRenamed }) => isRenamed)
  const rename = renamed.length > 0 ? ` Rename what you hand out: the commands expect ${namesOf(renamed)}.` : ''
  return ` They also need a copy of ${namesOf(copies)}.${rename} All commands, yours included, are run in the folder that contains ${copies.length > 1 ? 'both' : 'it'}.`
}

export const notesText = (teaching: Teaching): readonly string[] => {
  const { what, plan } = teaching
  return [
    heading('Notes for the leader', '='),
    paragraph(
      `Keep these notes to yourself, because they have the answers. Everybody else needs Node.js, netsplit and the handout.${aboutCopies(teaching)} On the projector, enlarge the font until the terminal has about 80 columns and 24 rows, and start:`,
    ),
    commandLine(teaching, `learn ${what} --projector`),
    paragraph(
      'It shows either the words or the picture, and tab switches between them. Enter turns the page, and backspace turns it back. The screens are not connected, so everybody turns their own pages. What you do depends on the kind of page:',
    ),
    ...Object.entries(ROUTINES).map(note),
    heading('When something comes up'),
    ...Object.entries(SITUATIONS).map(note),
    commandLine({ ...teaching, lessons: null }, 'atlas'),
    heading('0:00  Welcome'),
    note([
      'Say',
      'On your screen is a small simulated cluster, and you are going to break it. You will often say first what you expect. Nobody is graded, and wrong guesses are useful.',
    ]),
    note([
      'Do',
      'Seat people in twos or threes. Everybody pastes the line from the handout. Go through its keys: a letter does something to the cluster, but time only passes after space. Have everybody press # to show DONE, and enter to get back.',
    ]),
    ...plan.lessons.flatMap((one, at) => lessonNotes(one, at + 1, teaching)),
    heading(`${clockTime(plan.minutes - MINUTES.closing)}  Closing`),
    note(['Ask', 'What surprised you? What will you check in your own system?']),
    plan.lessons.map(({ lesson }, at) => note([at === 0 ? 'Say' : '', lesson.recap])).join('\n'),
    note([
      'Do',
      'Everybody quits with q and exports their progress, as the handout says. Collect the files in one folder. This shows what to repeat next time:',
    ]),
    commandLine(teaching, `class report *.jsonl --about ${what}`),
  ]
}

const KEYS = [
  ['enter', 'the next page; backspace goes back'],
  ['letters', 'do something to the cluster; the bottom of the screen says what'],
  ['space', 'let time run, or stop it'],
  ['t  u  !', 'get a tip, undo, start the run again'],
  ['#', 'show DONE; press it twice for HELP'],
  ['V', 'show your vote in large, to hold up'],
  ['@', 'go to a lesson and page'],
  ['?  q', 'all keys, quit'],
]

const howToInstall = ({ copies }: Teaching): readonly string[] => [
  paragraph(
    'If the command is not found, you need Node.js 20.19 or later and one of two things from the leader. If you get a .tgz file, install it like this and paste the line again:',
  ),
  `  npm install -g ./netsplit-${version}.tgz`,
  paragraph(
    `If you get the folder netsplit-offline, there is nothing to install. ${copies.length > 0 ? `Copy ${namesOf(copies)} into it. ` : ''}Open the terminal in that folder, and begin each command with "node netsplit" instead of "netsplit".`,
  ),
]

export const handoutText = (teaching: Teaching): readonly string[] => {
  const { title, launch, what, plan, copies } = teaching
  return [
    heading(`Handout: ${title}`, '='),
    paragraph(
      `Open a terminal of at least 80 columns and 24 rows${copies.length > 0 ? `, in a folder with your copy of ${namesOf(copies)}` : ''}. Paste this line:`,
    ),
    commandLine(teaching, `learn ${what} --workshop`),
    ...(launch === null ? howToInstall(teaching) : []),
    tableText(KEYS, ['left', 'left']).join('\n'),
    paragraph(
      'When a page asks what will happen, press the number of your answer and hold it up with V. Talk to your neighbour, then vote again. Wait for the leader before you start the run with space.',
    ),
    paragraph(
      'If you are late or lost, press @ and type where the group is: 1.5 and enter takes you to lesson 1, page 5. If you have quit, paste the line again first. Your votes are saved.',
    ),
    ['Today:', ...plan.lessons.map(({ lesson }, at) => `  ${at + 1}. ${lesson.title}`)].join('\n'),
    paragraph(
      'At the end, make this file and give it to the leader if you like. It has all your answers in netsplit, and when you gave them.',
    ),
    commandLine({ ...teaching, lessons: null }, 'progress export YOUR-NAME.jsonl'),
    paragraph('In a few days, this asks you again what you got wrong:'),
    commandLine(teaching, 'review'),
  ]
}
