import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { World } from '../../sim/world.ts'

const PREFIX = '#sync '

/**
 * The model checker treats an unfinished disk sync as a timer, since both end after a delay. Returns that timer's name.
 * `position` counts from 0 for the node's oldest sync. Syncs overlap, but finish in order.
 */
export const syncTimerName = (position: number): string => `${PREFIX}${position}`

/** The model checker treats an unfinished disk sync as a timer. This timer belongs to the sync that finishes next. */
export const OLDEST_SYNC_TIMER = syncTimerName(0)

/** Whether the timer models a disk sync that cannot finish yet, because an older sync is unfinished. */
export const isQueuedSync = (timer: string): boolean => timer !== OLDEST_SYNC_TIMER && timer.startsWith(PREFIX)

/**
 * A node's unfinished disk syncs in the simulator, oldest first. The model checker treats each sync as a timer, whose
 * name is in `timer`.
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
    .map((sync, position) => ({ ...sync, timer: syncTimerName(position) }))
