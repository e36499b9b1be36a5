// `npm run build`: src/ becomes one bundle and lessons/ become JSON, both in dist/. What is up to date is left alone.
import { createHash } from 'node:crypto'
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { bundle } from './bundling/bundle.mjs'
import { compileContent } from './bundling/content.mjs'
import { isMadeFrom, markMadeFrom, sourcesOfDist } from './bundling/made-from.mjs'
import { noticesFor } from './bundling/notices.mjs'

process.chdir(fileURLToPath(new URL('..', import.meta.url)))

/** Heads a bundle with the name under which its code cache is kept: V8 itself compares only the source's length. */
const stamp = outfile => {
  const source = readFileSync(outfile, 'utf8')
  // bin/load.js reads it as Latin-1.
  const foreign = /[^\0-\x7f]/.exec(source)
  if (foreign) throw new Error(`the bundle must be ASCII, but has ${JSON.stringify(foreign[0])} at ${foreign.index}`)
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'))
  const hash = createHash('sha256').update(source).digest('hex').slice(0, 16)
  writeFileSync(outfile, `/*netsplit-${version}-${hash}*/${source}`)
}

/** The files of dist/ and their entry points in src/. */
const BUNDLES = { 'netsplit.cjs': 'main.ts', 'judge.cjs': 'judge.ts', 'cache.cjs': 'files/cache.ts' }

const sources = sourcesOfDist()
if (!isMadeFrom('dist', sources)) {
  mkdirSync('dist', { recursive: true })
  for (const name of readdirSync('dist')) if (name !== 'content') rmSync(join('dist', name), { recursive: true })
  const bundled = []
  for (const [name, entry] of Object.entries(BUNDLES)) {
    const outfile = join('dist', name)
    const { metafile } = await bundle(join('src', entry), outfile)
    bundled.push(...Object.keys(metafile.inputs))
    stamp(outfile)
  }
  cpSync('src/exercise/python', 'dist/python', { recursive: true, filter: path => !/(\.ts|__pycache__)$/.test(path) })
  writeFileSync(join('dist', 'THIRD-PARTY-NOTICES.txt'), noticesFor(bundled))
  if (await compileContent(join('dist', 'content'))) markMadeFrom('dist', sources)
}
