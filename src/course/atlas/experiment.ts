import { isRead, type Operation } from '../../kernel/operation.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { parseScript } from '../../lab/language/script-text.ts'
import { Session } from '../../lab/session/session.ts'
import { labOf } from '../loading/lab-runner.ts'
import type { AtlasPreset } from './system.ts'

// The atlas puts the simulation of each real system through two experiments, one with a partition and one without. In
// both, the clients Alice (at n1) and Bob (at n2) read and write one stored value, a price that starts at $200.

/**
 * One row in the results of an atlas experiment: a client's request to the simulated system, and the response that the
 * client got.
 */
export interface ExperimentResult {
  /**
   * The phase of the experiment in which the request was sent:
   *
   * - `no cut`: in the experiment without faults.
   * - `cut`: right after the server n1 is partitioned from the other servers.
   * - `later`: still during the partition, once the system's timeouts have expired.
   * - `healed`: after the partition has healed.
   */
  readonly phase: 'no cut' | 'cut' | 'later' | 'healed'
  readonly request: string
  /** The display text for what the client gets in response, such as `OK`, `no answer` or `$200, stale`. */
  readonly gets: string
  /**
   * Selects the row's colour. `bad` marks a stale or lost value. `unknown` marks every request that did not succeed,
   * even one that was refused.
   */
  readonly tone: 'ok' | 'unknown' | 'bad'
  /** How long the request took; null unless it succeeded. */
  readonly tookMs: number | null
  /** The simulated time to which playback jumps to show this result. */
  readonly atUs: number
}

/** A finished partition experiment or fault-free experiment, on the simulation of one system configuration. */
export interface AtlasExperiment {
  /** The experiment's run, with playback positioned at its end. */
  readonly session: Session
  readonly results: readonly ExperimentResult[]
}

interface ClientRequest {
  readonly phase: ExperimentResult['phase']
  readonly who: 'Alice' | 'Bob'
  /** The price in dollars that this request writes. Undefined for a read. */
  readonly priceToWrite?: number
}

/**
 * The requests of the partition experiment, which read and write one stored price. `atMs` counts from the start of the
 * partition. The `later` requests are sent during the partition, after `waitMs`, when the system's timeouts have
 * expired.
 *
 * Alice's write must stay first in the list, because `partitionScript` drops the first request if her server is
 * read-only.
 */
const partitionRequests = (waitMs: number): readonly (ClientRequest & { readonly atMs: number })[] => [
  { phase: 'cut', who: 'Alice', priceToWrite: 300, atMs: 50 },
  { phase: 'cut', who: 'Alice', atMs: 200 },
  { phase: 'cut', who: 'Bob', priceToWrite: 400, atMs: 350 },
  { phase: 'later', who: 'Alice', atMs: waitMs },
  { phase: 'later', who: 'Bob', atMs: waitMs + 50 },
  { phase: 'healed', who: 'Alice', atMs: 2.5 * waitMs },
  { phase: 'healed', who: 'Bob', atMs: 2.5 * waitMs + 100 },
]

const commandOf = ({ who, priceToWrite }: ClientRequest): string =>
  priceToWrite === undefined ? `read(${who.toLowerCase()} price)` : `write(${who.toLowerCase()} price ${priceToWrite})`

/**
 * The script of the partition experiment. It isolates Alice's server n1, and has the clients on both sides write and
 * read. It heals the network once their requests have ended. `waitMs` is how long the system's timeouts take to expire.
 */
export const partitionScript = (waitMs: number, aliceWrites: boolean): string => {
  const requests = partitionRequests(waitMs).slice(aliceWrites ? 0 : 1)
  return `cut(n1) ${requests.map(request => `${commandOf(request)}@${request.atMs}`).join(' ')} heal@${2 * waitMs}`
}

const formatPrices = (values: readonly unknown[]): string =>
  values
    .map(value => `$${value}`)
    .sort()
    .join(' and ')

const describeOutcome = (op: Operation | undefined, run: Session): Pick<ExperimentResult, 'gets' | 'tone'> => {
  if (op === undefined) return { gets: 'not possible', tone: 'unknown' }
  if (op.outcome !== 'ok') {
    if (isRead(op)) return { gets: 'fails', tone: 'unknown' }
    return { gets: op.outcome === 'fail' ? 'refused' : 'no answer', tone: 'unknown' }
  }
  if (!isRead(op)) return { gets: 'OK', tone: 'ok' }
  const read = formatPrices([op.output].flat())
  const hasFinding = (name: 'stale-read' | 'dirty-read'): boolean =>
    run.findingsOf(name).some(({ ops }) => ops.includes(op.id))
  if (hasFinding('stale-read')) return { gets: `${read}, stale`, tone: 'bad' }
  return hasFinding('dirty-read') ? { gets: `${read}, then lost`, tone: 'bad' } : { gets: read, tone: 'ok' }
}

/** For a request that gets no response, playback jumps to the time of sending plus this offset. */
const SHOW_PENDING_AFTER_US = 40_000

const resultOf = (
  { phase, who, priceToWrite }: ClientRequest,
  op: Operation | undefined,
  run: Session,
): ExperimentResult => ({
  phase,
  request: priceToWrite === undefined ? `${who} reads` : `${who} writes $${priceToWrite}`,
  ...describeOutcome(op, run),
  tookMs: op?.outcome === 'ok' && op.returnedUs !== null ? Math.round((op.returnedUs - op.invokedUs) / 1000) : null,
  atUs: op?.returnedUs ?? (op?.invokedUs ?? run.lab.openAtMs * 1000) + SHOW_PENDING_AFTER_US,
})

const runOf = (lab: Lab, script: string, untilUs: number): Session =>
  Session.create(lab, { commands: parseScript(script, lab.names) }).advanceTo(untilUs)

/**
 * Runs the experiment in which the server n1 is partitioned from the others and later rejoins. There is one result per
 * request. An extra result at the end lists the acknowledged writes that were lost.
 */
export const runPartitionExperiment = (preset: AtlasPreset): AtlasExperiment => {
  const lab = labOf(preset.lab)
  const cutMs = lab.openAtMs + 1
  // Press `e`, the key that starts the partition experiment in every atlas lab.
  const session = runOf(lab, `e@${cutMs}`, lab.untilUs)
  // Each request is found in the history by the time at which it was sent. In an atlas lab, `openAtMs` equals the
  // system's `waitMs` (see `presetLab`).
  const results = partitionRequests(lab.openAtMs).map(request => {
    const op = session.history.find(({ invokedUs }) => invokedUs === (cutMs + request.atMs) * 1000)
    return resultOf(request, op, session)
  })
  const ids = session.findingsOf('acked-write-lost').map(({ ops }) => ops[0])
  const lostPrices = session.history.filter(({ id }) => ids.includes(id)).map(({ input }) => input)
  // If Alice's and Bob's final reads differ, only one of the two prices can be kept.
  const staysDiverged = results.at(-1)?.gets !== results.at(-2)?.gets
  const lossText = lostPrices.length > 0 ? formatPrices(lostPrices) : staysDiverged ? 'one must go' : 'nothing'
  const loss: ExperimentResult = {
    phase: 'healed',
    request: 'Lost after an OK',
    gets: lossText,
    tone: lossText === 'nothing' ? 'ok' : 'bad',
    tookMs: null,
    atUs: lab.untilUs,
  }
  return { session, results: [...results, loss] }
}

/**
 * Measures latency and staleness without faults. Alice writes a price, or Bob does if Alice's server is read-only. Both
 * clients read the price right after the write is acknowledged.
 */
export const runFaultFreeExperiment = (preset: AtlasPreset): AtlasExperiment => {
  const lab = labOf(preset.lab)
  const aliceWrites = lab.keys.some(({ letter }) => letter === 'w')
  const requests: readonly ClientRequest[] = [
    { phase: 'no cut', who: aliceWrites ? 'Alice' : 'Bob', priceToWrite: 300 },
    { phase: 'no cut', who: 'Alice' },
    { phase: 'no cut', who: 'Bob' },
  ]
  // Alice and Bob both read once this condition holds. For Bob it is write `#2`, because his first write stored the
  // starting price of $200.
  const writeAcknowledged = aliceWrites ? 'alice.write ok' : 'bob.write#2 ok'
  const script = requests.map(
    (request, index) =>
      `${commandOf(request)}@${index === 0 ? lab.openAtMs + 1 : `when(${writeAcknowledged})+${index}`}`,
  )
  const session = runOf(lab, script.join(' '), (lab.openAtMs + 1000) * 1000)
  return {
    session,
    results: requests.map((request, index) => resultOf(request, session.history.at(index - requests.length), session)),
  }
}

/**
 * Formats a response for display. The fault-free experiment shows the latency of every successful request: `OK (20
 * ms)`. The partition experiment shows the latency only for writes that took a second or more: `OK after 3 s`.
 */
export const formatExperimentResult = ({ phase, gets, tookMs }: ExperimentResult): string => {
  if (tookMs === null) return gets
  if (phase === 'no cut') return `${gets} (${tookMs} ms)`
  return gets === 'OK' && tookMs >= 1000 ? `OK after ${Math.round(tookMs / 1000)} s` : gets
}
