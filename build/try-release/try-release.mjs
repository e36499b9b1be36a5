// `npm run try-release [NAME ...]`: installs what `npm run release` made in every way that users do, and runs it.
import { fileURLToPath } from 'node:url'
import { runTypeScript } from '../bundling/run-typescript.mjs'

process.chdir(fileURLToPath(new URL('../..', import.meta.url)))
await runTypeScript('build/try-release/try-release.ts', process.argv.slice(2))
