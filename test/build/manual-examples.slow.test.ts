import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { applyPatch } from 'diff'
import { expect, onTestFinished, test } from 'vitest'
import { netsplit, type Outcome } from '../cli/session.ts'
import { SHARED_CACHE } from '../e2e/program.ts'
import { temporary } from '../e2e/tutor.ts'
import { environmentIn } from '../support/environment.ts'
import { skipWithout } from '../support/platform.ts'
import { sweepsAreWhole } from '../support/sample.ts'

// A command exits with 0, unless it is the last one in a block such as `sh exit=1`.
// A block `console` has lines of what the command before it prints, and a block `diff FILE` a remedy that it prints.

type Example =
  | { readonly file: string; readonly text: string }
  | { readonly line: string; readonly exit: number }
  | { readonly printed: string; readonly mends?: string }

/** The commands of measurements.md are benchmarks, and those of course.md need a clone. */
const DOCUMENTS = ['README.md', ...readdirSync('docs', { recursive: true }).map(name => `docs/${name}`)].filter(
  name => name.endsWith('.md') && !['docs/contributing/measurements.md', 'docs/contributing/course.md'].includes(name),
)

const EXERCISE = resolve('lessons/exercises/pay-once')
const EXPORT = resolve('test/released/fb10aa24/exercises.jsonl')

/** What the reader puts in the place of the capitals in a code block. */
const PLACEHOLDERS: Readonly<Record<string, string>> = { ID: 'pay-once', FILE: 'handed-in/ada/pay-once.ts', N: '20' }

/**
 * Within a sentence, these only name a command, or show its form. `notes --full` takes a minute, and has its own test.
 */
const NO_EXAMPLE = /^netsplit ((lesson|class|progress) )?\S+$|\b[A-Z]{2,}\b|notes --full/

const commandOf = (line: string, exit = 0): Example => ({
  line: line
    .replace(/( {2,}| >> ).*/, '')
    .replace(/[[\]]/g, '')
    .replace(/(?<=[ /])[A-Z]+(?= |$)/g, word => PLACEHOLDERS[word] ?? word),
  exit,
})

/** The files that a document tells the reader to save, and its commands, in order. */
const examplesIn = (document: string): readonly Example[] => {
  const text = readFileSync(document, 'utf8')
  const found = [...text.matchAll(/^```(\w*) ?(\S*)\n(.*?)^```$|`(netsplit [^`]+)`/gms)]
  return found.flatMap(([, language, file, block, span]) => {
    if (span !== undefined) return NO_EXAMPLE.test(span) ? [] : [commandOf(span)]
    if (language === 'console' || language === 'diff') return [{ printed: block, ...(file && { mends: file }) }]
    const exit = /^exit=(\d)$/.exec(file)?.[1]
    if (file && exit === undefined) return [{ file, text: block }]
    const lines = block.split('\n').filter(line => /^(netsplit|rm) /.test(line))
    return lines.map((line, index) => commandOf(line, index === lines.length - 1 ? Number(exit ?? 0) : 0))
  })
}

/** Goes into a new folder with what the manual takes for granted: an export, a solution and a copied exercise. */
const enterFolder = (): string => {
  const [folder, before] = [temporary(), process.cwd()]
  process.chdir(folder)
  onTestFinished(() => process.chdir(before))
  cpSync(EXPORT, 'ada.jsonl')
  mkdirSync('handed-in/ada', { recursive: true })
  cpSync(join(EXERCISE, 'solution.ts'), PLACEHOLDERS.FILE)
  return folder
}

/** Runs a pipeline. A command that opens the screen gets as far as loading what it would show. */
const run = async (line: string, home: string): Promise<Outcome> => {
  const stages = line.split(' | ')
  let outcome: Outcome | undefined
  for (const [at, stage] of stages.entries()) {
    expect(outcome?.exit ?? 0, line).toBe(0)
    const words = [...stage.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word)
    const input = outcome === undefined ? { terminal: at === stages.length - 1 } : { stdin: Buffer.from(outcome.out) }
    outcome = await netsplit(words.slice(1), { env: environmentIn(home, SHARED_CACHE), ...input })
  }
  return outcome as Outcome
}

const follow = async (examples: readonly Example[], home: string): Promise<void> => {
  let lastOut = ''
  for (const example of examples) {
    if ('printed' in example) {
      const { printed, mends } = example
      for (const part of mends ? [printed] : printed.trimEnd().split('\n')) expect.soft(lastOut).toContain(part)
      if (mends) writeFileSync(mends, applyPatch(readFileSync(mends, 'utf8'), printed))
      continue
    }
    if ('file' in example) {
      // A block named +FILE is added to that file.
      if (example.file.startsWith('+')) appendFileSync(example.file.slice(1), `\n${example.text}`)
      else {
        mkdirSync(dirname(example.file), { recursive: true })
        writeFileSync(example.file, example.text)
      }
      continue
    }
    if (example.line.startsWith('rm ')) {
      rmSync(example.line.slice('rm '.length))
      continue
    }
    if (example.line.includes('exercises/pay-once')) cpSync(EXERCISE, 'exercises/pay-once', { recursive: true })
    const { exit, out, err, opened } = await run(example.line, home)
    lastOut = out
    expect.soft(exit, `${example.line}\n${err}${out.slice(0, 500)}`).toBe(example.exit)
    if (example.line.includes('lesson check')) expect.soft(err, example.line).not.toContain('warning')
    expect.soft(out !== '' || opened.length > 0, `${example.line} shows nothing`).toBe(true)
  }
}

const documents = DOCUMENTS.map(name => ({ name, examples: examplesIn(name) })).filter(one => one.examples.length > 0)

test('the main documents have examples', () => {
  expect(documents.map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      'README.md',
      'docs/reference/commands.md',
      'docs/learning/own-system.md',
      'docs/learning/exercises.md',
      'docs/writing/first-lesson.md',
      'docs/teaching/workshop.md',
      'docs/writing/goals.md',
      'docs/writing/questions.md',
      'docs/writing/exercises.md',
    ]),
  )
})

/** The examples of these take longest. */
const LEFT_TO_ALL = /workshop|writing\/(first-lesson|goals|exercises)/

test.each(documents.filter(({ name }) => sweepsAreWhole || !LEFT_TO_ALL.test(name)))(
  'the examples of $name end with the exit codes that it states',
  async ({ name, examples }) => {
    if (name === 'docs/learning/exercises.md') skipWithout('Python')
    await follow(examples, enterFolder())
  },
)
