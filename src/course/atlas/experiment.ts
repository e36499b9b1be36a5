import { isRead, type Operation } from '../../kernel/operation.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { parseScript } from '../../lab/language/script-text.ts'
import { Session } from '../../lab/session/session.ts'
import { labOf } from '../loading/laboratory.ts'
import type { Preset } from './system.ts'

// Every real system goes through the same two experiments. The price is $200 when they begin.

/** A request of an experiment, and what came of it. */
export interface Result {
  readonly phase: 'no cut' | 'cut' | 'later' | 'healed'
  readonly request: string
  /** `OK`, `no answer`, `$200, stale`. */
  readonly gets: string
  readonly tone: 'ok' | 'unknown' | 'bad'
  /** How long a successful request took. */
  readonly tookMs: number | null
  /** The moment of the run that shows it. */
  readonly atUs: number
}

export interface Experiment {
  /** The run, at its end. */
  readonly session: Session
  readonly results: readonly Result[]
}

interface Step {
  readonly phase: Result['phase']
  readonly who: 'Alice' | 'Bob'
  /** The new price; a step without one is a read. */
  readonly writes?: number
}

/** The requests around the cut, with their times after it. */
const cutSteps = (waitMs: number): readonly (Step & { readonly atMs: number })[] => [
  { phase: 'cut', who: 'Alice', writes: 300, atMs: 50 },
  { phase: 'cut', who: 'Alice', atMs: 200 },
  { phase: 'cut', who: 'Bob', writes: 400, atMs: 350 },
  { phase: 'later', who: 'Alice', atMs: waitMs },
  { phase: 'later', who: 'Bob', atMs: waitMs + 50 },
  { phase: 'healed', who: 'Alice', atMs: 2.5 * waitMs },
  { phase: 'healed', who: 'Bob', atMs: 2.5 * waitMs + 100 },
]

const commandOf = ({ who, writes }: Step): string =>
  writes === undefined ? `read(${who.toLowerCase()} price)` : `write(${who.toLowerCase()} price ${writes})`

/** Cuts n1 off, lets both sides write and read, and heals the network when nobody waits any more. */
export const cutScript = (waitMs: number, aliceWrites: boolean): string => {
  const steps = cutSteps(waitMs).slice(aliceWrites ? 0 : 1)
  return `cut(n1) ${steps.map(step => `${commandOf(step)}@${step.atMs}`).join(' ')} heal@${2 * waitMs}`
}

const prices = (values: readonly unknown[]): string =>
  values
    .map(value => `$${value}`)
    .sort()
    .join(' and ')

const answerOf = (op: Operation | undefined, run: Session): Pick<Result, 'gets' | 'tone'> => {
  if (op === undefined) return { gets: 'not possible', tone: 'unknown' }
  if (op.outcome !== 'ok') {
    if (isRead(op)) return { gets: 'fails', tone: 'unknown' }
    return { gets: op.outcome === 'fail' ? 'refused' : 'no answer', tone: 'unknown' }
  }
  if (!isRead(op)) return { gets: 'OK', tone: 'ok' }
  const read = prices([op.output].flat())
  const is = (name: 'stale-read' | 'dirty-read'): boolean => run.sightings(name).some(({ ops }) => ops.includes(op.id))
  if (is('stale-read')) return { gets: `${read}, stale`, tone: 'bad' }
  return is('dirty-read') ? { gets: `${read}, then lost`, tone: 'bad' } : { gets: read, tone: 'ok' }
}

/** A request that gets no answer is shown while it waits. */
const WAITING_US = 40_000

const resultOf = ({ phase, who, writes }: Step, op: Operation | undefined, run: Session): Result => ({
  phase,
  request: writes === undefined ? `${who} reads` : `${who} writes $${writes}`,
  ...answerOf(op, run),
  tookMs: op?.outcome === 'ok' && op.returnedUs !== null ? Math.round((op.returnedUs - op.invokedUs) / 1000) : null,
  atUs: op?.returnedUs ?? (op?.invokedUs ?? run.lab.openAtMs * 1000) + WAITING_US,
})

const runOf = (lab: Lab, script: string, untilUs: number): Session =>
  Session.create(lab, { commands: parseScript(script, lab.names) }).advanceTo(untilUs)

/** n1 is cut off, and comes back. */
export const withCut = (preset: Preset): Experiment => {
  const lab = labOf(preset.lab)
  const cutMs = lab.openAtMs + 1
  const session = runOf(lab, `e@${cutMs}`, lab.untilUs)
  const results = cutSteps(lab.openAtMs).map(step => {
    const op = session.history.find(({ invokedUs }) => invokedUs === (cutMs + step.atMs) * 1000)
    return resultOf(step, op, session)
  })
  const ids = session.sightings('acked-write-lost').map(({ ops }) => ops[0])
  const lost = session.history.filter(({ id }) => ids.includes(id)).map(({ input }) => input)
  // Where the two sides stay apart, nothing is lost yet, but whoever joins them cannot keep both writes.
  const staysApart = results.at(-1)?.gets !== results.at(-2)?.gets
  const gets = lost.length > 0 ? prices(lost) : staysApart ? 'one must go' : 'nothing'
  const loss: Result = {
    phase: 'healed',
    request: 'Lost after an OK',
    gets,
    tone: gets === 'nothing' ? 'ok' : 'bad',
    tookMs: null,
    atUs: lab.untilUs,
  }
  return { session, results: [...results, loss] }
}

/** Nothing breaks. Somebody writes, and both read right after the OK. */
export const withoutCut = (preset: Preset): Experiment => {
  const lab = labOf(preset.lab)
  const aliceWrites = lab.keys.some(({ letter }) => letter === 'w')
  const steps: readonly Step[] = [
    { phase: 'no cut', who: aliceWrites ? 'Alice' : 'Bob', writes: 300 },
    { phase: 'no cut', who: 'Alice' },
    { phase: 'no cut', who: 'Bob' },
  ]
  const written = aliceWrites ? 'alice.write ok' : 'bob.write#2 ok'
  const script = steps.map((step, at) => `${commandOf(step)}@${at === 0 ? lab.openAtMs + 1 : `when(${written})+${at}`}`)
  const session = runOf(lab, script.join(' '), (lab.openAtMs + 1000) * 1000)
  return { session, results: steps.map((step, at) => resultOf(step, session.history.at(at - steps.length), session)) }
}

/** The answer with its time. During a cut only the seconds that a write waits are worth telling. */
export const answerText = ({ phase, gets, tookMs }: Result): string => {
  if (tookMs === null) return gets
  if (phase === 'no cut') return `${gets} (${tookMs} ms)`
  return gets === 'OK' && tookMs >= 1000 ? `OK after ${Math.round(tookMs / 1000)} s` : gets
}
