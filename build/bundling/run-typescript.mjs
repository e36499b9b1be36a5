import { mkdirSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { bundle } from './bundle.mjs'

/**
 * Bundles a TypeScript file as the program is bundled, and calls the `main(arguments)` that it exports. That is for
 * benchmarks, the installation, and scripts that import JSX. Node runs any other script by itself.
 */
export const runTypeScript = async (file, args) => {
  const directory = join('node_modules', '.cache', 'netsplit')
  mkdirSync(directory, { recursive: true })
  const outfile = resolve(directory, `${basename(file, '.ts')}.cjs`)
  await bundle(file, outfile, {
    // The program finds its other files from the place of its bundle.
    banner: { js: `const bundleUrl=${JSON.stringify(pathToFileURL('dist/netsplit.cjs'))};` },
    // Node prints the line of an uncaught error, which in a minified bundle can be half a megabyte long.
    minifyWhitespace: false,
    // They load binaries that lie beside them.
    external: ['esbuild', '@lydell/node-pty', '@xterm/headless', '@xterm/addon-serialize', '@resvg/resvg-js'],
  })
  const { main } = createRequire(import.meta.url)(outfile)
  await main(args)
}
