import type { Call, Message } from '../../../lessons/exercises/netsplit-judge.d.ts'

type Header = Pick<Packet, 'kind' | 'from' | 'to' | 'type' | 'json' | 'atMs' | 'origin' | 'line' | 'call'>

/** A message between machines. Its body travels as text, so that machines share nothing. */
export class Packet implements Message {
  declare readonly kind: Message['kind']
  declare readonly from: string
  declare readonly to: string
  declare readonly type: string
  declare readonly json: string
  declare readonly atMs: number
  /** The request, event or start of a machine that led to it. */
  declare readonly origin: string
  /** The line of the solution that sent it, in a recorded run. */
  declare readonly line: number | null
  /** The call that it answers. */
  declare readonly call: Packet | null
  receivedMs: number | null = null

  constructor(header: Header) {
    Object.assign(this, header)
  }

  get body(): unknown {
    return JSON.parse(this.json)
  }

  get bytes(): number {
    return Buffer.byteLength(this.type) + Buffer.byteLength(this.json)
  }
}

/** A call and what came of it. Bodies are only parsed if a rule looks at them. */
export class Exchange implements Call {
  readonly from: string
  readonly to: string
  readonly type: string
  readonly atMs: number
  readonly request: Packet
  reply: Packet | null = null
  endMs: number | null = null
  outcome: Call['outcome'] = 'open'

  constructor(request: Packet) {
    this.from = request.from
    this.to = request.to
    this.type = request.type
    this.atMs = request.atMs
    this.request = request
  }

  end(atMs: number, reply: Packet | null): void {
    this.endMs = atMs
    this.reply = reply
    this.outcome = reply === null ? 'timeout' : reply.kind === 'answer' ? 'ok' : 'refused'
  }

  get body(): unknown {
    return this.request.body
  }

  get answer(): unknown {
    return this.reply?.body
  }
}
