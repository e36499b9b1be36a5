import { BUNDLED_LAB_NAMES } from '../test/engine/lab/bundled-labs.ts'
import { tryLosingWrites } from '../test/engine/lab/lost-writes.ts'
import {
  BROKEN,
  CORRECT,
  describeFailure,
  STALE_WITHOUT_FAULTS,
  tryAnything,
  tryBroken,
  tryCalm,
  tryCorrect,
} from '../test/engine/lab/properties.ts'

const DEFAULT_SEEDS = { correct: 100, anything: 20, calm: 20, broken: 1000, lost: 100 }

const report = (isRight: boolean, line: string): void => {
  console.log(`${isRight ? '  ' : '! '}${line}`)
  if (!isRight) process.exitCode = 1
}

const isChosen = (title: string): boolean => new RegExp(process.env.ONLY ?? '').test(title)

const findNothing = (title: string, seeds: number, attempt: (seed: number) => ReturnType<typeof tryCorrect>): void => {
  if (!isChosen(title)) return
  const counts = { holds: 0, violated: 0, unknown: 0, 'stopped with a message': 0, failed: 0 }
  let answers = 0
  for (let seed = 0; seed < seeds; seed += 1) {
    const trial = attempt(seed)
    if (trial.problems.length > 0 && counts.failed++ === 0) report(false, describeFailure(trial))
    counts[trial.run?.verdict('linearizable').answer ?? 'stopped with a message'] += 1
    answers += trial.run?.history.filter(({ outcome }) => outcome === 'ok').length ?? 0
  }
  const tally = Object.entries(counts).map(([name, count]) => `${count} ${name}`)
  report(counts.failed === 0, `${title}: ${seeds} runs, ${answers} OKs; linearizable: ${tally.join(', ')}`)
}

const correct = (seeds: number): void => {
  for (const one of CORRECT) findNothing(one.title, seeds, seed => tryCorrect(one, seed))
}

const anything = (seeds: number): void => {
  for (const name of BUNDLED_LAB_NAMES) findNothing(name, seeds, seed => tryAnything(name, seed))
}

const calm = (seeds: number): void => {
  for (const name of BUNDLED_LAB_NAMES)
    findNothing(name, seeds, seed => {
      const { violation, ...trial } = tryCalm(name, seed)
      if (violation && !STALE_WITHOUT_FAULTS.includes(name)) report(false, `${name}, seed ${seed}: ${violation}`)
      return trial
    })
}

const catchBug = (bug: (typeof BROKEN)[number], seeds: number): string | undefined => {
  for (let seed = 0; seed < seeds; seed += 1) {
    const { broken: promises, control } = tryBroken(bug, seed)
    if (control?.problems.length === 0) return `seed ${seed} breaks ${promises.join(', ')}`
    if (control !== undefined) report(false, `with the rule intact: ${describeFailure(control)}`)
  }
  return undefined
}

const broken = (seeds: number): void => {
  for (const bug of BROKEN.filter(({ title }) => isChosen(title))) {
    const caught = catchBug(bug, seeds)
    report(caught !== undefined, `${bug.title}: ${caught ?? `no broken promise in ${seeds} runs`}`)
  }
}

const lost = (seeds: number): void => {
  for (const name of BUNDLED_LAB_NAMES.filter(isChosen)) {
    const trials = Array.from({ length: seeds }, (_, seed) => tryLosingWrites(name, seed))
    const failures = trials.flatMap(trial => trial.describeFailures())
    for (const failure of failures) report(false, failure)
    const tally = ['kept', 'lost'].map(fate => `${trials.flatMap(trial => trial[fate]).length} ${fate}`)
    report(failures.length === 0, `${name}: ${seeds} runs; confirmed writes: ${tally.join(', ')}`)
  }
}

/**
 * `npm run bench verdicts [correct|anything|calm|broken|lost] [SEEDS]`: the properties of test/engine/lab/properties.ts
 * and lost-writes.ts, by default all five. `ONLY` picks labs and configurations.
 */
export const main = (args: readonly string[]): void => {
  const all = Object.entries({ correct, anything, calm, broken, lost })
  const named = all.filter(([name]) => args.includes(name))
  const counts = args.map(Number).filter(Number.isInteger)
  if (named.length + counts.length < args.length)
    throw new Error('name correct, anything, calm, broken, lost or a number of seeds')
  for (const [name, mode] of named.length > 0 ? named : all) mode(counts[0] ?? DEFAULT_SEEDS[name])
}
