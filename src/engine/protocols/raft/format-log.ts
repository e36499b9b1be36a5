import { scalarTextOrEmpty } from '../shared/call-message.ts'
import { entryAt, lastLogIndex } from './log.ts'
import type { RaftEntry } from './messages.ts'
import type { RaftDisk } from './state.ts'

/** The number of entries that fit on two lines of a node's card on the map. */
const MAX_ENTRIES_SHOWN = 5

/** The term followed by the value: `2A`, or `2:5` for a number. A no-op shows only its term. */
const formatEntry = ({ term, command }: RaftEntry): string => {
  if (command === null) return String(term)
  const value = scalarTextOrEmpty(command.input) || command.kind
  return typeof command.input === 'number' ? `${term}:${value}` : `${term}${value}`
}

/** `to` is inclusive. */
export const formatEntriesForCard = (disk: RaftDisk, from: number, to: number): string[] =>
  disk.log.slice(from - disk.lastDiscardedIndex - 1, to - disk.lastDiscardedIndex).map(formatEntry)

/**
 * Formats the end of a log, with the committed entries in brackets. For example, `[1 1A] 2` is a committed no-op and a
 * committed write of A, both in term 1, followed by an uncommitted no-op in term 2. A leading `..` stands for earlier
 * entries that are left out.
 */
export const formatRaftLogTail = (disk: RaftDisk, commitIndex: number): string => {
  const last = lastLogIndex(disk)
  const lastHidden = Math.max(disk.lastDiscardedIndex, last - MAX_ENTRIES_SHOWN)
  let text = commitIndex > 0 ? '[' : ''
  if (lastHidden > 0) text += commitIndex > 0 && commitIndex <= lastHidden ? '..] ' : '..'
  for (let index = lastHidden + 1; index <= last; index += 1)
    text += formatEntry(entryAt(disk, index) as RaftEntry) + (index === commitIndex ? '] ' : ' ')
  return text.trimEnd() || 'empty'
}
