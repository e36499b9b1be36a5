import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { World } from '../../sim/world.ts'

const PREFIX = '#sync '

/**
 * The model checker treats an unfinished disk sync (fsync) as a timer that fires when the sync finishes. This is the
 * name of that timer. `position` is the sync's place among the node's unfinished syncs, 0 for the oldest.
 *
 * When a sync finishes, `RecordingOutbox.finishSync` renumbers the others. With fixed ids, two otherwise equal states
 * would differ just because more syncs had come before in one of them.
 */
export const diskSyncTimerName = (position: number): string => `${PREFIX}${position}`

/**
 * The name of the model checker's timer that fires when a node's oldest unfinished disk sync (fsync) finishes.
 * Unfinished syncs are renumbered whenever one finishes, so the oldest is always number 0.
 */
export const OLDEST_DISK_SYNC_TIMER_NAME = diskSyncTimerName(0)

/**
 * Whether the timer stands for a disk sync (fsync) that has to wait for an older sync. The model checker represents
 * each unfinished sync as a timer. A node's syncs finish in order, so only the timer of its oldest sync may fire.
 */
export const isBlockedDiskSyncTimer = (timer: string): boolean =>
  timer !== OLDEST_DISK_SYNC_TIMER_NAME && timer.startsWith(PREFIX)

/**
 * A node's unfinished disk syncs in the simulator, oldest first. The model checker has no event for the end of a sync
 * and uses a timer instead, so each sync comes with the name for its `timer`.
 */
export const pendingSyncs = (
  { queue }: World,
  node: NodeId,
): readonly { readonly timer: string; readonly disk: Json; readonly doneUs: number }[] =>
  queue
    .toSorted((a, b) => a.us - b.us || a.seq - b.seq)
    .flatMap(({ us, event }) =>
      event.type === 'synced' && event.node === node ? [{ disk: event.disk, doneUs: us }] : [],
    )
    .map((sync, position) => ({ ...sync, timer: diskSyncTimerName(position) }))
