import type { Json, JsonObject } from '../kernel/json.ts'

/** Addresses, sequence numbers and types are never garbled. */
const PAYLOAD_FIELDS = new Set(['body', 'value', 'values', 'input', 'output'])

const flipLowestBit = (value: Json): Json | undefined => {
  if (typeof value === 'boolean') return !value
  if (typeof value === 'number' && Number.isSafeInteger(value)) return value % 2 === 0 ? value + 1 : value - 1
  if (typeof value !== 'string' || value === '') return undefined
  const last = value.length - 1
  return value.slice(0, last) + String.fromCharCode(value.charCodeAt(last) ^ 1)
}

/**
 * A copy of the message with one bit flipped in its payload. Undefined if no payload holds a boolean, an integer or a
 * non-empty string. Only recursive calls pass `isPayload`.
 */
export const garble = (message: Json, isPayload = false): Json | undefined => {
  if (message === null || typeof message !== 'object') return isPayload ? flipLowestBit(message) : undefined
  for (const [name, value] of Object.entries(message as JsonObject)) {
    const isInPayload = isPayload || PAYLOAD_FIELDS.has(name)
    const garbled = value === undefined ? undefined : garble(value, isInPayload)
    if (garbled === undefined) continue
    if (!Array.isArray(message)) return { ...message, [name]: garbled }
    return message.map((item, at) => (String(at) === name ? garbled : item))
  }
  return undefined
}
