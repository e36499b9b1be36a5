import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { World } from '../../sim/world.ts'

const PREFIX = '#sync '

/**
 * The name of the timer that stands for an unfinished disk sync. The model checker has no separate event for the end of
 * a sync, and uses a timer instead. `position` is 0 for the node's oldest sync, so the name changes as older syncs
 * finish. Syncs overlap, but finish in order.
 */
export const diskSyncTimerName = (position: number): string => `${PREFIX}${position}`

/** Of a node's sync timers, only this one can fire, because syncs finish in order. */
export const OLDEST_DISK_SYNC_TIMER_NAME = diskSyncTimerName(0)

/** Whether the timer stands for a disk sync that has to wait for an older one. */
export const isBlockedDiskSyncTimer = (timer: string): boolean =>
  timer !== OLDEST_DISK_SYNC_TIMER_NAME && timer.startsWith(PREFIX)

/** A node's unfinished disk syncs in the simulator, oldest first, each with its `diskSyncTimerName`. */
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
