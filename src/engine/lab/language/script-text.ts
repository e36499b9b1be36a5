import { type CommandTiming, RUN_START, type RunPosition, type ScheduledCommand } from './command.ts'
import { formatCommand, scanCommand } from './command-text.ts'
import { formatCondition, scanCondition } from './condition-text.ts'
import { scanKnobSettings } from './knob-text.ts'
import type { LabNames } from './lab-names.ts'
import { Scanner } from './scanner.ts'

const scanMsAsUs = (scanner: Scanner, what: string): number => {
  const start = scanner.at
  const us = Math.round(scanner.milliseconds(what) * 1000)
  if (us < 0 || !Number.isSafeInteger(us)) scanner.fail('a time must be a number of ms, 0 or more.', start)
  return us
}

const scanCount = (scanner: Scanner, what: string): number => {
  const start = scanner.at
  const count = scanner.number(what)
  if (!Number.isInteger(count) || count < 0) scanner.fail(`${what} must be a whole number, 0 or more.`, start)
  return count
}

const scanAfterCondition = (scanner: Scanner, from: RunPosition): CommandTiming => {
  scanner.expect('(', '"when"')
  const condition = scanCondition(scanner)
  scanner.expect(')', 'the condition')
  const delayUs = scanner.eat('+') ? scanMsAsUs(scanner, 'the delay in ms') : 0
  return { type: 'when', condition, from, delayUs }
}

/**
 * Scans the timing that follows a command's `@`:
 * - `500`: at 500 ms, after all the events of that instant.
 * - `500+2`: at 500 ms, after only two of the events of that instant.
 * - `i7`: right after the event with index 7.
 * - `when(…)`: as soon as the condition holds.
 * - `when(…)+50`: 50 ms after the condition first holds.
 * - `500&when(…)`: as soon as the condition holds, but not before 500 ms.
 */
const scanTiming = (scanner: Scanner): CommandTiming => {
  if (scanner.eatWord('when')) return scanAfterCondition(scanner, RUN_START)
  if (/^i[0-9]+$/.test(scanner.peekWord() ?? '')) {
    scanner.eat('i')
    return { type: 'index', index: scanCount(scanner, 'the index of an event') }
  }
  const atUs = scanMsAsUs(scanner, 'after "@" a time in ms, when(...) or i and the index of an event')
  const position: RunPosition = scanner.eat('+')
    ? { atUs, eventsBefore: scanCount(scanner, 'the number of events') }
    : { atUs }
  if (!scanner.eat('&')) return { type: 'at', ...position }
  if (!scanner.eatWord('when')) scanner.fail('"&" must be followed by when(...).')
  return scanAfterCondition(scanner, position)
}

export const scanScheduledCommand = (scanner: Scanner): ScheduledCommand => ({
  do: scanCommand(scanner),
  when: scanner.eat('@') ? scanTiming(scanner) : { type: 'soon' },
})

export const scanScript = (scanner: Scanner): readonly ScheduledCommand[] => {
  const commands: ScheduledCommand[] = []
  for (;;) {
    while (scanner.eat(','));
    if (scanner.skipSpaceAndCheckEnd()) return commands
    commands.push(scanScheduledCommand(scanner))
    const next = scanner.text[scanner.at]
    if (next !== undefined && next !== ',' && !/\s/.test(next) && !/\s/.test(scanner.text[scanner.at - 1] ?? '')) {
      scanner.fail(`a space or comma is missing between two commands, before "${next}".`)
    }
  }
}

/** Throws ScriptError for bad syntax or, if `names` is given, for a name that the lab does not define. */
export const parseScript = (text: string, names: LabNames | null = null): readonly ScheduledCommand[] =>
  scanScript(new Scanner(text, names))

/** Parses the setup of a lesson's page, such as `policy=AP p@500`. Throws ScriptError. */
export const parseKnobsAndScript = (
  text: string,
  names: LabNames,
): { readonly settings: { readonly [knob: string]: string }; readonly commands: readonly ScheduledCommand[] } => {
  const scanner = new Scanner(text, names)
  return { settings: scanKnobSettings(scanner), commands: scanScript(scanner) }
}

const formatUsAsMs = (us: number): string => String(us / 1000)

const formatPosition = ({ atUs, eventsBefore }: RunPosition): string =>
  `${formatUsAsMs(atUs)}${eventsBefore === undefined ? '' : `+${eventsBefore}`}`

const formatTiming = (when: CommandTiming): string => {
  switch (when.type) {
    case 'soon':
      return ''
    case 'at':
      return `@${formatPosition(when)}`
    case 'index':
      return `@i${when.index}`
    case 'when': {
      const from = when.from.atUs === 0 && when.from.eventsBefore === 0 ? '' : `${formatPosition(when.from)}&`
      const delay = when.delayUs === 0 ? '' : `+${formatUsAsMs(when.delayUs)}`
      return `@${from}when(${formatCondition(when.condition)})${delay}`
    }
  }
}

export const formatScheduledCommand = (command: ScheduledCommand): string =>
  `${formatCommand(command.do)}${formatTiming(command.when)}`

/** `parseScript` turns the result back into the same commands. */
export const formatScript = (commands: readonly ScheduledCommand[]): string =>
  commands.map(formatScheduledCommand).join(' ')
