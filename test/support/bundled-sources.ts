import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import type { Plugin } from 'vitest/config'
import { bundle, bundleInputs, WITH_SOURCE_MAP } from '../../build/bundling/bundle.mjs'
import { makeIfOutdated } from '../../build/bundling/made-from.mjs'

// By itself vitest loads each file of src/ apart, and turns every use of an import into a function call. That makes the
// simulator several times slower, and stock Ink does the same to the screen. So the tests get src/ in one bundle, built
// as the program is built.

/** It draws screens, so it needs the same Ink and React as they do. */
const SCREEN_TEXT = 'test/tui/app/screen-text.ts'

const SHARED_RUNS = 'test/support/shared-runs.ts'
const BUNDLED_HELPERS = [SCREEN_TEXT, SHARED_RUNS].map(file => resolve(file))

const sharingRuns = {
  name: 'shared-runs',
  setup: ({ onResolve }) =>
    onResolve({ filter: /extend-forecast/ }, ({ importer }) =>
      importer === resolve('src/engine/player/playback.ts') ? { path: resolve(SHARED_RUNS) } : null,
    ),
}

/** The latest bundle. Each run of vitest takes a copy, because another may build meanwhile. */
const LATEST = resolve('node_modules', '.netsplit-tests')
const FOLDER = resolve('node_modules', `.netsplit-tests-${process.pid}`)
const BUNDLE = join(FOLDER, 'sources.cjs')

const isBundled = (file: string): boolean =>
  BUNDLED_HELPERS.includes(file) || (file.startsWith(resolve('src') + sep) && /\.tsx?$/.test(file))

const makeBundle = async (): Promise<readonly string[]> => {
  const sources = readdirSync('src', { recursive: true, encoding: 'utf8' }).map(name => resolve('src', name))
  const paths = [...sources, ...BUNDLED_HELPERS].filter(isBundled).map(file => JSON.stringify(file))
  const entry = join(FOLDER, 'entry.mjs')
  writeFileSync(entry, `export default {${paths.map(path => `${path}: () => import(${path})`)}}`)
  // The program finds its files from the place of its bundle.
  const banner = { js: `const bundleUrl=${JSON.stringify(pathToFileURL('dist/netsplit.cjs'))};` }
  const result = await bundle(entry, BUNDLE, { banner, plugins: [sharingRuns], ...WITH_SOURCE_MAP })
  cpSync(FOLDER, LATEST, { recursive: true })
  const others = bundleInputs(result).filter(input => !input.startsWith('src/') && resolve(input) !== entry)
  return ['src', 'test/support/bundled-sources.ts', ...others]
}

/** Each file of the bundle runs when it is first asked for. Watch mode has to call this before every run. */
export const bundleSources = async (): Promise<void> => {
  mkdirSync(FOLDER, { recursive: true })
  await makeIfOutdated(LATEST, makeBundle)
  cpSync(LATEST, FOLDER, { recursive: true, force: false })
}

export const removeBundle = (): void => rmSync(FOLDER, { recursive: true, force: true })

export const exportsOf = async (file: string): Promise<readonly string[]> => {
  const { metafile } = await build({ entryPoints: [file], format: 'esm', write: false, metafile: true })
  return Object.values(metafile.outputs).flatMap(output => output.exports)
}

/** Answers every import of a file of src/ from the bundle. */
export const bundledSources = (): Plugin => ({
  name: 'bundled-sources',
  load: async id => {
    if (!isBundled(resolve(id))) return null
    const [bundlePath, path] = [BUNDLE, resolve(id)].map(file => JSON.stringify(file))
    const names = await exportsOf(id)
    return [
      "import { createRequire } from 'node:module'",
      `const __source = await createRequire(${bundlePath})(${bundlePath}).default[${path}]()`,
      ...names.map(name => `export ${name === 'default' ? name : `const ${name} =`} __source.${name}`),
      // The names behind `export *` are not among the file's own.
      ...(readFileSync(id, 'utf8').match(/^export \* from .*/gm) ?? []),
    ].join('\n')
  },
})
