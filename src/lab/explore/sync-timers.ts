import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { World } from '../../sim/world.ts'

const PREFIX = '#sync '

/**
 * The name of the timer by which the model checker represents an unfinished disk sync (fsync). `position` is the sync's
 * place among the node's unfinished syncs, 0 for the oldest.
 *
 * The name does not depend on how many syncs have already finished, so that the model checker can recognise a state
 * that it has visited before.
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
 * Converts a node's unfinished disk syncs (fsync) in the simulator into timers for the model checker, oldest first.
 * Each result has the timer's name, the `disk` contents that the sync makes durable, and the time at which the sync
 * ends.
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
