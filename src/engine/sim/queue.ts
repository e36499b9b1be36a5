import type { QueueEntry, ScheduledEvent } from './world.ts'

const isBefore = (a: QueueEntry, b: QueueEntry): boolean => a.us < b.us || (a.us === b.us && a.seq < b.seq)

const siftUp = (heap: QueueEntry[], from: number, entry: QueueEntry): void => {
  let at = from
  while (at > 0) {
    const parent = (at - 1) >> 1
    const above = heap[parent] as QueueEntry
    if (!isBefore(entry, above)) break
    heap[at] = above
    at = parent
  }
  heap[at] = entry
}

const siftDown = (heap: QueueEntry[], from: number, entry: QueueEntry): void => {
  const size = heap.length
  let at = from
  for (;;) {
    let child = 2 * at + 1
    if (child >= size) break
    if (child + 1 < size && isBefore(heap[child + 1] as QueueEntry, heap[child] as QueueEntry)) child++
    const below = heap[child] as QueueEntry
    if (!isBefore(below, entry)) break
    heap[at] = below
    at = child
  }
  heap[at] = entry
}

/** The event queue is a binary heap with the earliest entry first. */
export const heapPush = (heap: QueueEntry[], entry: QueueEntry): void => {
  heap.push(entry)
  siftUp(heap, heap.length - 1, entry)
}

export const heapPop = (heap: QueueEntry[]): QueueEntry | undefined => {
  const first = heap[0]
  const last = heap.pop()
  if (first !== last && last !== undefined) siftDown(heap, 0, last)
  return first
}

/** A pop and a push in a single pass through the heap. */
export const heapReplaceFirst = (heap: QueueEntry[], entry: QueueEntry): void => siftDown(heap, 0, entry)

export const heapRemoveAt = (heap: QueueEntry[], at: number): void => {
  const last = heap.pop()
  if (last === undefined || at >= heap.length) return
  const parent = (at - 1) >> 1
  if (at > 0 && isBefore(last, heap[parent] as QueueEntry)) siftUp(heap, at, last)
  else siftDown(heap, at, last)
}

/** Rebuilds the heap by Floyd's method. */
export const heapRemoveAll = (heap: QueueEntry[], shouldRemove: (due: ScheduledEvent) => boolean): void => {
  let kept = 0
  for (const entry of heap) if (!shouldRemove(entry.event)) heap[kept++] = entry
  heap.length = kept
  for (let at = (kept >> 1) - 1; at >= 0; at--) siftDown(heap, at, heap[at] as QueueEntry)
}
