import { assertNever } from '../kernel/assert-never.ts'
import type { MessageId } from '../kernel/ids.ts'
import { copyJson } from '../kernel/json.ts'
import type { TraceCause } from '../kernel/trace.ts'
import { garble } from './garble.ts'
import { sendDuplicate } from './network.ts'
import { heapRemoveAt } from './queue.ts'
import { type ActionRefusal, refuse } from './refusal.ts'
import type { SimAction } from './spec.ts'
import { compiledNodeOf, type StepContext, scheduleEvent } from './step.ts'
import type { Envelope, HeldMessage } from './world.ts'

type MessageAction = Extract<SimAction, { readonly act: 'message' }>

interface MessageHandle extends HeldMessage {
  readonly isHeld: boolean
  remove(): void
  /** Does not change when the message arrives. */
  replace(envelope: Envelope): void
}

/** Holding stops a message in mid-flight. Once released, it arrives after the travel time that it had left. */
export const applyMessageAction = (step: StepContext, action: MessageAction): TraceCause | ActionRefusal => {
  const found = locateMessage(step, action.message)
  if (found === undefined) return refuse(`The message ${action.message} is not under way.`, { kind: 'no-message' })
  const { envelope, remainingUs, isHeld } = found
  const { world } = step
  switch (action.do) {
    case 'hold':
      if (isHeld) return refuse(`The message ${action.message} is held already.`, { kind: 'already-held' })
      found.remove()
      world.held.push({ envelope, remainingUs })
      break
    case 'release':
      if (!isHeld) return refuse(`The message ${action.message} is not held.`, { kind: 'not-held' })
      found.remove()
      scheduleEvent(step, world.nowUs + remainingUs, { type: 'deliver', node: envelope.record.to, envelope })
      break
    case 'deliver':
      found.remove()
      scheduleEvent(step, world.nowUs, { type: 'deliver', node: envelope.record.to, envelope })
      break
    case 'drop':
      found.remove()
      step.effects.push({ type: 'lost', message: envelope.record, reason: 'dropped' })
      break
    case 'duplicate': {
      const duplicateCount = envelope.duplicateCount + 1
      found.replace({ ...envelope, duplicateCount })
      sendDuplicate(step, envelope.record, copyJson(envelope.content), duplicateCount, world.nowUs)
      break
    }
    case 'garble': {
      const content = garble(copyJson(envelope.content))
      if (content === undefined)
        return refuse(`The message ${action.message} has no content to garble.`, { kind: 'no-content' })
      const info = compiledNodeOf(step, envelope.record.from).protocol.describe(content)
      found.replace({ ...envelope, content, record: { ...envelope.record, info } })
      break
    }
    default:
      assertNever(action.do)
  }
  const label = `${action.do} ${envelope.record.info.label} (${action.message})`
  return { type: 'act', kind: `message-${action.do}`, label, nodes: [], links: [], messages: [action.message] }
}

const locateMessage = (step: StepContext, id: MessageId): MessageHandle | undefined => {
  const { world } = step
  const { queue } = world
  const at = queue.findIndex(({ event }) => event.type === 'deliver' && event.envelope.record.id === id)
  const entry = queue[at]
  if (entry !== undefined && entry.event.type === 'deliver') {
    const { event } = entry
    return {
      envelope: event.envelope,
      remainingUs: entry.us - world.nowUs,
      isHeld: false,
      remove: () => heapRemoveAt(queue, at),
      replace: envelope => {
        queue[at] = { ...entry, event: { ...event, envelope } }
      },
    }
  }
  const heldIndex = world.held.findIndex(({ envelope }) => envelope.record.id === id)
  const held = world.held[heldIndex]
  if (held === undefined) return undefined
  const { envelope, remainingUs } = held
  return {
    envelope,
    remainingUs,
    isHeld: true,
    remove: () => world.held.splice(heldIndex, 1),
    replace: changed => {
      world.held[heldIndex] = { envelope: changed, remainingUs }
    },
  }
}
