import { canonicalJson, type Json } from '../../kernel/json.ts'
import type { TraceEvent } from '../../kernel/trace.ts'
import { runLab } from '../run/run-lab.ts'
import { LabSession } from './session.ts'

export interface Counterfactual {
  /** The run without the command, played up to the same simulated time as the original. */
  readonly without: LabSession
  /** Ignores the events that the command itself produced. Null if the runs have not differed so far. */
  readonly divergesAtUs: number | null
}

/** Leaves out event indexes, including a message's `sentAt`, because the command's own events shift them. */
const comparisonKey = (event: TraceEvent | undefined): string | undefined =>
  event &&
  canonicalJson({ atUs: event.atUs, cause: event.cause, effects: event.effects } as unknown as Json).replaceAll(
    /"sentAt":\d+/g,
    '"sentAt":0',
  )

/**
 * The two runs differ only in what the command caused, because each random sample is keyed by its purpose rather than
 * drawn from a shared sequence.
 */
export const counterfactualWithoutCommand = (session: LabSession, commandIndex: number): Counterfactual => {
  const { lab, seed, nowUs, commands, initialSettings: settings } = session
  const remaining = commands.toSpliced(commandIndex, 1)
  const without = LabSession.create(lab, { seed, settings, commands: remaining }).advanceTo(nowUs)
  // Simulate both versions from the start to compare their full traces, because a session keeps only recent events.
  const runWith = (script: typeof commands) =>
    runLab(
      lab,
      { seed, settings, commands: script, untilUs: nowUs },
      { trace: true, tracksGoalsAndLinearizability: false, findings: [] },
    )
  const full = runWith(commands)
  const logEntry = full.commandLog.find(entry => entry.command === commands[commandIndex])
  // Ignore the command's own events, such as the crash itself, so that the first difference is one of its consequences.
  const traceWith = full.trace.filter(event => !logEntry?.events.includes(event.index))
  const traceWithout = runWith(remaining).trace
  for (let k = 0; k < Math.max(traceWith.length, traceWithout.length); k++) {
    const [left, right] = [traceWith[k], traceWithout[k]]
    if (comparisonKey(left) === comparisonKey(right)) continue
    const atUs = Math.min(left?.atUs ?? Number.MAX_SAFE_INTEGER, right?.atUs ?? Number.MAX_SAFE_INTEGER)
    return { without, divergesAtUs: atUs }
  }
  return { without, divergesAtUs: null }
}
