// Records a moving picture of the README: node build/docs/picture.mjs OUT.svg [SCRIPT.ts]
import { fileURLToPath } from 'node:url'
import { runTypeScript } from '../bundling/run-typescript.mjs'

process.chdir(fileURLToPath(new URL('../..', import.meta.url)))
await runTypeScript(process.argv[3] ?? 'test/e2e/picture.ts', process.argv.slice(2))
