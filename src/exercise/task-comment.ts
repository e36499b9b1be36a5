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

/**
 * The name and text of a Markdown file with the exercise's instructions: its task and rules. Null if they go in the
 * solution's header comment. The text starts with a blank line, because a notice is written above it.
 */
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
 * Reduces an exercise's instructions to their words in lower case and any `<` or `>`, so that rewrapping them or
 * changing their punctuation does not count as a change.
 *
 * The output must never change. The first line of each learner's file holds a hash of it, which later releases compare
 * with their own.
 */
const normalizeText = (text: string): string => (text.toLowerCase().match(/[\p{L}\p{N}]+|[<>]/gu) ?? []).join(' ')

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 6)

const taskDigest = (task: string): string => digestOf(normalizeText(task))

/** A hash of the task and a hash of the code, joined by a dot, such as `ad6544.b3ca13`. */
const versionOf = (task: string, code: string): string => `${taskDigest(task)}.${digestOf(code.trimStart())}`

/** Splits a file into its header comment, without the title line, and the code. */
const splitTaskAndCode = (text: string): readonly [task: string, code: string] => {
  const [head = '', task = ''] = /^\/\/.*\n((?:\/\/.*\n)*)/.exec(text) ?? []
  return [task, text.slice(head.length)]
}

/**
 * The hashes of the task and the code that the learner's file had when netsplit wrote it, such as `ad6544.b3ca13`. They
 * are in the first line of `text`. Early releases did not write them, so the fallback is a table by exercise id.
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
 * Whether the learner's file still has the header comment and code that this or an earlier release wrote. It compares
 * their hashes with the original ones, which the file's first line records. Rewrapping the header is not an edit.
 */
export const isUntouchedStarter = (exercise: Exercise, text: string): boolean =>
  versionOf(...splitTaskAndCode(text)) === starterVersionOf(exercise, text)

/**
 * Whether the instructions in the header comment of the learner's file have since been changed in the exercise. False
 * if the learner has deleted that comment or is known to have edited it, because a difference may then be their own.
 */
export const hasOutdatedInstructions = (exercise: Exercise, solutionText: string): boolean => {
  // Instructions in a file of their own are rewritten whenever the exercise is opened.
  if (hasSeparateTaskFile(exercise)) return false
  const [header] = splitTaskAndCode(solutionText)
  const headerWords = normalizeText(header)
  const isWrittenByNetsplit = headerWords.endsWith(normalizeText(lastSentenceOf(exercise)))
  if (!isWrittenByNetsplit) return false
  const currentLines = taskLines(exercise)
  const [originalHeaderHash] = starterVersionOf(exercise, solutionText)?.split('.') ?? []
  // Early releases put no hash in the file, and netsplit remembers theirs only for its built-in exercises. Without a
  // hash the learner's edits cannot be detected, so the header counts as outdated if it lacks a current line.
  if (originalHeaderHash === undefined) return currentLines.some(line => !headerWords.includes(normalizeText(line)))
  const isUnedited = taskDigest(header) === originalHeaderHash
  return isUnedited && headerWords !== normalizeText(currentLines.join('\n'))
}
