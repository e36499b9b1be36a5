import { isLabFile } from '../course/loading/load.ts'
import { runFormats, type TutorStart } from './actions.ts'
import { checkConsistencies, checkModels } from './check-invocation.ts'
import {
  allGiven,
  type CommandRow,
  choice,
  flag,
  given,
  oneOf,
  seedOf,
  type Values,
  value,
  word,
} from './command-row.ts'
import { sweepRow } from './sweep-row.ts'
import { quoted, UsageError } from './usage-error.ts'

const format = { ...choice('How to print it', ['text', 'json']), default: 'text' }

/** No lab has a colon in its name, but a path may. Whatever else is wrong with a run code, its reader says. */
export const isRunCode = (word: string): boolean =>
  word.includes(':') && !isLabFile(word) && !/^[a-z]:[\\/]/i.test(word)

const labStart = (values: Values): TutorStart => {
  const [name, seed] = [given(values, 'name'), seedOf(values)]
  if (name === null || !isRunCode(name)) return { kind: 'lab', lab: name, seed }
  if (seed !== null) throw new UsageError('a run code has its own seed; leave --seed away')
  return { kind: 'run', code: name }
}

const secondsOf = (values: Values): number => {
  const text = given(values, 'seconds') ?? ''
  const seconds = Number(text)
  if (text.trim() !== '' && seconds > 0 && Number.isFinite(seconds)) return seconds
  throw new UsageError(`--seconds ${quoted(text)} is no length of time; give a number above 0, as in --seconds 60`)
}

const wholeOf = (values: Values, name: string): number => {
  const text = given(values, name) ?? ''
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw new UsageError(`--${name} ${quoted(text)} is no count; give a whole number, as in --${name} 20`)
}

/** The commands that open, run and judge labs and their histories. */
export const labRows: readonly CommandRow[] = [
  {
    name: 'lab',
    usage: 'lab [name]',
    describe: 'Open the sandbox on the lab of a lesson, on a protocol or on a run code',
    positionals: { name: word('A lesson, a protocol, the file of a lab or a run code; --list shows the names') },
    options: { seed: value('The seed of the run'), list: flag('Show the labs there are') },
    examples: [
      ['$0 lab raft --seed 7', 'break a Raft cluster'],
      ["$0 lab 'RUN-CODE'", 'go on with a run that was copied with y'],
    ],
    read: values => (values.list === true ? { kind: 'labs' } : { kind: 'tutor', start: labStart(values) }),
  },
  {
    name: 'run',
    usage: 'run <what>',
    describe: 'Run a run code, or a lab to its end, without a screen',
    positionals: { what: word('A run code, a lesson, a protocol, or the file of a lab') },
    options: {
      seed: value('The seed of the run'),
      set: value('Knobs, as in "policy=AP conflict=siblings"'),
      do: value('Commands, as in "p@500 w@1000"'),
      format: { ...choice('How to print it', runFormats), default: 'text' },
    },
    examples: [
      [`$0 run cap/cp-or-ap --do "p@500 w@1000"`, 'cut the cluster after 500 ms, then write'],
      [`$0 run cap/cp-or-ap --set policy=AP --do "p@500 w@1000 b@1020 h@4000"`, 'the same with another policy'],
      ['$0 run raft --seed 7 --format json', 'trace, history, verdicts for other programs'],
      ["$0 run 'RUN-CODE' --format svg > run.svg", 'a moving picture of the run'],
      ['$0 run raft --do w@500 --format history | $0 check -', 'judge what the clients saw'],
    ],
    read: values => ({
      kind: 'run',
      what: given(values, 'what') ?? '',
      seed: seedOf(values),
      settings: allGiven(values, 'set'),
      commands: given(values, 'do'),
      format: oneOf(values, 'format', runFormats) ?? 'text',
    }),
  },
  {
    name: 'gallery',
    usage: 'gallery [name]',
    describe: 'Watch runs that are worth seeing',
    positionals: { name: word('A run; without a terminal its run code is printed') },
    options: { list: flag('Show the names of the runs') },
    examples: [['$0 gallery split-brain', 'watch two machines take orders at once']],
    read: values => ({ kind: 'gallery', name: given(values, 'name'), lists: values.list === true }),
  },
  sweepRow,
  {
    name: 'explore',
    usage: 'explore <what>',
    describe: 'Search all runs of a small lab for a finding: exit 1 found, 0 there is none, 3 undecided',
    positionals: { what: word('A lesson, a protocol or the file of a lab; or a run code, to make that run shorter') },
    options: {
      find: { ...value('The finding, such as stale-read'), demandOption: true },
      do: value('What clients ask for, as in "write(alice x) read(bob x)"; all keys that ask if not given'),
      faults: value('What may break, as in cut,crash,drop; disk is a machine that comes back empty'),
      'most-faults': { ...value('How many faults there may be in a run'), default: '2' },
      depth: { ...value('How many steps a run may have'), default: '100' },
      prompt: flag('Messages arrive before any timer goes off'),
      count: flag('Also count in how many orders everything can happen if nothing is late or breaks'),
      seed: value('The seed of the run'),
      set: value('Knobs, as in "policy=AP conflict=siblings"'),
      seconds: { ...value('How long to search'), default: '60' },
      format,
    },
    examples: [
      ['$0 explore server --set again=at-once --find duplicate-applied', 'how can one write be carried out twice?'],
      ["$0 explore 'RUN-CODE' --find stale-read", 'the same run without what it does not need'],
    ],
    read: values => ({
      kind: 'explore',
      what: given(values, 'what') ?? '',
      finding: given(values, 'find') ?? '',
      seed: seedOf(values),
      settings: given(values, 'set'),
      commands: given(values, 'do'),
      faults: (given(values, 'faults') ?? '').split(/[\s,]+/).filter(fault => fault !== ''),
      mostFaults: wholeOf(values, 'most-faults'),
      depth: wholeOf(values, 'depth'),
      prompt: values.prompt === true,
      counts: values.count === true,
      seconds: secondsOf(values),
      format: oneOf(values, 'format', ['text', 'json']) ?? 'text',
    }),
  },
  {
    name: 'check',
    usage: 'check <file>',
    describe: 'Judge a history: exit 0 holds, 1 violated, 3 unknown',
    positionals: { file: word('A history from netsplit or Jepsen (EDN, JSON, log, text); - for standard input') },
    options: {
      model: choice('What the operations act on; they decide if it is not given', checkModels),
      initial: value('The value before the first write'),
      independent: flag('Values are [key value] pairs; judge each key for itself'),
      consistency: { ...choice('What to check', checkConsistencies), default: 'linearizable' },
      seconds: { ...value('How long to search before saying what is known so far'), default: '10' },
      format,
    },
    examples: [
      ['$0 check history.json', 'is it linearizable?'],
      ['$0 check jepsen.log --format json', "Jepsen's etcd log lines, the verdict for other programs"],
      ['$0 check history.edn --independent --model kv', "Jepsen's EDN with [key value] tuples"],
      ['$0 check - --consistency sequential < history.json', 'from standard input, a weaker question'],
    ],
    read: values => ({
      kind: 'check',
      file: given(values, 'file') ?? '',
      model: oneOf(values, 'model', checkModels),
      initial: given(values, 'initial'),
      independent: values.independent === true,
      consistency: oneOf(values, 'consistency', checkConsistencies) ?? 'linearizable',
      seconds: secondsOf(values),
      format: oneOf(values, 'format', ['text', 'json']) ?? 'text',
    }),
  },
]
