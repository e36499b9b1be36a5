import { expandKeyPress } from '../definition/key-press.ts'
import type { ScheduledCommand } from '../language/command.ts'
import { isImmediate } from '../run/run-commands.ts'
import type { CommandLogEntry } from '../run/run-state.ts'
import type { RunView } from '../run/run-view.ts'

/** One command of a story, with its time in the run. A key of the lab may stand for several. */
export interface Step extends Pick<CommandLogEntry, 'command' | 'state' | 'refusal' | 'atUs' | 'events'> {
  /** The command as it was issued, which is the key press if there is one. */
  readonly issued: ScheduledCommand
}

export const stepsOf = ({ lab, commandLog }: RunView): readonly Step[] =>
  commandLog.flatMap(entry => {
    const { command, parentId } = entry
    if (parentId !== null) return { ...entry, issued: commandLog.find(({ id }) => id === parentId)!.command }
    // A key's delayed commands have entries of their own.
    return expandKeyPress(lab, command.do)
      .filter(isImmediate)
      .map(part => ({ ...entry, issued: command, command: { do: part.do, when: command.when } }))
  })

export interface DoneStep extends Step {
  readonly atUs: number
}

/** Oldest first. */
export const doneStepsOf = (view: RunView): readonly DoneStep[] =>
  stepsOf(view)
    .filter((step): step is DoneStep => step.state === 'done')
    .sort((a, b) => a.atUs - b.atUs)
