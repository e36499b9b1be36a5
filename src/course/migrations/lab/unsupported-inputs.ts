import type { KnobSettings } from '../../../lab/definition/lab.ts'
import type { ScheduledCommand } from '../../../lab/language/command.ts'

/** A knob as the legacy lab file defined it, before the migration removed any of its values. */
export interface OriginalKnob {
  readonly name: string
  readonly key?: string | undefined
  readonly initial: string
  readonly values: readonly string[]
}

/**
 * The knob values and lab keys of a legacy lab that no longer work, because they depend on a feature that netsplit has
 * removed.
 */
export interface UnsupportedInputs {
  /** Maps each unsupported knob value (`pool=kept`) or lab key (`k`) to the removed feature that it depends on. */
  readonly removedFeatureByInput: Readonly<Record<string, string>>
  /**
   * The original definitions of the knobs that lost values. They tell which value a key press in a legacy run selected.
   */
  readonly originalKnobs: readonly OriginalKnob[]
}

/** A sentence such as "the key k needs fixed backoff, which netsplit no longer has". */
export const removedFeatureMessage = (what: string, feature: string): string =>
  `${what} needs ${feature}, which netsplit no longer has`

const timeOf = ({ when }: ScheduledCommand): number =>
  when.type === 'at' ? when.atUs : when.type === 'soon' ? 0 : Number.MAX_SAFE_INTEGER

/**
 * Explains why a run of a legacy lab no longer works, or returns undefined if it still does. A run no longer works if
 * it uses an unsupported knob value or lab key.
 *
 * Pressing a knob's key selects the knob's next value, so a run can reach an unsupported value without naming it.
 */
export const whyLegacyRunIsUnsupported = (
  { removedFeatureByInput, originalKnobs }: UnsupportedInputs,
  settings: KnobSettings,
  commands: readonly ScheduledCommand[],
): string | undefined => {
  const current = new Map(Object.entries(settings))
  const usedInputs = [...current].map(pair => pair.join('='))
  const setKnob = (knob: string, value: string): void => {
    current.set(knob, value)
    usedInputs.push(`${knob}=${value}`)
  }
  for (const { do: command } of commands.toSorted((a, b) => timeOf(a) - timeOf(b))) {
    if (command.verb === 'set') setKnob(command.knob, command.value)
    if (command.verb !== 'key') continue
    usedInputs.push(command.key)
    for (const { name, initial, values } of originalKnobs.filter(({ key }) => key === command.key))
      setKnob(name, values[(values.indexOf(current.get(name) ?? initial) + 1) % values.length] ?? initial)
  }
  const name = usedInputs.find(entry => Object.hasOwn(removedFeatureByInput, entry))
  return (
    name &&
    removedFeatureMessage(`the ${name.includes('=') ? 'switch' : 'key'} ${name}`, removedFeatureByInput[name] ?? '')
  )
}
