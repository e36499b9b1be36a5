// For `npm run bench patches`: builds the program once for each optional patch, with that patch left out, in
// FOLDER/PATCH. FOLDER/none has every patch.
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { bundle } from '../bundling/bundle.mjs'
import { patching } from '../bundling/patch.mjs'
import { bundlingPatches, patches } from '../bundling/patches.mjs'

const [folder] = process.argv.slice(2)
const optional = patches.filter(patch => !bundlingPatches.includes(patch)).map(patch => patch.name)

for (const name of ['none', ...optional]) {
  for (const part of ['bin', 'dist']) cpSync(part, join(folder, name, part), { recursive: true })
  const outfile = join(folder, name, 'dist', 'netsplit.cjs')
  await bundle('src/main.ts', outfile, { plugins: [patching(patches.filter(patch => patch.name !== name))] })
  // bin/load.js names the code cache after this comment.
  writeFileSync(outfile, `/*netsplit-without-${name}*/${readFileSync(outfile, 'utf8')}`)
}
