import { defineCommand } from '../command.ts'
import { flag, word } from '../options.ts'

export const atlasCommand = defineCommand({
  command: 'atlas [system]',
  describe: 'Show what real systems do in a partition',
  positionals: { system: word('A system, such as mongodb; a list of all if not given') },
  options: { json: flag('Print JSON for other programs') },
  examples: [['$0 atlas mongodb', 'what reads and writes get, by setting']],
  complete: course => course.atlas().map(({ id }) => id),
  handler: async ({ system = null, json = false }, { course, stdout }) => {
    const { atlasText } = await import('./atlas/atlas-text.ts')
    stdout.write(atlasText({ system, json }, (await course()).atlas()))
  },
})
