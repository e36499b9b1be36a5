import { createHash } from 'node:crypto'
import { type Exercise, exerciseFileStem } from '../course/exercises/exercise.ts'
import { makeInlineCodeUnbreakable, restoreInlineCodeSpaces } from '../course/exercises/inline-code.ts'
import type { TextFile } from '../course/loading/read-content-file.ts'
import { LEGACY_STARTER_VERSIONS } from '../course/migrations/starter-versions.ts'

// A learner's solution file has two parts: a header comment that states the task, and the code. The file's first line
// ends with a mark such as `(version ad6544.b3ca13)`, which holds a hash of each part as netsplit wrote it. If a part
// still matches its hash, the learner has not edited that part.

const VERSION_MARK = /^\/\/ .*\(version (\w{6}\.\w{6})\)/

/** Wraps a paragraph into line comments of up to 75 characters of text, never breaking inside a code span. */
const wrapAsComment = (paragraph: string): string =>
  (makeInlineCodeUnbreakable(paragraph).match(/\S.{0,74}(?=\s|$)|\S+/g) ?? [''])
    .map((line, index) =>
      `// ${index > 0 && paragraph.startsWith('- ') ? '  ' : ''}${restoreInlineCodeSpaces(line)}`.trimEnd(),
    )
    .join('\n')

/** The sentence that ends the header comment. `hasOutdatedInstructions` recognises netsplit's header by it. */
const lastSentenceOf = (exercise: Exercise): string =>
  `The other machines are in ${exerciseFileStem(exercise)}.machines.ts.`

const taskLines = (exercise: Exercise): readonly string[] => [
  ...exercise.task.split('\n'),
  '',
  'The rules:',
  ...Object.values(exercise.rules).map(rule => `- ${rule}`),
  '',
  lastSentenceOf(exercise),
]

/** The exercises of a project share one solution file (`exercise.file`), whose header cannot hold all their tasks. */
const hasSeparateTaskFile = (exercise: Exercise): boolean => exercise.file !== undefined

/** The name and text of a Markdown file with the instructions. Null if they go in the solution's header comment. */
export const instructionsFileOf = (exercise: Exercise): TextFile | null =>
  hasSeparateTaskFile(exercise)
    ? { file: `${exercise.id}.md`, text: `\n# ${exercise.title}\n\n${taskLines(exercise).join('\n')}\n` }
    : null

const commentLines = (exercise: Exercise): readonly string[] =>
  hasSeparateTaskFile(exercise)
    ? [
        `The task is in ${exercise.id}.md. Each stage that you open puts its task beside this file.`,
        lastSentenceOf(exercise),
      ]
    : taskLines(exercise)

/**
 * Reduces a text to its words in lower case, and its `<` and `>` signs. The output must never change, because the
 * version marks in learners' files hold hashes of it.
 */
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
 * The version of the starter from which the learner's file was created, such as `ad6544.b3ca13`. It is in the first
 * line of `text`. For a legacy file without that line, it is looked up by the exercise's id.
 */
const starterVersionOf = ({ id }: Exercise, text: string): string | undefined =>
  VERSION_MARK.exec(text)?.[1] ?? LEGACY_STARTER_VERSIONS.get(id)

/**
 * Prefixes the starter code with a header comment that gives the exercise's title and task. The title line ends with a
 * version mark, which holds hashes of the task and the code, so that later edits can be detected.
 */
export const withTaskComment = (exercise: Exercise, code: string): string => {
  const lines = commentLines(exercise)
  const title = `${exercise.title} (version ${versionOf(lines.join('\n'), code)})`
  return `${[title, '', ...lines].map(wrapAsComment).join('\n')}\n\n${code}`
}

/**
 * Whether the learner's file still has the header comment and code that this or an earlier release wrote. The header is
 * compared by its words only, so rewrapping it is not an edit.
 */
export const isUntouchedStarter = (exercise: Exercise, text: string): boolean =>
  versionOf(...splitTaskAndCode(text)) === starterVersionOf(exercise, text)

/**
 * Whether the header comment of the learner's file differs from the exercise's current instructions. False if they have
 * deleted the comment, or are known to have edited it.
 */
export const hasOutdatedInstructions = (exercise: Exercise, solutionText: string): boolean => {
  const [headerTask] = splitTaskAndCode(solutionText)
  const [headerWords, currentTaskLines] = [normalizeText(headerTask), taskLines(exercise)]
  if (hasSeparateTaskFile(exercise) || !headerWords.endsWith(normalizeText(lastSentenceOf(exercise)))) return false
  const starterVersion = starterVersionOf(exercise, solutionText)
  // An old file for a user's own exercise has no known version, so edits to its header cannot be detected. The header
  // then counts as outdated if it lacks a line of the current instructions.
  if (starterVersion === undefined) return currentTaskLines.some(line => !headerWords.includes(normalizeText(line)))
  // The header is outdated if it still matches its original hash, but differs from the current instructions.
  return starterVersion.startsWith(taskDigest(headerTask)) && headerWords !== normalizeText(currentTaskLines.join('\n'))
}
