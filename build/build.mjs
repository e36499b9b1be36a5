// `npm run build`: src/ becomes three files and lessons/ become JSON, both in dist/. What is up to date is left alone.
import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { bundle } from './bundle.mjs'
import { confPlugins } from './conf-plugins.mjs'
import { compileContent } from './content.mjs'
import { inkPlugins } from './ink-plugins.mjs'
import { isMadeFrom, markMadeFrom, sourcesOfDist } from './made-from.mjs'
import { noticesFor } from './notices.mjs'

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

/** esbuild wraps every module that an `import()` reaches in a function, which V8 then reads twice. This one reaches most of the program. */
const onDemandApart = {
  name: 'on-demand-apart',
  setup: build => build.onResolve({ filter: /\/on-demand\.ts$/ }, () => ({ path: './on-demand.cjs', external: true })),
}

/**
 * V8 only skims a `function` until it is called, but reads an arrow function in full. Files with a class keep their arrows, because esbuild
 * gets `this` wrong in fields.
 */
const withoutArrows = {
  name: 'without-arrows',
  setup: build =>
    build.onLoad({ filter: /\.tsx?$/ }, async ({ path }) => {
      const source = readFileSync(path, 'utf8')
      if (/\bclass\b/.test(source)) return undefined
      const options = {
        loader: extname(path).slice(1),
        sourcefile: path,
        jsx: 'automatic',
        supported: { arrow: false },
      }
      return { contents: (await build.esbuild.transform(source, options)).code }
    }),
}

const sources = sourcesOfDist()
if (!isMadeFrom('dist', sources)) {
  mkdirSync('dist', { recursive: true })
  for (const name of readdirSync('dist')) if (name !== 'content') rmSync(join('dist', name), { recursive: true })
  const bundled = []
  // A first start compiles all that it reads. So the tutor has a file of its own, without what only commands need.
  for (const [entry, name, plugins] of [
    ['home.ts', 'home.cjs', [onDemandApart, ...inkPlugins, ...confPlugins, withoutArrows]],
    ['on-demand.ts', 'on-demand.cjs', []],
    ['main.ts', 'netsplit.cjs'],
  ]) {
    const outfile = join('dist', name)
    const { metafile } = await bundle(join('src', entry), outfile, { plugins })
    bundled.push(...Object.keys(metafile.inputs))
    stamp(outfile)
  }
  writeFileSync(join('dist', 'THIRD-PARTY-NOTICES.txt'), noticesFor(bundled))
  if (await compileContent(join('dist', 'content'))) markMadeFrom('dist', sources)
}
