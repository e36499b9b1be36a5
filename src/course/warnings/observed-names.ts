import type { TraceEvent } from '../../kernel/trace.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { parseScript } from '../../lab/language/script-text.ts'
import { createRun } from '../../lab/run/create-run.ts'
import type { RunInputs } from '../../lab/run/run-state.ts'
import { RunView } from '../../lab/run/run-view.ts'
import { advanceRunByOneEvent } from '../../lab/run/scheduler.ts'

/**
 * The names of the facts, data keys, notes and faults that turned up while a lab was simulated. The names used in the
 * lab file are compared with these to find typos.
 */
export interface ObservedNames {
  /** The labels of the values that nodes report for their cards. */
  readonly facts: Set<string>
  /** The data keys that nodes stored or clients asked for. */
  readonly keys: Set<string>
  /** The texts of the notes that protocols wrote into the trace. */
  readonly notes: Set<string>
  /** The kinds of fault that occurred, such as `crash`. */
  readonly faults: Set<string>
}

/**
 * Returns the inputs of every run that a lab file describes:
 * - the solution and the wrong attempts of each goal;
 * - the run of each prediction;
 * - the runs of each claim, with one variant per choice of knob settings;
 * - each scenario of a `hold` puzzle, with the knob settings of the puzzle's solution and of each wrong attempt.
 */
export const runsDeclaredIn = ({ goals, predictions, claims, puzzle }: Lab): readonly RunInputs[] => [
  ...goals.flatMap(({ solution, wrongAttempts }) => [solution, ...wrongAttempts]),
  ...predictions.map(({ run }) => run),
  ...claims.flatMap(({ variants }) => variants),
  ...(puzzle ? [puzzle.solution, ...puzzle.wrongAttempts] : []).flatMap(({ settings }) =>
    (puzzle?.scenarios ?? []).map(({ run }) => ({ ...run, settings: { ...settings, ...run.settings } })),
  ),
]

/**
 * Generates runs that press each of the lab's `keys` once, to discover facts and notes that appear only after a key
 * press. There is one run with the initial settings, and one for each value of each knob.
 */
const keyPressRunsOf = ({ keys, knobs, names, openAtMs, untilUs }: Lab): readonly RunInputs[] => {
  const gapMs = Math.max(0, untilUs / 1000 - openAtMs) / (keys.length + 1)
  const presses = keys.map(({ letter }, index) => `${letter}@${Math.round(openAtMs + (index + 0.5) * gapMs)}`)
  const commands = parseScript(presses.join(' '), names)
  const settings = knobs.flatMap(({ name, values }) => values.map(value => ({ [name]: value.name })))
  return [{}, ...settings].map(setting => ({ settings: setting, commands }))
}

const recordNames = (names: ObservedNames, { cause, effects }: TraceEvent, run: RunView): void => {
  if (cause.type === 'act') names.faults.add(cause.kind.replace('message-', ''))
  if (cause.type === 'invoke') names.keys.add(cause.request.key)
  for (const effect of effects) if (effect.type === 'note') names.notes.add(effect.text)
  for (const node of cause.type === 'act' ? cause.nodes : [cause.node]) {
    const { facts, values, clockCorrectionUs } = run.view(node)
    for (const { label } of facts) names.facts.add(label)
    for (const key of Object.keys(values)) names.keys.add(key)
    // Treat `clock` as a known key, so that the placeholder `{clock}` on a card does not cause an unknown-name warning.
    if (clockCorrectionUs !== undefined) names.keys.add('clock')
  }
}

/** Bounds the time that a lab with a very long run takes to check. */
const MAX_EVENTS_PER_RUN = 100_000

const observeRun = (names: ObservedNames, lab: Lab, inputs: RunInputs): void => {
  const untilUs = inputs.untilUs ?? lab.untilUs
  const run = createRun(lab, { ...inputs, untilUs }, { findings: [], tracksGoalsAndLinearizability: false })
  for (let count = 0; count < MAX_EVENTS_PER_RUN; count++) {
    const event = advanceRunByOneEvent(run, untilUs)
    if (event === undefined) return
    recordNames(names, event, new RunView(run))
  }
}

/**
 * Simulates a lab and returns the fact labels, data keys, notes and fault kinds that occur. The caller uses the result
 * to find misspelt names in the lab file.
 *
 * `extraRuns` are simulated in addition to the runs that the lab file describes. To save time, no further run is
 * started once `isEnough` returns true.
 */
export const collectNamesBySimulating = (
  lab: Lab,
  extraRuns: readonly RunInputs[],
  isEnough: (names: ObservedNames) => boolean,
): ObservedNames => {
  const names: ObservedNames = { facts: new Set(), keys: new Set(), notes: new Set(), faults: new Set() }
  // Also try a network that loses many messages, because protocols report some facts and notes only when a reply fails
  // to arrive.
  const lossyLab: Lab = { ...lab, network: { ...lab.network, loss: 0.3 } }
  const trials = [
    ...[...runsDeclaredIn(lab), ...extraRuns, ...keyPressRunsOf(lab)].map(inputs => [lab, inputs] as const),
    ...keyPressRunsOf(lab).map(inputs => [lossyLab, inputs] as const),
  ]
  for (const [variant, inputs] of trials) {
    if (isEnough(names)) break
    observeRun(names, variant, inputs)
  }
  return names
}
