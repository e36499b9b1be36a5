import type { Data, Machine, World } from '../../../../lessons/exercises/netsplit.d.ts'
import type { SeededRandom } from '../../../course/generated/seeded-random.ts'
import { toShortLine } from '../../code/code-error.ts'
import { formatLogValues } from '../../code/format-log-values.ts'
import type { MachineRuntime } from '../../code/supplied/realm-host.ts'
import type { Network } from '../network.ts'
import type { NoteLog } from '../note-log.ts'
import type { Recorder } from '../recorder.ts'
import type { Simulation } from '../simulation.ts'
import type { MachineDisk } from './disk.ts'
import type { MachineProcess } from './machine-process.ts'
import type { MachineMessaging } from './messaging.ts'
import type { MachineTimers } from './timers.ts'

/** How long `machine.call` waits for a reply, unless it is given `timeoutMs`. */
const DEFAULT_TIMEOUT_MS = 1000

/** What `Date.now()` returns when a run begins. */
const EPOCH_MS = Date.UTC(2030, 0, 1)

/**
 * Creates the timers, clocks, random numbers and console of one machine. While the machine's code runs, globals such as
 * `setTimeout` and `Date.now` delegate to them.
 */
export const createMachineRuntime = (
  code: MachineProcess,
  timers: MachineTimers,
  random: SeededRandom,
  recorder: Recorder | null,
): MachineRuntime => ({
  isSolution: code.isSolution,
  dateMs: () => EPOCH_MS + Math.floor(code.wallClockUs / 1000),
  uptimeMs: () => code.uptimeMs(),
  random: () => random.next(),
  // These two functions may report an error, and find the solution's line in a stack trace that holds only a few
  // frames. Use `bind`, because an arrow function would add a frame.
  startTimer: timers.start.bind(timers),
  halt: code.halt.bind(code),
  stopTimer: id => timers.stop(id),
  log: values => {
    code.spend('logs')
    recorder?.beforeAction(code)
    recorder?.recordSentence(code.id, `prints: ${formatLogValues(code.realm.monitor, values)}`, code.line())
  },
})

/**
 * Creates the `machine` object that an exercise's code receives. Its methods validate their arguments, because that
 * code is not type-checked.
 */
export const createMachineApi = (
  code: MachineProcess,
  peers: readonly string[],
  messaging: MachineMessaging,
  timers: MachineTimers,
  disk: MachineDisk,
  recorder: Recorder | null,
): Machine => {
  const { id, realm } = code
  const { wrapInRealm, parse } = realm.intrinsics
  const checkArguments = (isValid: boolean, usage: string): void => {
    if (!isValid) code.halt(`The arguments are wrong; write machine.${usage}.`)
  }
  return {
    id,
    peers: parse(JSON.stringify(peers)),
    disk: {
      get: wrapInRealm(disk.get.bind(disk)),
      set: wrapInRealm(disk.set.bind(disk)),
      sync: wrapInRealm(disk.sync.bind(disk)),
    },
    on: wrapInRealm((type: string, handle: Data) => {
      checkArguments(typeof type === 'string' && typeof handle === 'function', 'on(type, (body, from) => answer)')
      messaging.handlers.set(type, { handle, line: code.line() })
    }),
    call: wrapInRealm((to: string, type: string, body?: unknown, options: { timeoutMs?: number } = {}): Data => {
      const hasValidOptions =
        typeof options === 'object' && Object.keys(options ?? {}).every(name => name === 'timeoutMs')
      checkArguments(hasValidOptions, 'call(to, type, body, { timeoutMs: 500 })')
      return messaging.call(to, type, body, options?.timeoutMs ?? DEFAULT_TIMEOUT_MS)
    }),
    send: wrapInRealm((to: string, type: string, body?: unknown) => void messaging.send('send', to, type, body)),
    refuse: wrapInRealm((errorCode, details) => {
      checkArguments(typeof errorCode === 'string', "refuse('code', details)")
      return messaging.createError(errorCode, details, `${id} refuses with "${errorCode}"`, code.line())
    }),
    sleep: wrapInRealm(ms => new realm.intrinsics.Promise<void>(resolve => timers.start(ms, resolve, false))),
    every: wrapInRealm((ms, action) => {
      checkArguments(typeof action === 'function', 'every(ms, () => { ... })')
      timers.start(ms, action, true)
    }),
    show: wrapInRealm(text => recorder?.recordCard(id, formatLogValues(realm.monitor, [text]))),
    inspect: wrapInRealm(state => {
      code.inspectCallback = state
    }),
  }
}

const typeOf = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value)

/**
 * Returns a hint to append to the error about a malformed reply, or ''. If the replying machine made a call at the same
 * instant as it sent the reply, it cannot have waited for that call's result. It has then probably forgotten an
 * `await`.
 */
const awaitHint = ({ lastReceived }: MachineMessaging, { calls }: Network): string => {
  const unawaited = calls.find(
    ({ request }) => request.from === lastReceived?.from && request.atMs === lastReceived.atMs,
  )
  return lastReceived?.call && unawaited?.request.line
    ? ` Is an "await" missing on line ${unawaited.request.line}?`
    : ''
}

/**
 * A machine's handlers for client requests and for faults that the exercise defines itself, by type. The machine's code
 * registers them with `world.on`.
 */
export type ScenarioInputHandlers = Map<string, (body: unknown) => unknown>

/** The parts of a run that the exercise's own machines, such as clients, can reach, and the solution cannot. */
interface WorldAccess {
  readonly solutionFile: string
  readonly setup: unknown
  readonly simulation: Simulation
  readonly network: Network
  readonly notes: NoteLog
}

/**
 * Creates `world`, the privileged API that only the exercise's own machines get (the `World` of `netsplit.d.ts`, not
 * the simulator's). Through it, a machine receives the scenario's requests, records what happened for the correctness
 * checks (`note`), and rejects malformed messages from the solution (`complain`, `expect`).
 */
export const createWorldApi = (
  code: MachineProcess,
  messaging: MachineMessaging,
  handlers: ScenarioInputHandlers,
  access: WorldAccess,
): World => {
  const { id, realm } = code
  const { solutionFile, simulation, network, notes } = access
  const complain = (message: string): never =>
    realm.monitor.halt({ file: solutionFile, line: messaging.lastReceived?.line ?? null }, toShortLine(message))
  let setup: unknown
  return {
    get setup() {
      setup ??= realm.intrinsics.parse(JSON.stringify(access.setup))
      return setup
    },
    now: () => simulation.nowMs,
    on: (type, handler) => void handlers.set(type, handler),
    note: (type, data = {}) => notes.add(id, type, JSON.parse(code.serialize(data, 'The note', type))),
    complain,
    expect: (value: Data, fields) => {
      for (const [name, types] of Object.entries(fields)) {
        const found = value?.[name]
        if (types.split('|').includes(typeOf(found))) continue
        const what = `${messaging.lastReceived?.call ? 'answer to' : 'message'} "${messaging.lastReceived?.type}"`
        const wanted = types.replace('|undefined', '').replaceAll('|', ' or ')
        complain(
          `In the ${what}, "${name}" must be of type ${wanted}, but it is ${JSON.stringify(found) ?? 'missing'}.${awaitHint(messaging, network)}`,
        )
      }
    },
  }
}
