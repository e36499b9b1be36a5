import { sanitizeAndTruncate } from '../code/code-error.ts'
import type { MachineRuntime } from '../code/supplied/realm-host.ts'
import { InspectProblem } from '../replay/variable-inspector.ts'
import type { MachineDisk } from '../run/machine/disk.ts'
import { type MachineProcess, SerializedJson } from '../run/machine/machine-process.ts'
import type { MachineMessaging } from '../run/machine/messaging.ts'
import type { MachineTimers } from '../run/machine/timers.ts'
import type { ExercisePacket } from '../run/packet.ts'
import type { ExerciseRecorder } from '../run/recorder.ts'
import type { ExerciseSimulation } from '../run/simulation.ts'
import type { PythonSolution } from './python-solution.ts'
import type { EffectKind, EffectValues, EventRequest, PublishedState, PythonEvent } from './wire-format.ts'

interface MachineParts {
  readonly machineProcess: MachineProcess
  readonly simulation: ExerciseSimulation
  readonly messaging: MachineMessaging
  readonly timers: MachineTimers
  readonly disk: MachineDisk
  readonly runtime: MachineRuntime
  readonly recorder: ExerciseRecorder | null
}

interface BootOptions {
  readonly run: object
  readonly peers: readonly string[]
  readonly isStateJudged: boolean
}

type Deliver = (...event: PythonEvent) => void
type EffectHandlers = { readonly [Kind in EffectKind]: (...values: EffectValues[Kind]) => unknown }

const applyEffect = <Kind extends EffectKind>(handlers: EffectHandlers, kind: Kind, values: EffectValues[Kind]): void =>
  void handlers[kind](...values)

/** Undoes the tags of runtime/snapshot.py. A replay shows an object with a string tag as that text. */
const revive = (_: string, value: unknown): unknown => {
  if (typeof value !== 'object' || value === null) return value
  if ('[set]' in value && Array.isArray(value['[set]'])) return new Set(value['[set]'])
  if ('[map]' in value && Array.isArray(value['[map]'])) return new Map(value['[map]'])
  return '[text]' in value ? { [Symbol.toStringTag]: value['[text]'] } : value
}

/** What a Python machine has last exposed through `machine.inspect`. */
class PythonState {
  published: PublishedState = {}
  /** An unchanged variable stays the same object, which lets a judge skip a log that it has already checked. */
  readonly #parsed = new Map<string, { readonly json: string; readonly value: unknown }>()

  readonly read = (): unknown => {
    if (typeof this.published === 'string') throw new InspectProblem(sanitizeAndTruncate(this.published))
    return Object.fromEntries(Object.entries(this.published).map(([name, json]) => [name, this.#parse(name, json)]))
  }

  #parse(name: string, json: string): unknown {
    if (this.#parsed.get(name)?.json !== json)
      this.#parsed.set(name, { json, value: JSON.parse(json, json.includes('{"[') ? revive : undefined) })
    return this.#parsed.get(name)?.value
  }
}

const createEffectHandlers = (solution: PythonSolution, parts: MachineParts, deliver: Deliver): EffectHandlers => {
  const { machineProcess, simulation, messaging, timers, disk, runtime, recorder } = parts
  const { id: machine, realm } = machineProcess
  const { file } = solution
  const state = new PythonState()
  const timersById = new Map<number, { readonly timerId: number; readonly originId: string }>()
  const receivedCalls: ExercisePacket[] = []
  const line = (): number | null => machineProcess.pythonLines?.[0] ?? null

  const receive = (packet: ExercisePacket): void => {
    const callId = packet.kind === 'call' ? receivedCalls.push(packet) - 1 : null
    deliver('message', callId, packet.type, packet.json, packet.from)
  }

  return {
    started: () => (machineProcess.isStarting = false),
    on: type => messaging.handlers.set(type, { receive, line: line() }),
    send: (to, type, json) => messaging.send('send', to, type, new SerializedJson(json)),
    call: (id, to, type, json, timeoutMs) =>
      messaging.awaitReply(messaging.send('call', to, type, new SerializedJson(json)), timeoutMs, reply =>
        deliver('done', id, reply?.kind ?? 'timeout', reply?.json ?? null),
      ),
    answer: (id, json) => messaging.reply(receivedCalls[id]!, 'answer', new SerializedJson(json), line()),
    refusal: (id, json) => messaging.reply(receivedCalls[id]!, 'refusal', new SerializedJson(json), line()),
    unanswered: (type, cause) => messaging.leaveUnanswered(type, cause, line()),
    timer: (id, ms) =>
      timersById.set(id, {
        timerId: timers.start(ms, () => deliver('done', id), false),
        originId: simulation.originId,
      }),
    every: (id, ms) => timers.start(ms, () => deliver('tick', id), true),
    cancel: id => timers.stop(timersById.get(id)!.timerId),
    resume: id => (simulation.originId = timersById.get(id)!.originId),
    set: (key, json) => disk.set(key, json === null ? undefined : new SerializedJson(json)),
    sync: id =>
      realm.intrinsics.runAsync(
        () => disk.sync(),
        () => deliver('done', id),
        machineProcess.fail,
      ),
    print: text => runtime.log([text]),
    show: text => recorder?.recordCard(machine, text),
    inspect: () => (machineProcess.inspectCallback = state.read),
    state: published => {
      state.published = published
      if (line() !== null) realm.monitor.onStatement?.(line()!)
    },
    suspect: text =>
      (solution.suspicion ??= solution.withCell({ file, line: line(), text: sanitizeAndTruncate(text, 400) })),
    error: text => realm.monitor.report({ file, line: line() }, sanitizeAndTruncate(text, 400)),
  }
}

/**
 * Hands each of a machine's events to Python, and applies the effects that come back to the same parts that the
 * TypeScript API uses. Faults, quotas and stories therefore know nothing of the language.
 */
export const bootPythonMachine = (solution: PythonSolution, parts: MachineParts, options: BootOptions): void => {
  const { machineProcess, disk, runtime, recorder } = parts
  const { id: machine, realm } = machineProcess
  const { file } = solution
  const deliver: Deliver = (...[kind, ...values]) => {
    if (realm.monitor.codeError !== null) return
    const request: EventRequest = [kind, machine, runtime.uptimeMs(), runtime.dateMs(), ...values]
    try {
      const [steps, caused] = solution.process.ask(request, file)
      for (const [effect, lines, ...args] of caused) {
        machineProcess.pythonLines = lines
        applyEffect(effects, effect, args)
      }
      machineProcess.pythonLines = []
      realm.monitor.addSteps(steps, file)
    } catch (error) {
      // A mistake of the solution has been reported by now, so any other error is netsplit's own.
      if (realm.monitor.codeError === null) solution.process.abandon({ reason: `${error}`, line: null }, file)
      machineProcess.fail(error)
    }
  }
  const effects = createEffectHandlers(solution, parts, deliver)
  deliver('boot', {
    solution: solution.id,
    startsRun: solution.join(options.run),
    peers: options.peers,
    disk: disk.jsonByKey(),
    seed: runtime.random(),
    isRecorded: recorder !== null,
    isStateJudged: options.isStateJudged,
    isStateShown: Boolean(recorder?.inspector),
  })
}
