import type { Call, Message } from '../../../lessons/exercises/netsplit-judge.d.ts'

type PacketFields = Pick<
  ExercisePacket,
  'kind' | 'from' | 'to' | 'type' | 'json' | 'atMs' | 'correlationId' | 'line' | 'call'
>

/** A message between the machines of an exercise. Its body travels as text, so that machines share nothing. */
export class ExercisePacket implements Message {
  declare readonly kind: Message['kind']
  declare readonly from: string
  declare readonly to: string
  declare readonly type: string
  declare readonly json: string
  declare readonly atMs: number
  /**
   * Identifies what led to this message, such as the id of a client request. It is the value of
   * `Simulation.correlationId` at the send.
   */
  declare readonly correlationId: string
  /** The line of the solution that sent the message. Null unless the run is recorded. */
  declare readonly line: number | null
  /** For a reply, the call that it answers. */
  declare readonly call: ExercisePacket | null
  // When the packet's first copy arrived, or null if no copy has arrived.
  receivedMs: number | null = null
  /**
   * The reply that was sent to this call, whether or not it arrived. If the call was handled twice, a successful reply
   * takes precedence over an error reply.
   */
  reply: ExercisePacket | null = null

  constructor(fields: PacketFields) {
    Object.assign(this, fields)
  }

  get body(): unknown {
    return JSON.parse(this.json)
  }

  get bytes(): number {
    return Buffer.byteLength(this.type) + Buffer.byteLength(this.json)
  }
}

/** What the network has decided to do to one packet. `lateMs` is the extra delay that faults add to the latency. */
export interface PacketFate {
  latencyMs: number
  isLost: boolean
  lateMs: number
  /** The extra delay of each duplicate, on top of `latencyMs`. */
  duplicateDelaysMs: number[]
}

/** A call and its outcome. `body` and `answer` are parsed on demand. */
export class CallExchange implements Call {
  readonly from: string
  readonly to: string
  readonly type: string
  readonly atMs: number
  readonly request: ExercisePacket
  // The reply that reached the caller, if any. In contrast, `request.reply` is set even if the reply was lost.
  reply: ExercisePacket | null = null
  endMs: number | null = null
  outcome: Call['outcome'] = 'open'

  constructor(request: ExercisePacket) {
    this.from = request.from
    this.to = request.to
    this.type = request.type
    this.atMs = request.atMs
    this.request = request
  }

  /** Ends the call with the reply that reached the caller, or with null after a timeout. */
  end(atMs: number, reply: ExercisePacket | null): void {
    this.endMs = atMs
    this.reply = reply
    this.outcome = reply === null ? 'timeout' : reply.kind === 'answer' ? 'ok' : 'refused'
  }

  /**
   * The call as the serving machine saw it. Unlike this object, the result includes a reply that was sent but has not
   * reached the caller.
   */
  get served(): CallExchange {
    const { reply } = this.request
    if (this.reply !== null || reply === null) return this
    const served = new CallExchange(this.request)
    served.end(reply.atMs, reply)
    return served
  }

  get body(): unknown {
    return this.request.body
  }

  get answer(): unknown {
    return this.reply?.body
  }
}
