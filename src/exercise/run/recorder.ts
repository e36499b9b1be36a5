import { createHash } from 'node:crypto'
import { type Exercise, RUNS_SOLUTION } from '../../course/exercises/exercise.ts'
import { lookup } from '../../kernel/lookup.ts'
import { msToUs } from '../../kernel/time.ts'
import type { NodeStatus } from '../../kernel/trace.ts'
import type { World } from '../../sim/world.ts'
import { toShortLine } from '../code/code-error.ts'
import { abridgeEntries, REPLAY_STEP_DEFAULTS } from '../replay/abridge-entries.ts'
import { DiskTracker } from '../replay/disk-tracker.ts'
import { ExerciseNarrator, formatRoughDurationMs } from '../replay/exercise-narrator.ts'
import { describeVariableChanges } from '../replay/format-snapshot.ts'
import { restrictToOutline } from '../replay/outline.ts'
import type { FaultTally, RecordedEntry } from '../replay/recorded-entry.ts'
import { Snapshotter } from '../replay/snapshot.ts'
import { TrafficClassifier } from '../replay/traffic-classifier.ts'
import type { VariableInspector } from '../replay/variable-inspector.ts'
import { type DiskContents, diskSlotOf } from './disk-contents.ts'
import type { RunningCode } from './machine/running-code.ts'
import type { ExercisePacket, PacketFate } from './packet.ts'
import { EMPTY_MACHINE_STATE, type ExerciseRecording, type MachineState } from './recording.ts'

/**
 * Logs everything that happens in a run of an exercise. `finish` condenses the log into an `ExerciseRecording`, because
 * only at the end is it known which entries matter.
 */
export class Recorder {
  /** While this is null, the callbacks of `machine.inspect` are not called. */
  inspector: VariableInspector | null = null
  readonly #exercise: Exercise
  readonly #world: World
  readonly #narrator: ExerciseNarrator
  readonly #traffic: TrafficClassifier
  readonly #entries: RecordedEntry[] = []
  readonly #snapshots = new Snapshotter()
  readonly #disks = new Map<string, DiskTracker>()
  #clusterState: RecordedEntry['clusterState'] = { cards: {}, statuses: {}, cuts: [], states: {} }
  /**
   * The message or timed-out call that the running code is reacting to. `isUnreported` is set for a message between two
   * machines that run the solution, until a change of variables has told of its arrival ("n1 gets n2's gossip: ...").
   */
  #cause: { readonly packet: ExercisePacket; readonly line: number | null; isUnreported: boolean } | null = null
  #usesInspect = false

  constructor(exercise: Exercise, world: World) {
    this.#exercise = exercise
    this.#world = world
    this.#narrator = new ExerciseNarrator(exercise)
    this.#traffic = new TrafficClassifier(exercise)
    this.#log(null, { role: 'background' })
  }

  /**
   * Builds the recording up to `atMs`, and appends the finding described by `text` as its last step, at `line` of the
   * solution. `rule` is the broken rule. If the exercise has an `outline`, the folded (condensed) story keeps only
   * faults and the types of requests and notes that it lists for this rule.
   */
  finish(text: string, atMs: number, line: number | null, rule: string | null): ExerciseRecording {
    const atUs = msToUs(atMs)
    const { outline } = this.#exercise
    const all = this.#entries.filter((entry, index) => index === 0 || entry.atUs <= atUs)
    const entries = outline ? restrictToOutline(all, lookup(outline, rule ?? '')) : all
    const { steps, ...rest } = abridgeEntries(entries, this.#narrator)
    const hash = createHash('sha256').update(`${this.#world.nowUs / 1000}`)
    for (const entry of this.#entries)
      if (entry.kind !== 'change') hash.update(`${entry.atUs} ${entry.topic} ${entry.detail}`)
    return {
      ...rest,
      steps: [...steps, { ...REPLAY_STEP_DEFAULTS, atUs, kind: 'finding', text, folded: text, line }],
      fingerprint: hash.digest('hex'),
      usesInspect: this.#usesInspect,
      inspectProblem: this.inspector?.problem ?? null,
    }
  }

  /** Called when a machine's code has finished handling an event, to log the changes of its inspected variables. */
  afterEvent(code: RunningCode): void {
    this.#usesInspect ||= code.isSolution && code.inspector !== null
    this.#inspect(code, false)
    this.#cause = null
  }

  /**
   * Called before a machine's code does something that becomes a step, so that its variable changes so far are logged
   * first.
   */
  beforeAction(code: RunningCode): void {
    this.#inspect(code, true)
  }

  /**
   * Logs something that the machine's code does. `action` is the sentence without the machine's name, such as "prints:
   * hello".
   */
  recordAction(machine: string, action: string, line: number | null): void {
    const topic = line === null ? action : `${machine} ${line}`
    this.#log(`${this.#narrator.nameOf(machine)} ${action}`, { machine, line, topic })
  }

  /**
   * Logs a `disk.set`. `json` is undefined if the key is deleted. A write that changes nothing is logged as background.
   */
  recordWrite(machine: string, key: string, json: string | undefined, line: number | null): void {
    const disk = this.#diskOf(machine)
    const isNew = disk.set(key, json)
    if (isNew) this.#setState(machine, disk.state)
    const text = `${this.#narrator.nameOf(machine)} sets "${key}" on its disk`
    this.#log(text, { machine, line, detail: json ?? '', role: isNew ? 'main' : 'background' })
  }

  recordSync(machine: string, line: number | null): void {
    const disk = this.#diskOf(machine)
    const isNew = disk.sync()
    if (isNew) this.#setState(machine, disk.state)
    this.#log(`${this.#narrator.nameOf(machine)} has synced its disk`, {
      machine,
      line,
      role: isNew ? 'main' : 'background',
    })
  }

  /**
   * Logs a `world.note` of the machine `by`. Like a request, it appears in the story only if the exercise has a
   * sentence for it.
   */
  recordNote(by: string, type: string, data: unknown, line: number | null): void {
    const packet = this.#cause?.packet
    const cause = packet?.to === by && this.#traffic.describe(packet)
    const text = this.#narrator.fillTemplate(`note ${type}`, { by }, { ...(cause && { cause }), ...(data as object) })
    this.#log(text || null, { topic: `note ${by} ${type}`, subject: type, machine: by, line })
  }

  /** Logs that the plan hands a request or an event to the machine `by`. */
  recordWorldEvent(kind: 'request' | 'event', by: string, type: string, body: unknown): void {
    const custom = this.#narrator.fillTemplate(`${kind} ${type}`, { by }, body)
    if (kind === 'event') this.#logPlannedFault(custom ?? `${this.#narrator.nameOf(by)}: ${type}`, by)
    else this.#logLandmark(custom || null, { machine: by, subject: type })
  }

  /**
   * Logs a send, and then its loss or delay if it has one. `isCut` says that the link is cut, which is then the reason
   * for the loss.
   */
  recordSend(packet: ExercisePacket, { latencyMs, lateMs, isLost, copies }: PacketFate, isCut: boolean): void {
    const { kind, from, to, type, json, line } = packet
    this.#log(this.#narrator.isHidden(packet) ? null : () => this.#narrator.describeSend(packet), {
      role: this.#traffic.classifySend(packet),
      topic: `${kind} ${from} ${to} ${type}`,
      detail: json,
      packet,
      line,
      latenciesMs: isLost ? [] : [lateMs, ...copies].map(ms => latencyMs + ms),
      arrow: isLost ? undefined : 'arrives',
    })
    if (isLost && isCut) this.#logLoss(packet, ' at the cut', this.#traffic.outageTally('are lost at the cut'))
    else if (isLost) this.#logLoss(packet, '', this.#traffic.randomFaultTally(packet, 'are lost'))
    else if (lateMs > 0) {
      this.#traffic.delayedPackets.add(packet)
      const packetName = this.#narrator.describePacket(packet)
      const tally = this.#traffic.randomFaultTally(packet, 'are delayed')
      this.#log(`${packetName} is delayed by ${formatRoughDurationMs(lateMs)}`, {
        kind: 'fault',
        topic: `late ${packetName}`,
        lateMs,
        packet,
        tally,
      })
    }
  }

  /**
   * Notes the packet as the cause of what the code does next. The arrival itself is logged only for a duplicate or a
   * delayed packet.
   */
  recordReceive(packet: ExercisePacket, line: number | null): void {
    this.#cause = { packet, line, isUnreported: this.#traffic.isBetweenPeers(packet) }
    const about = { line, machine: packet.to }
    if (packet.receivedMs !== null) {
      const tally = this.#traffic.randomFaultTally(packet, 'arrive a second time')
      this.#log(`${this.#narrator.describePacket(packet)} arrives a second time`, { ...about, kind: 'fault', tally })
    } else if (this.#traffic.delayedPackets.has(packet)) {
      const role = this.#traffic.isBetweenPeers(packet) ? 'news' : 'main'
      this.#log(`${this.#narrator.describePacket(packet)} arrives at last`, { ...about, role })
    }
  }

  recordUndelivered(packet: ExercisePacket): void {
    const reason = `, because ${this.#narrator.nameOf(packet.to)} is down`
    this.#logLoss(packet, reason, this.#traffic.outageTally(`are lost${reason}`))
  }

  recordTimeout(call: ExercisePacket): void {
    const { from, to, line } = call
    this.#cause = { packet: call, line, isUnreported: false }
    const role = this.#traffic.classifyTimeout(call)
    this.#log(`${this.#narrator.nameOf(from)} times out on ${this.#narrator.nameOf(to)}`, { line, role })
  }

  /** Logs the text that `machine.show` puts on the machine's card on the map. */
  recordCard(machine: string, text: string): void {
    const lines = text.split('\n', 3).map(line => toShortLine(line, 40))
    if (`${lines}` === `${this.#clusterState.cards[machine]}`) return
    this.#clusterState = { ...this.#clusterState, cards: { ...this.#clusterState.cards, [machine]: lines } }
    this.#log(null, { role: 'background', detail: `${lines}` })
  }

  /**
   * Logs a crash, a pause, or the end of either. A crash also clears the machine's card, and loses its unsynced writes.
   */
  recordStatus(machine: string, status: NodeStatus): void {
    const { statuses, cards } = this.#clusterState
    const verbs = { down: 'crashes', paused: 'freezes', up: statuses[machine] === 'down' ? 'restarts' : 'wakes up' }
    this.#clusterState = {
      ...this.#clusterState,
      statuses: { ...statuses, [machine]: status },
      cards: status === 'down' ? { ...cards, [machine]: [] } : cards,
    }
    const lost = status === 'down' ? this.#wipe(machine) : []
    const keys = lost.length > 2 ? `${lost.length} unsynced keys` : `the unsynced "${lost.join('" and "')}"`
    this.#traffic.resetOutages(machine)
    this.#logPlannedFault(
      `${this.#narrator.nameOf(machine)} ${verbs[status]}`,
      machine,
      lost.length > 0 ? ` and loses ${keys}` : '',
    )
  }

  /** Logs that links are cut or healed. `verb` says which, as in "can again reach". */
  recordCut(machines: readonly string[], others: readonly string[], verb: string): void {
    const list = (ids: readonly string[]): string => ids.map(id => this.#narrator.nameOf(id)).join(' and ')
    const cuts = Object.entries(this.#world.links).flatMap(([from, links]) =>
      Object.entries(links).flatMap(([to, { cut }]) => (cut ? { from, to } : [])),
    )
    this.#clusterState = { ...this.#clusterState, cuts }
    this.#traffic.resetOutages()
    this.#logPlannedFault(`${list(machines)} ${verb} ${list(others)}`, null)
  }

  recordSlowDisk(machine: string, syncMs: number): void {
    this.#logPlannedFault(
      `${this.#narrator.nameOf(machine)}'s disk slows down: a sync takes ${formatRoughDurationMs(syncMs)}`,
      machine,
    )
  }

  /** Logs a jump of a machine's clock. One at time 0 is worded as a clock that is wrong from the start. */
  recordClockStep(machine: string, byMs: number): void {
    const [verb, back] = this.#world.nowUs === 0 ? ['is', 'behind'] : ['jumps', 'back']
    const change = `${verb} ${formatRoughDurationMs(Math.abs(byMs))} ${byMs < 0 ? back : 'ahead'}`
    this.#logPlannedFault(`${this.#narrator.nameOf(machine)}'s clock ${change}`, machine)
  }

  /**
   * Reads a solution's variables through `machine.inspect`, and logs any change. `isMidEvent` means that the code is
   * still handling its event, so a failed reading is ignored.
   */
  #inspect(code: RunningCode, isMidEvent: boolean): void {
    if (this.inspector === null || !code.isSolution) return
    const { id } = code
    const { variables: before, isWiped } = this.#clusterState.states[id] ?? EMPTY_MACHINE_STATE
    const isFirst = Object.keys(before).length === 0
    const after = this.inspector.read(code, before, isMidEvent) ?? (isMidEvent || isFirst ? null : {})
    if (after === null || (after === before && !isWiped)) return
    this.#setState(id, { variables: after, isWiped: false })
    const names = Object.keys(after).filter(name => !Object.is(after[name], before[name]))
    const name = this.#narrator.nameOf(id)
    const cause = this.#cause
    const arrival = cause?.isUnreported && `${name} gets ${this.#traffic.describe(cause.packet)}`
    const prefix = isWiped ? `${name} starts with` : `${arrival || name}:`
    const text = (): string => {
      const change = describeVariableChanges(before, after)
      return change && `${prefix} ${change}`
    }
    if (cause !== null) cause.isUnreported = false
    const isQuiet = names.length === 0 || (isFirst && cause === null)
    this.#log(isQuiet ? null : text, {
      kind: 'change',
      topic: `change ${id} ${names}`,
      machine: id,
      line: cause?.line ?? null,
      arrow: arrival ? 'arrives' : undefined,
    })
  }

  /**
   * Marks the machine's state as lost in a crash, and returns the disk keys that lose their latest value. Only machines
   * that run the solution are tracked.
   */
  #wipe(machine: string): readonly string[] {
    if (!this.#runsSolution(machine)) return []
    const disk = this.#diskOf(machine)
    const lost = disk.crash()
    this.#setState(machine, { ...disk.state, isWiped: true })
    return lost
  }

  #diskOf(machine: string): DiskTracker {
    const durable = (key: string): string | undefined =>
      (this.#world.nodes[machine]?.durable as DiskContents | undefined)?.[diskSlotOf(key)]
    const disk = this.#disks.get(machine) ?? new DiskTracker(this.#snapshots, durable)
    this.#disks.set(machine, disk)
    return disk
  }

  #setState(machine: string, change: Partial<MachineState>): void {
    const { states } = this.#clusterState
    this.#clusterState = {
      ...this.#clusterState,
      states: { ...states, [machine]: { ...EMPTY_MACHINE_STATE, ...states[machine], ...change } },
    }
  }

  #runsSolution(id: string | null | undefined): id is string {
    return this.#exercise.machines[id ?? '']?.runs === RUNS_SOLUTION
  }

  #logLoss(packet: ExercisePacket, where: string, tally: FaultTally | undefined): void {
    this.#log(`${this.#narrator.describePacket(packet)} is lost${where}`, {
      kind: 'fault',
      packet,
      tally,
      arrow: 'lost',
    })
  }

  #logPlannedFault(text: string, machine: string | null, foldedSuffix = ''): void {
    this.#logLandmark(text || null, { kind: 'fault', machine, foldedSuffix })
  }

  /**
   * Logs a request or a planned fault, which is never folded away. The counts of random message faults start again from
   * here.
   */
  #logLandmark(text: string | null, rest: Partial<RecordedEntry>): void {
    this.#traffic.resetRandomFaults()
    this.#log(text, { ...rest, role: 'landmark', packet: null })
  }

  #log(text: RecordedEntry['text'], rest: Partial<RecordedEntry>): void {
    const { packet = this.#cause?.packet ?? null } = rest
    const plainText = typeof text === 'string' ? text : ''
    this.#entries.push({
      kind: 'machine',
      role: 'main',
      topic: plainText,
      detail: plainText,
      line: null,
      ...rest,
      atUs: this.#world.nowUs,
      text,
      packet,
      machine: [rest.machine, packet?.from, packet?.to].find(id => this.#runsSolution(id)) ?? null,
      clusterState: this.#clusterState,
    })
  }
}
