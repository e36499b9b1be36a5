import type { Knob } from '../definition/lab.ts'
import type { KnobSettings } from '../language/knob-text.ts'

/** The name of the value after `current`, wrapping round after the last. Undefined if the knob has no values. */
export const nextKnobValue = ({ values }: Knob, current: string | undefined): string | undefined =>
  values[(values.findIndex(({ name }) => name === current) + 1) % values.length]?.name

/**
 * Sets each knob to the last value in its list, which is usually the strongest. This roughly imitates a learner who
 * turns everything on.
 */
export const settingsAtLastListedValues = (knobs: readonly Knob[]): KnobSettings =>
  Object.fromEntries(knobs.map(({ name, values, initial }) => [name, values.at(-1)?.name ?? initial]))

/**
 * The settings after the learner has pressed every knob's key once. A press selects the knob's next value, wrapping
 * round after the last. A knob starts at its value in `from`, or else at its initial value.
 */
export const settingsAfterPressingEachKnob = (knobs: readonly Knob[], from: KnobSettings = {}): KnobSettings =>
  Object.fromEntries(
    knobs.map(knob => [knob.name, nextKnobValue(knob, from[knob.name] ?? knob.initial) ?? knob.initial]),
  )
