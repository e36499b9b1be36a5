import type { Knob } from '../definition/lab.ts'
import type { KnobSettings } from '../language/knob-text.ts'

/** The name of the value after or before `current`, wrapping round at the ends. */
export const nextKnobValue = ({ values }: Knob, current: string | undefined, direction = 1): string | undefined =>
  values.at((values.findIndex(({ name }) => name === current) + direction) % values.length)?.name

/**
 * The settings in which every knob has the last value in its list, which usually means that its feature is fully on.
 * Validation uses these settings to check that a learner cannot solve a puzzle or goal just by turning everything on.
 */
export const settingsUsingLastValueOfEachKnob = (knobs: readonly Knob[]): KnobSettings =>
  Object.fromEntries(knobs.map(({ name, values, initial }) => [name, values.at(-1)?.name ?? initial]))

/**
 * The settings after one press of every knob's key, which selects each knob's next value. Validation uses these
 * settings to check that a learner cannot solve a puzzle or goal just by trying every key once.
 *
 * A knob starts at its value in `from`, or else at its initial value.
 */
export const settingsAfterPressingEachKnob = (knobs: readonly Knob[], from: KnobSettings = {}): KnobSettings =>
  Object.fromEntries(
    knobs.map(knob => [knob.name, nextKnobValue(knob, from[knob.name] ?? knob.initial) ?? knob.initial]),
  )
