import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { lessonsAndChapters } from '../src/course/catalogue/course.ts'
import { operatesMachine } from '../src/course/lesson/operates-machine.ts'
import { openCompiledCourse } from '../src/course/loading/compiled-course.ts'
import { numberedChoicesOf } from '../src/engine/player/routine-verdict.ts'
import { situationOnPage } from '../src/tui/screens/lesson/tasks/routine-state.ts'
import { startTerminal } from '../test/e2e/terminal.ts'
import { Trial } from '../test/tui/app/trial.ts'
import { stepsToGoal } from '../test/tui/screens/lesson/solve-by-keys.ts'
import { bareNodeMs, quantile } from './support/ratios.ts'

/** At the 90th percentile, in multiples of `node -e 0`. */
const LIMITS = { choice: 0.5, verdict: 5 } as const
const SIZE = { columns: 120, rows: 40 } as const
/** Less than a learner takes to read the choices. */
const READING_MS = 200
/** The course has only a few such pages, so each is played several times. */
const ROUNDS = 3

interface Press {
  readonly key: string
  /** What it leads to. Starting again is not timed. */
  readonly shows: keyof typeof LIMITS | null
}

interface Target {
  readonly lesson: string
  readonly page: string
  readonly presses: readonly Press[]
}

const MAX_FIRST_CHOICES = 12

/** First a learner who takes the first choice until there is a verdict, and then the page's solution. */
const pressesOn = (trial: Trial): readonly Press[] => {
  const presses: Press[] = []
  const press = (key: string): void => {
    const isOpen = situationOnPage(trial.press(key).lesson) !== null
    presses.push({ key, shows: key === '!' ? null : isOpen ? 'choice' : 'verdict' })
  }
  while (presses.length < MAX_FIRST_CHOICES && situationOnPage(trial.lesson))
    press(`${numberedChoicesOf(trial.lesson.task.trial)[0]!.digit}`)
  for (const key of ['!', ...stepsToGoal(trial, trial.lesson.task.goal)]) press(key)
  return presses
}

const targetsOf = (names: readonly string[]): readonly Target[] => {
  const course = openCompiledCourse('dist/content')
  return lessonsAndChapters(course.index)
    .filter(({ id }) => names.length === 0 || names.some(name => id.includes(name)))
    .flatMap(({ id: lesson }) => {
      const { pages, lab } = course.lesson(lesson)
      return pages
        .filter(page => operatesMachine(page, lab))
        .map(({ id: page }) => ({ lesson, page, presses: pressesOn(new Trial(course, SIZE).openPage(lesson, page)) }))
    })
}

const measure = async ({ lesson, page, presses }: Target, home: string) => {
  const args = ['learn', lesson, '--page', page, '--fresh']
  const terminal = startTerminal({ cols: SIZE.columns, rows: SIZE.rows, home, args })
  const isAsking = (): boolean => terminal.screen().includes('what you know')
  const times: { readonly name: string; readonly shows: Press['shows']; readonly ms: number }[] = []
  try {
    await terminal.runUntil(isAsking)
    for (const { key, shows } of presses) {
      await pause(READING_MS)
      const before = terminal.screen()
      const startMs = performance.now()
      terminal.send(key)
      await terminal.runUntil(() => terminal.screen() !== before && isAsking() === (shows !== 'verdict'))
      times.push({ name: `${lesson} ${page}`, shows, ms: performance.now() - startMs })
    }
    return times
  } finally {
    terminal.send('\x03')
    await terminal.exited
  }
}

/**
 * `npm run bench choices [LESSON...]`: opens every page with an operated machine in a new process at 120x40, and times
 * each digit until the next choice or the verdict is drawn. The terminal that reads along takes its part of the times.
 */
export const main = async (names: readonly string[]): Promise<void> => {
  const targets = targetsOf(names)
  if (targets.length === 0) throw new Error('none of these lessons has a machine to operate')
  const home = mkdtempSync(join(tmpdir(), 'netsplit-bench-'))
  const bare: number[] = []
  const times: Awaited<ReturnType<typeof measure>> = []
  try {
    // This one fills the code cache.
    await measure(targets[0]!, home)
    for (const target of Array.from({ length: ROUNDS }, () => targets).flat()) {
      bare.push(bareNodeMs())
      times.push(...(await measure(target, home)))
    }
  } finally {
    rmSync(home, { recursive: true, force: true })
  }
  const nodeMs = quantile(bare, 0.5)
  process.stdout.write(`${targets.length} pages; node -e 0 takes ${nodeMs.toFixed(0)} ms\n`)
  for (const [kind, limit] of Object.entries(LIMITS)) {
    const ofKind = times.filter(({ shows }) => shows === kind).toSorted((a, b) => a.ms - b.ms)
    const ratios = ofKind.map(({ ms }) => ms / nodeMs)
    const [median, p90, slowest] = [0.5, 0.9, 1].map(share => quantile(ratios, share).toFixed(2))
    const isWithin = quantile(ratios, 0.9) <= limit
    process.stdout.write(
      `a ${kind}, 90th percentile of ${ofKind.length}: ${p90} x node  ${isWithin ? 'within' : 'OVER'} ${limit}\n` +
        `  median ${median}, slowest ${slowest} (${ofKind.at(-1)?.name})\n`,
    )
    if (!isWithin) process.exitCode = 1
  }
}
