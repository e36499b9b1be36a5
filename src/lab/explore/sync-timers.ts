import type { NodeId } from '../../kernel/ids.ts'
import type { Json } from '../../kernel/json.ts'
import type { World } from '../../sim/world.ts'

const PREFIX = '#sync '

/**
 * The name of the timer by which the model checker represents an unfinished disk sync. `position` is 0 for the node's
 * oldest sync, so the name changes as older ones finish. Syncs overlap, but finish in order.
 */
export const syncTimerName = (position: number): string => `${PREFIX}${position}`

/**
 * The name of the timer that represents a node's oldest disk sync. Syncs finish in order, so only this one can fire.
 */
export const OLDEST_SYNC_TIMER = syncTimerName(0)

/** Whether this timer name represents a disk sync that has to wait for an older one. */
export const isQueuedSync = (timer: string): boolean => timer !== OLDEST_SYNC_TIMER && timer.startsWith(PREFIX)

/** A node's unfinished disk syncs in the simulator, oldest first, each with its `timer` name in the model checker. */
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
