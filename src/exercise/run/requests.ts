import type { Run } from '../../../lessons/exercises/netsplit-judge.d.ts'
import type { Cluster } from './cluster.ts'
import type { PlannedRequest } from './plan.ts'

/** Hands the requests of a plan to the clients, and keeps track of those that are unfinished. */
export class Requests {
  readonly begun: (Run['requests'][number] & PlannedRequest)[] = []
  /** Due and unfinished, oldest first. */
  #open: PlannedRequest[] = []
  readonly #cluster: Cluster

  constructor(cluster: Cluster) {
    this.#cluster = cluster
  }

  get areFinished(): boolean {
    return this.#open.length === 0
  }

  schedule(requests: readonly PlannedRequest[]): void {
    const cluster = this.#cluster
    for (const request of requests)
      cluster.at(cluster.nowMs + (request.atMs ?? 0), () => {
        if (cluster.world.nodes[request.by]?.status === 'down') return
        const mustWait = this.#firstInQueue(request.by) !== undefined
        this.#open.push(request)
        if (!mustWait) this.#begin(request)
      })
  }

  /** A client that crashes never finishes its requests. */
  abandon(client: string): void {
    this.#open = this.#open.filter(({ by }) => by !== client)
  }

  #firstInQueue(client: string): PlannedRequest | undefined {
    return this.#cluster.exercise.machines[client]?.oneAtATime ? this.#open.find(({ by }) => by === client) : undefined
  }

  #begin(request: PlannedRequest): void {
    const cluster = this.#cluster
    const { id, by, type, body } = request
    const seen: Requests['begun'][number] = { ...request, atMs: cluster.nowMs, endMs: null, result: undefined }
    this.begun.push(seen)
    cluster.recorder?.happening('request', by, type, body)
    const done = (result: unknown): void => {
      seen.endMs = cluster.nowMs
      seen.result = result
      // The gap keeps a client's consecutive operations from looking concurrent.
      cluster.at(cluster.nowMs + 1, () => {
        this.#open = this.#open.filter(other => other !== request)
        const next = this.#firstInQueue(by)
        if (next !== undefined) this.#begin(next)
      })
    }
    cluster.prompt(by, { id, type, body, done })
  }
}
