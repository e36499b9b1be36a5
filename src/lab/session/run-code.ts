import { fnv1a64 } from '../../sim/fnv.ts'
import type { Lab, Settings } from '../definition/lab.ts'
import { HASH_PARTS } from '../definition/lab-hash.ts'
import { completeSettings } from '../definition/lab-spec.ts'
import type { ScheduledCommand } from '../language/command.ts'
import { parseKnobs } from '../language/knob-text.ts'
import { ScriptError } from '../language/scanner.ts'
import { parseScript, printScheduled, printScript } from '../language/script-text.ts'

/** A run code that cannot be run. `message` is one sentence with the remedy. */
export class RunCodeError extends Error {
  constructor(message: string) {
    super(message)
    this.name = 'RunCodeError'
  }
}

/** What a run code says. Commands are still text where the lab is not known. */
export interface RunCode {
  readonly lab: string
  readonly seed: number
  readonly settings: Settings
  readonly commands: readonly ScheduledCommand[]
  /** Where the run ends, microseconds; null for where the lab says. */
  readonly endUs: number | null
  /** The moment at which it was copied on the screen, microseconds; null where it comes from elsewhere. */
  readonly atUs: number | null
  /** The hash of the lab that it was made with. */
  readonly hash: string
}

const FORMAT = 1
const SAFE = /^[A-Za-z0-9_.@=+,()|>#*!/<&[\]~-]$/

const escapeByte = (byte: string): string => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`
const packed = (text: string): string =>
  [...text]
    .map(sign =>
      sign === ' '
        ? '~'
        : sign !== '~' && SAFE.test(sign)
          ? sign
          : sign < '\u0080'
            ? escapeByte(sign)
            : encodeURIComponent(sign),
    )
    .join('')

const unpacked = (text: string): string => decodeURIComponent(text.replaceAll('~', ' '))

const checksum = (text: string): string => (fnv1a64(text).lo % 1_679_616).toString(36).padStart(4, '0')

/**
 * A run as one line: `netsplit1:lab:seed:knobs:commands:end@moment:hash-check`. It holds no white space and no quote, so it survives a shell
 * within single quotes, a chat and a line break at its end.
 */
export const printRunCode = (
  lab: Lab,
  { atUs = null, ...run }: Omit<RunCode, 'lab' | 'hash' | 'atUs'> & { readonly atUs?: number | null },
): string => {
  const chosen = completeSettings(lab, run.settings)
  const knobs = lab.knobs
    .filter(knob => chosen[knob.name] !== knob.initial)
    .map(({ name }) => `${name}=${chosen[name]}`)
  const commands = run.commands.map(command => packed(printScheduled(command))).join(',')
  const end = `${run.endUs === null ? '' : run.endUs / 1000}${atUs === null ? '' : `@${atUs / 1000}`}`
  const body = [`netsplit${FORMAT}`, lab.id, run.seed, knobs.join('+'), commands, end, lab.hash()].join(':')
  return `${body}-${checksum(body)}`
}

const DAMAGED = 'this run code is damaged; copy the whole line again, from "netsplit" to its last letter.'

const fields = (text: string): readonly [string, string, string, string, string, string] => {
  // A screen breaks a long code into lines, and copying from there keeps the breaks.
  const code = text.replace(/\s+/g, '').replace(/^(['"])(.*)\1$/, '$2')
  const format = /^netsplit([0-9]+):/.exec(code)?.[1]
  if (format === undefined) throw new RunCodeError('this is no run code; one begins with "netsplit1:".')
  if (Number(format) > FORMAT) {
    throw new RunCodeError(`this run code has format ${format}, this netsplit reads up to ${FORMAT}; update netsplit.`)
  }
  const [, body = '', check] = /^(.*)-([0-9a-z]{4})$/.exec(code) ?? []
  const [, lab, seed, knobs, commands, end, hash, ...more] = body.split(':')
  if (check !== checksum(body) || lab === undefined || seed === undefined || knobs === undefined) {
    throw new RunCodeError(DAMAGED)
  }
  if (commands === undefined || end === undefined || hash === undefined || more.length > 0)
    throw new RunCodeError(DAMAGED)
  return [lab, seed, knobs, commands, end, hash]
}

const settingsOf = (text: string): Settings =>
  Object.fromEntries(
    text
      .split('+')
      .filter(pair => pair !== '')
      .map(pair => {
        const [knob = '', value = ''] = pair.split('=')
        return [knob, value]
      }),
  )

const commandsOf = (text: string): readonly ScheduledCommand[] => {
  try {
    return parseScript(unpacked(text))
  } catch (error) {
    if (error instanceof ScriptError || error instanceof URIError) {
      throw new RunCodeError(`the commands of this run code cannot be read, ${error.message}`)
    }
    throw error
  }
}

/** Reads a run code without its lab. Throws RunCodeError for a damaged one and for a newer format. */
export const parseRunCode = (text: string): RunCode => {
  const [lab, seedText, knobs, commands, end, hash] = fields(text)
  const seed = Number(seedText)
  const [endUs = null, atUs = null] = end.split('@').map(ms => (ms === '' ? null : Math.round(Number(ms) * 1000)))
  const isWrong = !Number.isSafeInteger(seed) || seed < 0 || (endUs !== null && !(endUs > 0)) || Number.isNaN(atUs)
  if (isWrong) throw new RunCodeError(DAMAGED)
  return { lab, seed, settings: settingsOf(knobs), commands: commandsOf(commands), endUs, atUs, hash }
}

const changedParts = (made: string, now: string): readonly string[] =>
  HASH_PARTS.filter((_, k) => made.slice(3 * k, 3 * k + 3) !== now.slice(3 * k, 3 * k + 3))

const revisions = (lab: Lab): string =>
  [...new Set(Object.values(lab.roles).map(({ protocol }) => `${protocol.name} ${protocol.revision}`))].join(', ')

/** Throws RunCodeError unless the lab is the one that the code was made with, and knows all names in it. */
export const checkRunCode = (code: RunCode, lab: Lab): void => {
  const changed = changedParts(code.hash, lab.hash())
  if (changed.length > 0) {
    throw new RunCodeError(
      `this code was made with another version of the lab ${lab.id}: ${changed.join(' and ')} changed since ` +
        `(now ${revisions(lab)}), and running it would not be the same run; use the netsplit that made it, or make the run anew.`,
    )
  }
  const settings = Object.entries(code.settings).map(([knob, value]) => `${knob}=${value}`)
  try {
    parseScript(printScript(code.commands), lab.names)
    parseKnobs(settings.join(' '), lab.names)
  } catch (error) {
    if (error instanceof ScriptError)
      throw new RunCodeError(`this run code does not fit the lab ${lab.id}: ${error.message}`)
    throw error
  }
}
