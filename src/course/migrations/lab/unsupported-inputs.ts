import type { ScheduledCommand } from '../../../lab/language/command.ts'
import type { KnobSettings } from '../../../lab/language/knob-text.ts'

/** A knob as the legacy lab file defined it, before the migration removed any of its values. */
export interface KnobBeforeMigration {
  readonly name: string
  /** The keyboard letter that switches the knob. */
  readonly key?: string | undefined
  readonly initial: string
  readonly values: readonly string[]
}

/**
 * The knob values and keyboard shortcuts that were dropped from a legacy lab, because they need features that netsplit
 * no longer has. Used to detect old runs that can no longer be replayed.
 */
export interface UnsupportedInputs {
  /**
   * Maps each unsupported knob setting (`KNOB=VALUE`) or key (a letter) to a description of the removed netsplit
   * feature that it depends on. The description is used in error messages.
   */
  readonly removedFeatureByInput: Readonly<Record<string, string>>
  /**
   * The knobs that lost values in the migration, each with its full original list of values. Pressing a knob's key
   * cycles through that list, so the list is needed to tell which value a press in an old run selected.
   */
  readonly originalKnobs: readonly KnobBeforeMigration[]
}

/** The message for a part of a legacy lab (`what`, such as "the key k") that needs a removed feature. */
export const removedFeatureMessage = (what: string, feature: string): string =>
  `${what} needs ${feature}, which netsplit no longer has`

const timeOf = ({ when }: ScheduledCommand): number =>
  when.type === 'at' ? when.atUs : when.type === 'soon' ? 0 : Number.MAX_SAFE_INTEGER

/**
 * Returns an error message if a run of a legacy lab uses a knob value or key that the migration dropped.
 * Returns undefined if the run is still supported.
 */
export const whyLegacyRunIsUnsupported = (
  { removedFeatureByInput, originalKnobs }: UnsupportedInputs,
  settings: KnobSettings,
  commands: readonly ScheduledCommand[],
): string | undefined => {
  const current = new Map(Object.entries(settings))
  // Collect every input that the run uses: a knob value as `KNOB=VALUE`, and a key press as the key's letter.
  const usedInputs = [...current].map(pair => pair.join('='))
  const setKnob = (knob: string, value: string): void => {
    current.set(knob, value)
    usedInputs.push(`${knob}=${value}`)
  }
  for (const { do: command } of commands.toSorted((a, b) => timeOf(a) - timeOf(b))) {
    if (command.verb === 'set') setKnob(command.knob, command.value)
    if (command.verb !== 'key') continue
    usedInputs.push(command.key)
    // Work out which value this key press selected in the old run. A knob's key cycles through the knob's values.
    for (const { name, initial, values } of originalKnobs.filter(({ key }) => key === command.key))
      setKnob(name, values[(values.indexOf(current.get(name) ?? initial) + 1) % values.length] ?? initial)
  }
  const input = usedInputs.find(used => Object.hasOwn(removedFeatureByInput, used))
  if (input === undefined) return undefined
  const isKnobValue = input.includes('=')
  return removedFeatureMessage(`the ${isKnobValue ? 'switch' : 'key'} ${input}`, removedFeatureByInput[input] ?? '')
}
