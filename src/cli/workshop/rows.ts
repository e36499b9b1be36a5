import { type CommandRow, choice, flag, given, oneOf, type Values, value, wholeNumber, word } from '../command-row.ts'
import { UsageError } from '../usage-error.ts'

const PARTS = ['plan', 'notes', 'handout'] as const
const FORMATS = ['text', 'json', 'html'] as const

export interface TeachInvocation {
  readonly kind: 'teach'
  readonly what: string
  readonly minutes: number
  readonly files: readonly string[]
  readonly only: (typeof PARTS)[number] | null
  /** The command that starts netsplit on the group's machines; null for plain `netsplit`. */
  readonly launch: string | null
}

export interface ClassInvocation {
  readonly kind: 'class'
  readonly files: readonly string[]
  readonly about: string | null
  readonly format: (typeof FORMATS)[number]
  readonly names: boolean
}

const filesOf = (values: Values, name: string): readonly string[] =>
  [values[name]].flat().flatMap(file => given({ file }, 'file') ?? [])

const launchOf = (values: Values): string | null => {
  const line = given(values, 'launch')?.trim() ?? null
  if (line === null || /^\P{Cc}+$/u.test(line)) return line
  throw new UsageError('--launch takes the command that starts netsplit, on one line, as in --launch "node netsplit"')
}

export const learnRow: CommandRow = {
  name: 'learn',
  usage: 'learn <lesson>',
  describe: 'Open one lesson',
  positionals: {
    lesson: word('A lesson or track of "netsplit list", your own lesson.md or folder, or the file of a workshop'),
  },
  options: {
    from: value('Begin with this lesson, by its number or name'),
    page: value('Open at this page, by its number or id'),
    fresh: flag('Start without progress, and save nothing'),
    workshop: flag('Vote twice on each prediction before its run starts'),
    projector: flag('For the leader of a workshop: one view at a time, and the next key; saves nothing'),
  },
  examples: [['$0 learn cap/cp-or-ap', 'open the lesson "CP or AP?"']],
  read: values => ({
    kind: 'tutor',
    start: {
      kind: 'lesson',
      lesson: given(values, 'lesson') ?? '',
      ...(values.from !== undefined && { from: given(values, 'from') ?? '' }),
      ...(values.page !== undefined && { pageName: given(values, 'page') ?? '' }),
      ...(values.fresh === true && { fresh: true }),
      ...(values.workshop === true && { role: 'participant' }),
      ...(values.projector === true && { role: 'leader', fresh: true }),
    },
  }),
}

export const teachRow: CommandRow = {
  name: 'teach',
  usage: 'teach <track>',
  describe: 'Print a plan, notes and a handout for a workshop',
  positionals: { track: word('A track, or anything else that "netsplit learn" opens') },
  options: {
    minutes: value('How long the workshop is (default 90)'),
    times: { ...value('Exports of an earlier group: plan with the times measured in them'), array: true },
    only: choice('Print only this part', PARTS),
    launch: value('The command that starts netsplit for the group (default netsplit)'),
  },
  examples: [
    ['$0 teach cap --minutes 90', 'prepare a workshop on CAP'],
    ['$0 teach cap --launch "node netsplit"', 'for a group with the offline folder'],
  ],
  read: values => ({
    kind: 'teach',
    what: given(values, 'track') ?? '',
    minutes: wholeNumber(values, 'minutes', 600, 90),
    files: filesOf(values, 'times'),
    only: oneOf(values, 'only', PARTS),
    launch: launchOf(values),
  }),
}

export const classRow: CommandRow = {
  name: 'class',
  usage: 'class <action> <files..>',
  describe: 'Report where a group stands',
  positionals: {
    action: { ...word('What to do'), choices: ['report'] },
    files: word('One file of "netsplit progress export" for each person'),
  },
  options: {
    about: value('Only this track, or anything else that "netsplit learn" opens'),
    format: choice('How to print the report (default text)', FORMATS),
    names: flag('Say who is who, by the names of the files'),
  },
  examples: [['$0 class report *.jsonl', 'see what the group found hard']],
  read: values => ({
    kind: 'class',
    files: filesOf(values, 'files'),
    about: given(values, 'about'),
    format: oneOf(values, 'format', FORMATS) ?? 'text',
    names: values.names === true,
  }),
}
