import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { standIns } from './stand-ins.mjs'

const DEFINE = { 'process.env.NODE_ENV': '"production"', 'import.meta.url': 'bundleUrl' }
/** yargs and conf ask where they lie. */
const BANNER = { js: "const bundleUrl=require('node:url').pathToFileURL(__filename).href;" }

/** A source map that leads to the line, without a copy of the sources. */
export const WITH_SOURCE_MAP = { sourcemap: 'linked', sourcesContent: false }

/**
 * Bundles a TypeScript entry with all its packages into one CommonJS file. `import()` stays lazy inside the file: what
 * only it reaches is evaluated when it is first called. Node loads one file much faster than hundreds of modules, and
 * the tutor, the commands and the worker threads share its compiled code.
 */
export const bundle = (entry, outfile, { plugins = [], ...options } = {}) =>
  build({
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    // The file runs in vm.Script, which has no import.meta, and no import() without a callback from the loader.
    supported: { 'dynamic-import': false, 'import-meta': false },
    define: DEFINE,
    banner: BANNER,
    alias: {
      // Its default entry is UMD, whose calls of `require` a bundler cannot follow.
      'jsonc-parser': 'jsonc-parser/lib/esm/main.js',
      // Its build for Node prints what it parses if LOG_TOKENS or LOG_STREAM is set.
      yaml: fileURLToPath(new URL('../../node_modules/yaml/browser/index.js', import.meta.url)),
    },
    jsx: 'automatic',
    minifySyntax: true,
    minifyWhitespace: true,
    legalComments: 'none',
    logLevel: 'warning',
    metafile: true,
    plugins: [...plugins, standIns],
    ...options,
  })

/** The files and folders on which a result of `bundle` depends: what it contains, and what says how to bundle. */
export const bundleInputs = ({ metafile }) => [
  ...Object.keys(metafile.inputs).filter(input => !input.startsWith('shared:')),
  ...['build/build.mjs', 'build/bundling', 'package.json', 'package-lock.json', 'tsconfig.json'],
]
