import type { KnobSettings } from '../language/knob-text.ts'
import type { Knob } from './lab.ts'

/** Wraps round at the ends. */
export const nextKnobValue = ({ values }: Knob, current: string | undefined, direction = 1): string | undefined =>
  values.at((values.findIndex(({ name }) => name === current) + direction) % values.length)?.name

/** The last value usually means that the knob's feature is fully on. */
export const settingsUsingLastValueOfEachKnob = (knobs: readonly Knob[]): KnobSettings =>
  Object.fromEntries(knobs.map(({ name, values, initial }) => [name, values.at(-1)?.name ?? initial]))

export const settingsAfterPressingEachKnob = (knobs: readonly Knob[], from: KnobSettings = {}): KnobSettings =>
  Object.fromEntries(
    knobs.map(knob => [knob.name, nextKnobValue(knob, from[knob.name] ?? knob.initial) ?? knob.initial]),
  )
