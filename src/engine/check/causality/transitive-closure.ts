export interface TransitiveClosure {
  readonly vertexOnCycle: number | undefined
  /** Whether a path of one or more edges exists. Valid only if `vertexOnCycle` is undefined. */
  hasPath(from: number, to: number): boolean
}

/** `order` leaves out every vertex that can be reached from a cycle. */
const sortTopologically = (
  preds: readonly (readonly number[])[],
): { readonly order: readonly number[]; readonly vertexOnCycle: number | undefined } => {
  const succs: number[][] = preds.map(() => [])
  const waiting = preds.map((list, vertex) => {
    for (const pred of list) succs[pred]?.push(vertex)
    return list.length
  })
  const order = waiting.flatMap((count, vertex) => (count === 0 ? [vertex] : []))
  for (const vertex of order) {
    for (const next of succs[vertex] ?? []) {
      waiting[next] = (waiting[next] as number) - 1
      if (waiting[next] === 0) order.push(next)
    }
  }
  const unsorted = waiting.findIndex(count => count > 0)
  if (unsorted < 0) return { order, vertexOnCycle: undefined }
  // An unsorted vertex may merely be downstream of a cycle, so follow its unsorted predecessors until one repeats.
  const seen = new Set<number>()
  let at = unsorted
  while (!seen.has(at)) {
    seen.add(at)
    at = (preds[at] ?? []).find(pred => (waiting[pred] as number) > 0) ?? at
  }
  return { order, vertexOnCycle: at }
}

/** `preds[v]` lists the direct predecessors of vertex `v`. Each vertex's ancestors are kept as a bit set. */
export const transitiveClosureOf = (preds: readonly (readonly number[])[]): TransitiveClosure => {
  const words = Math.ceil(preds.length / 32)
  const bits = new Uint32Array(words * preds.length)
  const { order, vertexOnCycle } = sortTopologically(preds)
  for (const vertex of order) {
    for (const pred of preds[vertex] ?? []) {
      for (let word = 0; word < words; word += 1) {
        bits[vertex * words + word] = (bits[vertex * words + word] as number) | (bits[pred * words + word] as number)
      }
      const at = vertex * words + (pred >> 5)
      bits[at] = (bits[at] as number) | (1 << (pred & 31))
    }
  }
  return {
    vertexOnCycle,
    hasPath: (from, to) => (((bits[to * words + (from >> 5)] as number) >>> (from & 31)) & 1) === 1,
  }
}
