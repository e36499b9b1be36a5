// `npm run bench NAME [ARGUMENT ...]`: runs bench/NAME.ts, bundled as the program is.
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { runTypeScript } from '../bundling/run-typescript.mjs'

// Paths in the arguments are relative to the caller's folder, which npm passes on in this variable.
process.env.INIT_CWD ??= process.cwd()
process.chdir(`${import.meta.dirname}/../..`)

const [name, ...args] = process.argv.slice(2)
const known = readdirSync('bench').filter(file => file.endsWith('.ts'))
const file = join('bench', `${name}.ts`)
if (name !== undefined && existsSync(file)) {
  await runTypeScript(file, args)
} else {
  process.stderr.write(
    `usage: npm run bench NAME [ARGUMENT ...], where NAME is one of: ${known.map(each => each.slice(0, -3)).join(', ')}\n`,
  )
  process.exitCode = 2
}
