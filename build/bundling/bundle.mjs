import { build } from 'esbuild'
import { patching } from './patch.mjs'
import { patches } from './patches.mjs'

/**
 * Bundles a TypeScript entry with all its packages into one CommonJS file. `import()` stays lazy inside the file: what
 * only it reaches is evaluated when it is first called. Node loads one file much faster than hundreds of modules, and
 * the tutor, the commands and the worker threads share its compiled code.
 */
export const bundle = (entry, outfile, { plugins = [patching(patches)], ...options } = {}) =>
  build({
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    // Real import() would need the loader's callback inside vm.Script; everything is in the file anyway.
    supported: { 'dynamic-import': false },
    define: { 'process.env.NODE_ENV': '"production"', 'process.env.DEV': '"false"', 'import.meta.url': 'bundleUrl' },
    // yargs and conf ask where they lie.
    banner: { js: "const bundleUrl=require('node:url').pathToFileURL(__filename).href;" },
    // Its default entry is UMD, whose calls of `require` a bundler cannot follow.
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    jsx: 'automatic',
    minifySyntax: true,
    minifyWhitespace: true,
    legalComments: 'none',
    logLevel: 'warning',
    metafile: true,
    plugins,
    ...options,
  })

/** The files and folders on which a result of `bundle` depends: what it contains, and what says how to bundle. */
export const bundleInputs = ({ metafile }) => [
  ...Object.keys(metafile.inputs),
  ...['build/build.mjs', 'build/bundling', 'package.json', 'package-lock.json', 'tsconfig.json'],
]
