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
const hasInstructionsFile = (exercise: Exercise): boolean => exercise.file !== undefined

/**
 * Returns the name and text of the Markdown file that holds the instructions for one exercise of a project. Returns
 * null for a standalone exercise, whose instructions go in a comment at the top of the learner's solution file.
 */
export const instructionsFileOf = (exercise: Exercise): TextFile | null => {
  if (!hasInstructionsFile(exercise)) return null
  // Start with a blank line, to separate the title from the notice that `updateGeneratedFile` puts at the top.
  return { file: `${exercise.id}.md`, text: `\n# ${exercise.title}\n\n${taskLines(exercise).join('\n')}\n` }
}

const commentLines = (exercise: Exercise): readonly string[] =>
  hasInstructionsFile(exercise)
    ? [
        `The task is in ${exercise.id}.md. Each stage that you open puts its task beside this file.`,
        lastSentenceOf(exercise),
      ]
    : taskLines(exercise)

/**
 * Normalises text so that changes to wrapping, case and most punctuation are ignored.
 *
 * Do not change the output, because hashes of it are stored in learners' existing files.
 */
const normalizeText = (text: string): string => (text.toLowerCase().match(/[\p{L}\p{N}]+|[<>]/gu) ?? []).join(' ')

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 6)

const headerHashOf = (header: string): string => digestOf(normalizeText(header))

/** A hash of the header comment and a hash of the code, joined by a dot, such as `ad6544.b3ca13`. */
const hashesOf = (header: string, code: string): string => `${headerHashOf(header)}.${digestOf(code.trimStart())}`

/** Splits a file into its header comment, without the title line, and the code. */
const splitHeaderAndCode = (text: string): readonly [header: string, code: string] => {
  const [titleAndHeader = '', header = ''] = /^\/\/.*\n((?:\/\/.*\n)*)/.exec(text) ?? []
  return [header, text.slice(titleAndHeader.length)]
}

/**
 * Returns the hashes of the solution file as netsplit first wrote it, in the form `<header comment hash>.<code hash>`.
 * The hashes are read from the first line of `text`. Files from early releases lack them, so the fallback is a
 * hard-coded table of those releases' exercises.
 */
const originalHashesOf = ({ id }: Exercise, text: string): string | undefined =>
  VERSION_MARK.exec(text)?.[1] ?? LEGACY_STARTER_VERSIONS.get(id)

/**
 * Prefixes the starter code with a header comment that gives the exercise's title and task. The title line ends with a
 * version mark, which holds hashes of the task and the code, so that later edits can be detected.
 */
export const withTaskComment = (exercise: Exercise, code: string): string => {
  const lines = commentLines(exercise)
  const title = `${exercise.title} (version ${hashesOf(lines.join('\n'), code)})`
  return `${[title, '', ...lines].map(wrapAsComment).join('\n')}\n\n${code}`
}

/**
 * Whether the learner's solution file is still as netsplit wrote it. Compares the current hashes of the header comment
 * and the code with the original hashes. Rewrapping the header comment does not count as an edit.
 */
export const isUntouchedStarter = (exercise: Exercise, text: string): boolean =>
  hashesOf(...splitHeaderAndCode(text)) === originalHashesOf(exercise, text)

/**
 * Whether the comment at the top of the learner's solution file holds an older version of the exercise's instructions.
 * This happens when the exercise is updated after the learner has started it.
 */
export const hasOutdatedInstructions = (exercise: Exercise, solutionText: string): boolean => {
  // A separate instructions file is never outdated, because netsplit rewrites that file each time the exercise opens.
  if (hasInstructionsFile(exercise)) return false
  const [header] = splitHeaderAndCode(solutionText)
  const headerWords = normalizeText(header)
  // Give up if the learner has deleted or replaced the header. Every generated header ends with the same sentence.
  const isGeneratedHeader = headerWords.endsWith(normalizeText(lastSentenceOf(exercise)))
  if (!isGeneratedHeader) return false
  const currentLines = taskLines(exercise)
  // Read the header's original hash, which netsplit wrote into the file's first line.
  const [originalHeaderHash] = originalHashesOf(exercise, solutionText)?.split('.') ?? []
  // If the file has no hash, report the header as outdated only when a line of the current instructions is missing.
  // Extra lines may be the learner's own.
  if (originalHeaderHash === undefined) return currentLines.some(line => !headerWords.includes(normalizeText(line)))
  // Report only an unedited header. In an edited header, any difference could be the learner's own change.
  const isUnedited = headerHashOf(header) === originalHeaderHash
  return isUnedited && headerWords !== normalizeText(currentLines.join('\n'))
}
