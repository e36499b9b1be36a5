import { createHash } from 'node:crypto'
import { protectCodeSpaces, restoreCodeSpaces } from '../course/exercises/code-marks.ts'
import { type Exercise, exerciseFileName } from '../course/exercises/exercise.ts'
import type { TextFile } from '../course/loading/read-content-file.ts'
import { LEGACY_STARTER_VERSIONS } from '../course/migrations/starter-versions.ts'

// A learner's solution file starts with a comment that states the task. The comment's first line ends with a version
// mark, `(version TASK.CODE)`, which holds hashes of the task and of the starter code as netsplit wrote them. A part
// that still matches its hash has not been edited by the learner.

const VERSION_MARK = /^\/\/ .*\(version (\w{6}\.\w{6})\)/

/**
 * Wraps a paragraph into line comments, with up to 75 characters of text in each. It never breaks inside a code span.
 */
const commentOf = (paragraph: string): string =>
  (protectCodeSpaces(paragraph).match(/\S.{0,74}(?=\s|$)|\S+/g) ?? [''])
    .map((line, index) =>
      `// ${index > 0 && paragraph.startsWith('- ') ? '  ' : ''}${restoreCodeSpaces(line)}`.trimEnd(),
    )
    .join('\n')

/**
 * The last sentence of the comment at the top of the learner's file. `hasOutdatedTask` recognises the comment by it.
 */
const lastSentenceOf = (exercise: Exercise): string =>
  `The other machines are in ${exerciseFileName(exercise)}.machines.ts.`

const taskLines = (exercise: Exercise): readonly string[] => [
  ...exercise.task.split('\n'),
  '',
  'The rules:',
  ...Object.values(exercise.rules).map(rule => `- ${rule}`),
  '',
  lastSentenceOf(exercise),
]

/**
 * The task as a separate Markdown file if the exercise is a project stage (one part of a multi-part exercise);
 * otherwise null. All parts share one solution file, so its header comment cannot hold their tasks.
 */
export const taskFileOf = (exercise: Exercise): TextFile | null =>
  exercise.file === undefined
    ? null
    : { file: `${exercise.id}.md`, text: `\n# ${exercise.title}\n\n${taskLines(exercise).join('\n')}\n` }

const commentLines = (exercise: Exercise): readonly string[] =>
  exercise.file === undefined
    ? taskLines(exercise)
    : [
        `The task is in ${exercise.id}.md. Each stage that you open puts its task beside this file.`,
        lastSentenceOf(exercise),
      ]

/** Normalises a text for comparison, by dropping line breaks, punctuation, backticks and case. */
const normalizeText = (text: string): string => (text.toLowerCase().match(/[\p{L}\p{N}]+|[<>]/gu) ?? []).join(' ')

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 6)

const taskDigest = (task: string): string => digestOf(normalizeText(task))

const versionOf = (task: string, code: string): string => `${taskDigest(task)}.${digestOf(code.trimStart())}`

/** Splits a file into its header comment, without the title line, and the code. */
const splitTaskAndCode = (text: string): readonly [task: string, code: string] => {
  const [head = '', task = ''] = /^\/\/.*\n((?:\/\/.*\n)*)/.exec(text) ?? []
  return [task, text.slice(head.length)]
}

/**
 * The version (hashes of the task and the code) of the starter that this file was created from. It is in the file's
 * first line, except in old starters, whose versions are looked up by the exercise's id.
 */
const starterVersionOf = ({ id }: Exercise, text: string): string | undefined =>
  VERSION_MARK.exec(text)?.[1] ?? LEGACY_STARTER_VERSIONS.get(id)

/** Puts a header comment with the title, the starter's version and the task in front of the code. */
export const withTaskComment = (exercise: Exercise, code: string): string => {
  const lines = commentLines(exercise)
  const title = `${exercise.title} (version ${versionOf(lines.join('\n'), code)})`
  return `${[title, '', ...lines].map(commentOf).join('\n')}\n\n${code}`
}

/** Whether the file is still an unedited starter, from this release or an earlier one. */
export const isUntouchedStarter = (exercise: Exercise, text: string): boolean =>
  versionOf(...splitTaskAndCode(text)) === starterVersionOf(exercise, text)

/**
 * Whether the comment at the top of the learner's file states an outdated version of the task. False if the learner has
 * edited or deleted the comment. Also false for a part of a multi-part exercise, whose task is in a separate file.
 */
export const hasOutdatedTask = (exercise: Exercise, text: string): boolean => {
  const [task] = splitTaskAndCode(text)
  const [words, lines] = [normalizeText(task), taskLines(exercise)]
  if (exercise.file !== undefined || !words.endsWith(normalizeText(lastSentenceOf(exercise)))) return false
  const starterVersion = starterVersionOf(exercise, text)
  // An old file for a teacher's own exercise records no hash of its task, so edits cannot be detected. Check only that
  // every line of the current task is present, which tolerates text that the learner has added.
  if (starterVersion === undefined) return lines.some(line => !words.includes(normalizeText(line)))
  // The comment is unedited if it still matches the hash in the file. It is outdated if it also differs from the
  // current task.
  return starterVersion.startsWith(taskDigest(task)) && words !== normalizeText(lines.join('\n'))
}
