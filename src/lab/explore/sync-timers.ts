import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { World } from '../../sim/world.ts'

const PREFIX = '#sync '

/**
 * The name of the timer that stands for an unfinished disk sync. The model checker has no separate event for the end of
 * a sync, and uses a timer instead. `position` is 0 for the node's oldest sync, so the name changes as older syncs
 * finish. Syncs overlap, but finish in order.
 */
export const syncTimerName = (position: number): string => `${PREFIX}${position}`

/**
 * The name of the timer that represents a node's oldest disk sync. Syncs finish in order, so only this one can fire.
 */
export const OLDEST_SYNC_TIMER = syncTimerName(0)

/**
 * Whether the timer stands for a disk sync that has to wait for an older sync. The model checker represents each
 * unfinished sync by a timer, which fires when the sync ends.
 */
export const isQueuedSync = (timer: string): boolean => timer !== OLDEST_SYNC_TIMER && timer.startsWith(PREFIX)

/**
 * Lists a node's unfinished disk syncs in the simulator, oldest first. The model checker (explore.ts) represents each
 * sync by a timer that fires when the sync ends, and `timer` is the name of that timer.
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
