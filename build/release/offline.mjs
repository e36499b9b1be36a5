// `npm run offline [FOLDER]`: a folder that runs with Node alone, for a USB stick. It has no links and needs no file to
// be executable, because the file systems of USB sticks know neither.
import { cpSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { BUILD_CACHE } from '../bundling/made-from.mjs'

const project = fileURLToPath(new URL('../..', import.meta.url))
const folder = resolve(process.env.INIT_CWD ?? '.', process.argv[2] ?? 'netsplit-offline')

const START_HERE = `netsplit teaches how distributed systems behave.

You need Node 26 or later, and nothing else. Open a terminal in this folder and type:

    node netsplit

Wherever the instructions say "netsplit", type "node netsplit".
Your progress is saved on your own computer and not in this folder, so you can copy the folder and pass the stick on.

The licence of netsplit is in LICENSE, and those of the packages that it contains are in dist/THIRD-PARTY-NOTICES.txt.
`

try {
  if (existsSync(folder) && readdirSync(folder).length > 0 && !existsSync(join(folder, 'START-HERE.txt')))
    throw new Error('it has other files in it')
  rmSync(join(folder, 'dist'), { recursive: true, force: true })
  const examples = ['template', 'exercises', 'briefs', 'designs'].map(folder => `lessons/${folder}`)
  for (const part of ['bin', 'dist', 'docs', ...examples, 'README.md', 'LICENSE'])
    cpSync(join(project, part), join(folder, part), { recursive: true, filter: path => !path.endsWith(BUILD_CACHE) })
  writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }\n')
  writeFileSync(join(folder, 'netsplit.js'), "require('./bin/netsplit.js')\n")
  writeFileSync(join(folder, 'START-HERE.txt'), START_HERE)
  process.stdout.write(`Copy ${folder} to a USB stick. In that folder, "node netsplit" starts the tutor.\n`)
} catch (error) {
  process.stderr.write(
    `${folder} cannot be used (${error.message}); name a new folder, as in "npm run offline my-folder".\n`,
  )
  process.exitCode = 2
}
