import { isDeepStrictEqual } from 'node:util'
import type { Page } from '../../course/lesson/page.ts'
import { textsOf } from '../../course/lesson/prose.ts'
import type { Knob, Lab, Prediction } from '../../lab/definition/lab.ts'
import { labSpec } from '../../lab/definition/lab-spec.ts'
import type { Command, ScheduledCommand } from '../../lab/language/command.ts'

const FAULTS: readonly Command['verb'][] = ['cut', 'link', 'crash', 'pause']

/** The faults with which a run begins. They can be drawn before the prediction, because nothing has come of them yet. */
export const openingFaults = (
  lab: Lab,
  commands: readonly ScheduledCommand[],
): { readonly commands: readonly ScheduledCommand[]; readonly atUs: number } | null => {
  const isFault = ({ do: command }: ScheduledCommand): boolean =>
    command.verb === 'key'
      ? (lab.keys.find(({ letter }) => letter === command.key)?.commands.some(isFault) ?? false)
      : FAULTS.includes(command.verb)
  if (commands[0]?.when.type !== 'at') return null
  const atUs = Math.min(...commands.flatMap(({ when }) => (when.type === 'at' ? when.atUs : [])))
  const first = commands.filter(one => one.when.type === 'at' && one.when.atUs === atUs && isFault(one))
  return first.length === 0 ? null : { commands: first, atUs }
}

/** How the switches stand in the run of a prediction: those that were turned or that earlier pages offered, unless they act on nothing in it. */
export const switchesInForce = (lab: Lab, { run }: Prediction, earlier: readonly Page[]): string | null => {
  const spec = labSpec(lab, run.settings, run.seed)
  const matters = ({ name, values }: Knob): boolean =>
    values.some(value => !isDeepStrictEqual(spec, labSpec(lab, { ...run.settings, [name]: value.name }, run.seed)))
  const shown = lab.knobs.flatMap(knob => {
    const { key, name, initial, label, values } = knob
    const value = run.settings[name] ?? initial
    const isKnown = key !== null && (value !== initial || earlier.some(({ keys }) => keys.includes(key)))
    return isKnown && matters(knob) ? `${label}: ${values.find(one => one.name === value)?.label}` : []
  })
  return shown.length === 0 ? null : `In this run · ${shown.join(' · ')}`
}

const wordsIn = (text: string): readonly string[] => text.toLowerCase().match(/[\p{L}\d']+/gu) ?? []

/** A text repeats a page if the page has this share of its words. */
const REPEATED_SHARE = 0.8

export const repeatsPage = (text: string, { blocks }: Page): boolean => {
  const known = new Set(blocks.flatMap(textsOf).flatMap(spans => spans.flatMap(span => wordsIn(span.text))))
  const words = wordsIn(text)
  return words.filter(word => known.has(word)).length >= REPEATED_SHARE * words.length
}
