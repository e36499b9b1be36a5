import type { MessageInfo } from '../../kernel/protocol.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { NOTE_TEXTS } from '../../kernel/trace-texts.ts'

/**
 * Whether a message is background traffic, which is hidden by default: a heartbeat, or any other upkeep that serves no
 * client operation. Requests, replies and election messages are never background, even if they serve no operation.
 */
export const isBackgroundTraffic = ({ purpose, op }: MessageInfo): boolean =>
  purpose === 'heartbeat' ||
  (op === undefined && purpose !== 'election' && purpose !== 'request' && purpose !== 'reply')

/**
 * Whether an event is visible on the map: a message is sent, delivered or lost, an operation starts or completes, a
 * fault or repair is applied (`act`), a node's status changes, or a node applies a write (an `applied` note in the
 * trace). Heartbeats and other background traffic count only if `showBackgroundTraffic` is set.
 */
export const isEventVisibleOnMap = ({ cause, effects }: TraceEvent, showBackgroundTraffic: boolean): boolean => {
  if (cause.type === 'act' || cause.type === 'invoke') return true
  if (cause.type === 'deliver' && (showBackgroundTraffic || !isBackgroundTraffic(cause.message.info))) return true
  return effects.some(effect => {
    if (effect.type === 'sent' || effect.type === 'lost')
      return showBackgroundTraffic || !isBackgroundTraffic(effect.message.info)
    return (
      effect.type === 'completed' ||
      effect.type === 'status' ||
      (effect.type === 'note' && effect.text === NOTE_TEXTS.applied)
    )
  })
}
