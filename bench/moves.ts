import { setImmediate } from 'node:timers/promises'
import { openCompiledCourse } from '#/course/loading/compiled-course.ts'
import { sum } from '#/engine/kernel/sum.ts'
import { isScreenPlaying } from '#/tui/app/current-screen.ts'
import { screenFrame } from '../test/tui/app/screen-text.ts'
import { Trial } from '../test/tui/app/trial.ts'

const [EARLY_MOVE, LATE_MOVE] = [20, 200]
const MAX_RATIO = 1.3
/** The moves around each of the two that are averaged. It is a whole number of rounds. */
const SAMPLE_MOVES = 16
/** About as many as the learner sees at two moves a second. */
const FRAMES = 8
const FRAME_MS = 66

const RUNS = [
  {
    name: 'on a page',
    round: ['k 1', 'b', 'h', 'w', 'p 1', 'w', 'b', 'h'],
    open: (trial: Trial) => trial.openLesson('failures/symmetric-partition').play(),
  },
  {
    name: 'in the sandbox',
    round: ['w', 'b', 'p enter', 'w', 'b', 'h', 'w', 'b'],
    open: (trial: Trial) => trial.perform([{ type: 'open-lab', name: 'cap/cp-or-ap' }]).play(),
  },
]

const cpuMs = (): number => sum(Object.values(process.cpuUsage())) / 1000

/** Presses the keys, draws the first `frames`, and skips to the run's next stop. */
const makeMove = (trial: Trial, keys: string, frames: number): void => {
  trial.press(keys)
  for (let frame = 0; frame < frames; frame++) screenFrame(trial.send({ type: 'tick', elapsedMs: FRAME_MS }).model)
  if (isScreenPlaying(trial.model)) trial.press('enter')
}

/** The mean CPU time of the moves around the `nth`, in a new run. */
const msOfMove = async ({ open, round }: (typeof RUNS)[number], nth: number): Promise<number> => {
  const trial = open(new Trial(openCompiledCourse('dist/content'), { columns: 120, rows: 40 }))
  const count = nth + SAMPLE_MOVES / 2
  const times: number[] = []
  for (let move = 0; move < count; move++) {
    const startMs = cpuMs()
    makeMove(trial, round[move % round.length]!, move < count - SAMPLE_MOVES ? 1 : FRAMES)
    times.push(cpuMs() - startMs)
    // React lets go of the models that it has drawn only in the next turn of the event loop.
    await setImmediate()
  }
  const { screen } = trial
  const acts = screen.kind === 'experiment' || screen.kind === 'sandbox' ? screen.state.plan.acts : []
  if (acts.filter(({ isAdded }) => !isAdded).length !== count) throw new Error('some moves were refused')
  return sum(times.slice(-SAMPLE_MOVES)) / SAMPLE_MOVES
}

/** `npm run bench moves`: the CPU time of a late move and its frames against that of an early one, at 120x40. */
export const main = async (): Promise<void> => {
  for (const run of RUNS) {
    // The late move comes first, so that V8 has optimised the code for both.
    const lateMs = await msOfMove(run, LATE_MOVE)
    const earlyMs = await msOfMove(run, EARLY_MOVE)
    const ratio = lateMs / earlyMs
    const times = `move ${EARLY_MOVE}: ${earlyMs.toFixed(0)} ms, move ${LATE_MOVE}: ${lateMs.toFixed(0)} ms`
    const verdict = `${ratio <= MAX_RATIO ? 'within' : 'OVER'} ${MAX_RATIO}`
    process.stdout.write(`${run.name.padEnd(16)}${times}, ${ratio.toFixed(2)} times  ${verdict}\n`)
    if (ratio > MAX_RATIO) process.exitCode = 1
  }
}
