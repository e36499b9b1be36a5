import type { Call, Message } from '../../../lessons/exercises/netsplit-judge.d.ts'

type PacketFields = Pick<
  ExercisePacket,
  'kind' | 'from' | 'to' | 'type' | 'json' | 'atMs' | 'originId' | 'line' | 'call'
>

/** The body travels as JSON text, so that machines share no objects. */
export class ExercisePacket implements Message {
  readonly kind: Message['kind']
  readonly from: string
  readonly to: string
  /** The name that selects the receiver's handler, such as 'charge'. A reply has the type of its call. */
  readonly type: string
  readonly json: string
  readonly atMs: number
  /** The id of the request ('r3'), fault ('outage') or machine start ('n1') that ultimately caused this packet. */
  readonly originId: string
  /** The line of the solution that sent the message. Null unless the run is recorded. */
  readonly line: number | null
  /** The packet that this packet replies to, or null if this packet is not a reply. */
  readonly call: ExercisePacket | null
  /** When the packet's first copy arrived, or null if no copy has arrived. */
  receivedMs: number | null = null
  /**
   * The reply that was sent to this call, whether or not it arrived. If the call was handled twice, a successful reply
   * takes precedence over an error reply.
   */
  reply: ExercisePacket | null = null
  /** Null if the packet never entered the network, because its link was cut or it stayed on its machine. */
  fate: SampledPacketFate | null = null

  constructor(fields: PacketFields) {
    this.kind = fields.kind
    this.from = fields.from
    this.to = fields.to
    this.type = fields.type
    this.json = fields.json
    this.atMs = fields.atMs
    this.originId = fields.originId
    this.line = fields.line
    this.call = fields.call
  }

  get body(): unknown {
    return JSON.parse(this.json)
  }

  get bytes(): number {
    return Buffer.byteLength(this.type) + Buffer.byteLength(this.json)
  }
}

export interface PacketFate {
  baseLatencyMs: number
  isLost: boolean
  /** The delay that faults add to `baseLatencyMs`. */
  extraDelayMs: number
  /** The delay of each duplicate, on top of `baseLatencyMs`. */
  duplicateDelaysMs: number[]
}

export interface SampledPacketFate extends PacketFate {
  readonly injectionPointId: string
}

/** One `machine.call`, from its request to a reply or a timeout. */
export class ExerciseCall implements Call {
  readonly from: string
  readonly to: string
  readonly type: string
  readonly atMs: number
  readonly request: ExercisePacket
  /** Null until a reply reaches the caller, whereas `request.reply` is set even if the reply is lost. */
  receivedReply: ExercisePacket | null = null
  endMs: number | null = null
  outcome: Call['outcome'] = 'open'

  constructor(request: ExercisePacket) {
    this.from = request.from
    this.to = request.to
    this.type = request.type
    this.atMs = request.atMs
    this.request = request
  }

  /** `reply` is null after a timeout. */
  end(atMs: number, reply: ExercisePacket | null): void {
    this.endMs = atMs
    this.receivedReply = reply
    this.outcome = reply === null ? 'timeout' : reply.kind === 'answer' ? 'ok' : 'refused'
  }

  /**
   * This call as its receiver saw it. If a reply was sent but the caller never got it, because it was lost or late, the
   * result is a copy that ends with that reply. Safety rules need this view, because such a call may have taken effect.
   */
  asSeenByServer(): ExerciseCall {
    const { reply } = this.request
    if (this.receivedReply !== null || reply === null) return this
    const served = new ExerciseCall(this.request)
    served.end(reply.atMs, reply)
    return served
  }

  get body(): unknown {
    return this.request.body
  }

  /** The body of the reply, even if the receiver declined the call with `machine.refuse`. */
  get answer(): unknown {
    return this.receivedReply?.body
  }
}
