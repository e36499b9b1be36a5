import { graphemeStart, truncateText } from '../kernel/graphemes.ts'
import { canonicalJson, type Json } from '../kernel/json.ts'
import type { Operation } from '../kernel/operation.ts'
import { casInput, isCasMismatch, mutexOperationOf } from './model.ts'
import { type TransactionAccess, transactionAccessesOf } from './transaction.ts'

export interface TimeFormat {
  /** A phrase like `at 1.42 s`, or `at line 17` where line numbers stand in for times. */
  at(time: number): string
}

/** Shows two decimals, or three if two are not exact. */
export const SECONDS_TIME_FORMAT: TimeFormat = {
  at: us => {
    const seconds = us / 1e6
    const short = seconds.toFixed(2)
    return `at ${Math.abs(Number(short) - seconds) < 5e-7 ? short : seconds.toFixed(3)} s`
  },
}

const unprintable = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu
const MAX_TEXT_LENGTH = 60
const TAIL_LENGTH = 11

/** Makes untrusted data safe to show on one line. For prose, use `sanitize` in `tui/`, which keeps newlines. */
export const replaceUnprintable = (text: string): string => text.replace(unprintable, '\u00b7')

/** Makes untrusted text safe and short enough to quote in a message. */
export const sanitizeAndElideMiddle = (text: string): string => {
  const safe = replaceUnprintable(text)
  if (safe.length <= MAX_TEXT_LENGTH) return safe
  const tail = safe.slice(-2 * TAIL_LENGTH)
  return truncateText(safe, MAX_TEXT_LENGTH, `\u2026${tail.slice(graphemeStart(tail, TAIL_LENGTH))}`)
}

/** A single word gets no quotes, and a string or set that is already spelled as EDN stays as it is. */
export const formatHistoryValue = (value: Json | undefined): string => {
  if (value === null || value === undefined) return 'nil'
  if (typeof value === 'string')
    return sanitizeAndElideMiddle(/^(?:[\w.:-]+|".*"|#\{.*\})$/.test(value) ? value : JSON.stringify(value))
  return sanitizeAndElideMiddle(canonicalJson(value))
}

/** `alice` becomes `Alice`, and `3` becomes `Process 3`. If you have the node's lab, prefer `displayNameOf`. */
export const formatNodeId = (id: string): string => {
  if (/^\d+$/.test(id)) return `Process ${id}`
  const safe = sanitizeAndElideMiddle(id)
  // An id like n4 keeps the spelling that it has on the map.
  return /\d/.test(safe) ? safe : safe.charAt(0).toUpperCase() + safe.slice(1)
}

const describeAccess = ({ f, key, value, incrementBy }: TransactionAccess): string =>
  incrementBy === undefined
    ? `${f === 'w' ? 'write' : 'read'} ${sanitizeAndElideMiddle(key)}=${formatHistoryValue(value)}`
    : `add ${formatHistoryValue(incrementBy ?? 1)} to ${sanitizeAndElideMiddle(key)}`

/** The rest of a sentence that starts with the client: `read 1`, `wrote 2`. */
export const describeOperation = (op: Operation): string => {
  const isIndeterminate = op.outcome === 'unknown'
  switch (op.kind) {
    case 'read':
    case 'get':
      return isIndeterminate
        ? 'asked to read'
        : `read ${op.kind === 'get' ? formatHistoryValue(op.output ?? '') : formatHistoryValue(op.output)}`
    case 'write':
    case 'put':
      return `${isIndeterminate ? 'asked to write' : 'wrote'} ${formatHistoryValue(op.input)}`
    case 'append':
      return `${isIndeterminate ? 'asked to append' : 'appended'} ${formatHistoryValue(op.input)}`
    case 'add':
      return `${isIndeterminate ? 'asked to add' : 'added'} ${formatHistoryValue(op.input)}`
    case 'cas': {
      const mutexOperation = mutexOperationOf(op)
      if (mutexOperation === 'acquire') return isIndeterminate ? 'asked for the lock' : 'acquired the lock'
      if (mutexOperation === 'release') return isIndeterminate ? 'asked to release the lock' : 'released the lock'
      const { from, to } = casInput(op)
      if (isCasMismatch(op)) return `found something other than ${formatHistoryValue(from)} (a cas that failed)`
      return `${isIndeterminate ? 'asked to swap' : 'swapped'} ${formatHistoryValue(from)} for ${formatHistoryValue(to)}`
    }
    case 'txn':
      return `${isIndeterminate ? 'asked for' : 'committed'} a transaction (${transactionAccessesOf(op)
        .map(describeAccess)
        .join(', ')})`
  }
}
