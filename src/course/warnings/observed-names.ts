import type { TraceEvent } from '../../kernel/trace.ts'
import type { Lab } from '../../lab/definition/lab.ts'
import { parseScript } from '../../lab/language/script-text.ts'
import type { RunInputs } from '../../lab/run/run-state.ts'
import { RunView } from '../../lab/run/run-view.ts'
import { advanceRun } from '../../lab/run/scheduler.ts'
import { startRun } from '../../lab/run/start-run.ts'

/** The names that have come up in a lab's runs. */
export interface ObservedNames {
  readonly facts: Set<string>
  /** The keys of the data that nodes have stored or clients have asked for. */
  readonly keys: Set<string>
  /** The texts of the protocols' notes. */
  readonly notes: Set<string>
  /** The kinds of fault, such as `crash`. */
  readonly faults: Set<string>
}

/** The runs that the lab itself describes: those of its goals, predictions, claims and puzzle. */
export const describedRunsOf = ({ goals, predictions, claims, puzzle }: Lab): readonly RunInputs[] => [
  ...goals.flatMap(({ solution, wrongAttempts }) => [solution, ...wrongAttempts]),
  ...predictions.map(({ run }) => run),
  ...claims.flatMap(({ variants }) => variants),
  ...(puzzle ? [puzzle.solution, ...puzzle.wrongAttempts] : []).flatMap(({ settings }) =>
    (puzzle?.scenarios ?? []).map(({ run }) => ({ ...run, settings: { ...settings, ...run.settings } })),
  ),
]

/** For each value of each knob, a run that presses the lab's keys one after the other. */
const keyRunsOf = ({ keys, knobs, names, openAtMs, untilUs }: Lab): readonly RunInputs[] => {
  const gapMs = Math.max(0, untilUs / 1000 - openAtMs) / (keys.length + 1)
  const presses = keys.map(({ letter }, index) => `${letter}@${Math.round(openAtMs + (index + 0.5) * gapMs)}`)
  const commands = parseScript(presses.join(' '), names)
  const settings = knobs.flatMap(({ name, values }) => values.map(value => ({ [name]: value.name })))
  return [{}, ...settings].map(setting => ({ settings: setting, commands }))
}

const record = (names: ObservedNames, { cause, effects }: TraceEvent, run: RunView): void => {
  if (cause.type === 'act') names.faults.add(cause.kind.replace('message-', ''))
  if (cause.type === 'invoke') names.keys.add(cause.request.key)
  for (const effect of effects) if (effect.type === 'note') names.notes.add(effect.text)
  for (const node of cause.type === 'act' ? cause.nodes : [cause.node]) {
    const { facts, values, clockCorrectionUs } = run.view(node)
    for (const { label } of facts) names.facts.add(label)
    for (const key of Object.keys(values)) names.keys.add(key)
    // The stage adds this one to the node's card.
    if (clockCorrectionUs !== undefined) names.keys.add('clock')
  }
}

/** Bounds the time that a lab with a very long run takes to check. */
const MAX_STEPS_PER_RUN = 100_000

const observeRun = (names: ObservedNames, lab: Lab, choice: RunInputs): void => {
  const untilUs = choice.untilUs ?? lab.untilUs
  const run = startRun(lab, { ...choice, untilUs }, { findings: [], incrementalChecks: false })
  for (let step = 0; step < MAX_STEPS_PER_RUN; step++) {
    const event = advanceRun(run, untilUs)
    if (event === undefined) return
    if (event !== null) record(names, event, new RunView(run))
  }
}

/**
 * Simulates a lab to find the names that its file can refer to. A protocol does not declare them, because many depend
 * on its options, its peers or its data. The runs end as soon as `isEnough` holds. It also tries `extraRuns`.
 */
export const observeNames = (
  lab: Lab,
  extraRuns: readonly RunInputs[],
  isEnough: (names: ObservedNames) => boolean,
): ObservedNames => {
  const names: ObservedNames = { facts: new Set(), keys: new Set(), notes: new Set(), faults: new Set() }
  // Some facts and notes appear only once a node misses a reply.
  const lossyLab: Lab = { ...lab, network: { ...lab.network, loss: 0.3 } }
  const trials = [
    ...[...describedRunsOf(lab), ...extraRuns, ...keyRunsOf(lab)].map(choice => [lab, choice] as const),
    ...keyRunsOf(lab).map(choice => [lossyLab, choice] as const),
  ]
  for (const [variant, choice] of trials) {
    if (isEnough(names)) break
    observeRun(names, variant, choice)
  }
  return names
}
