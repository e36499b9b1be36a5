import type { LabRow } from '../../course/labs/labs.ts'
import { sanitizeLine } from '../../tui/plain.ts'
import { defineCommand } from '../command.ts'
import { requireScreen } from '../context.ts'
import { isRunCode, labNames, requireLab } from '../names.ts'
import { flag, seedOf, value, word } from '../options.ts'
import { tableText } from '../table-text.ts'
import { UsageError } from '../usage-error.ts'

export const labCommand = defineCommand({
  command: 'lab [name]',
  describe: 'Open the sandbox on the lab of a lesson, on a protocol or on a run code',
  positionals: { name: word('A lesson, a protocol, the file of a lab or a run code; --list shows the names') },
  options: { seed: value('The seed of the run'), list: flag('Show the labs there are') },
  examples: [
    ['$0 lab raft --seed 7', 'break a Raft cluster'],
    ["$0 lab 'RUN-CODE'", 'go on with a run that was copied with y'],
  ],
  complete: labNames,
  handler: async ({ name, seed, list }, context) => {
    const course = await context.course()
    if (list) {
      const { labRows } = await import('../../course/labs/labs.ts')
      return context.stdout.write(labsText(labRows(course)))
    }
    const what = name ?? 'raft'
    if (seedOf(seed) !== undefined && isRunCode(what))
      throw new UsageError('a run code has its own seed; leave --seed away')
    await requireLab(what, course)
    requireScreen('lab', context)
    if (isRunCode(what)) {
      const { runOfCode } = await import('../../course/labs/run-of-code.ts')
      const { lab, seed, settings, commands, atUs, notice } = await runOfCode(course, what)
      const run = { seed, settings, commands }
      return context.showTutor({ kind: 'lab', opened: { type: 'lab-opened', lab, run, atUs, notice } })
    }
    const { chosenRun } = await import('../chosen-run.ts')
    const run = await chosenRun({ what, seed }, context)
    await context.showTutor({ kind: 'lab', opened: { type: 'lab-opened', lab: run.lab, run: { seed: run.seed } } })
  },
})

const labKinds = [
  ['lesson', 'Labs of lessons'],
  ['protocol', 'Protocols'],
  ['system', 'Real systems'],
] as const

/** `netsplit lab --list`: what `lab` and `run` know by name. */
export const labsText = (labs: readonly LabRow[]): string => {
  const lines = labKinds.flatMap(([kind, heading]) => {
    const rows = labs.filter(lab => lab.kind === kind)
    const cells = rows.map(lab => [sanitizeLine(lab.name), sanitizeLine(lab.title)])
    return rows.length === 0 ? [] : [heading, ...tableText(cells, ['left', 'left']), '']
  })
  return lines.length === 0 ? 'There are no labs.\n' : lines.join('\n')
}
