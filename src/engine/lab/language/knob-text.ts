import type { LabNames } from './lab-names.ts'
import { Scanner } from './scanner.ts'

/** The name of each knob's chosen value, keyed by the knob's name. */
export type KnobSettings = { readonly [knob: string]: string }

export const scanKnobSetting = (scanner: Scanner): { readonly knob: string; readonly value: string } => {
  const { names } = scanner
  const knob =
    names === null ? scanner.word('the knob') : scanner.expectOneOf('knob of this lab', Object.keys(names.knobs))
  scanner.expect('=', `the knob "${knob}"`)
  const value =
    names === null
      ? scanner.word('the value')
      : scanner.expectOneOf(`value of the knob ${knob}`, names.knobs[knob] ?? [])
  return { knob, value }
}

/** Scans knob settings such as `policy=AP conflict=siblings`, and stops at anything else. */
export const scanKnobSettings = (scanner: Scanner): KnobSettings => {
  const values: { [knob: string]: string } = {}
  while (/^[\s,]*[\w-]+\s*=/.test(scanner.text.slice(scanner.at))) {
    while (scanner.eat(','));
    const { knob, value } = scanKnobSetting(scanner)
    values[knob] = value
  }
  return values
}

/** Throws ScriptError for bad syntax, or for an unknown knob or value. */
export const parseKnobSettings = (text: string, names: LabNames): KnobSettings => {
  const scanner = new Scanner(text, names)
  const values = scanKnobSettings(scanner)
  scanner.expectEnd('write knob=value, as in policy=AP.')
  return values
}
