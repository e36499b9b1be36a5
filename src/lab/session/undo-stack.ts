import type { ScheduledCommand } from '../language/command.ts'

/** A command that the learner issued at `atUs`, just before the event with the index `atEventIndex`. */
export interface UndoStackEntry {
  readonly command: ScheduledCommand
  readonly atUs: number
  readonly atEventIndex: number
  /** The entry below this one. */
  readonly previous: UndoStackEntry | null
  /** 0 at the bottom. */
  readonly stackIndex: number
}

/**
 * The commands that the learner has issued in a session, for undo and redo. The stack is an immutable linked list, so
 * earlier sessions and snapshots share its older commands.
 */
export interface UndoStack {
  /** The latest command that has not been undone, if any. */
  readonly last: UndoStackEntry | null
  /** The redo stack, with the next command to restore at the end. */
  readonly undone: readonly UndoStackEntry[]
}

export const EMPTY_UNDO_STACK: UndoStack = { last: null, undone: [] }

/** `last` and all the commands issued before it, oldest first. */
export const commandsUpTo = (last: UndoStackEntry | null): readonly UndoStackEntry[] => {
  const commands: UndoStackEntry[] = []
  for (let command = last; command !== null; command = command.previous) commands.push(command)
  return commands.reverse()
}

/**
 * The undo stack after the learner issues a command: its `entry` lies on top of `previous`, and there is nothing to
 * redo.
 */
export const undoStackWithNewCommand = (
  previous: UndoStackEntry | null,
  entry: Omit<UndoStackEntry, 'previous' | 'stackIndex'>,
): UndoStack => ({
  last: { ...entry, previous, stackIndex: previous === null ? 0 : previous.stackIndex + 1 },
  undone: [],
})

/** Moves the latest command to the redo stack. Returns the same object if there is nothing to undo. */
export const undoLastCommand = (stack: UndoStack): UndoStack =>
  stack.last === null ? stack : { last: stack.last.previous, undone: [...stack.undone, stack.last] }

/** Restores the command that was undone last. Returns the same object if there is nothing to redo. */
export const redoLastCommand = (stack: UndoStack): UndoStack => {
  const last = stack.undone.at(-1)
  return last === undefined ? stack : { last, undone: stack.undone.slice(0, -1) }
}
