// `npm run size TRACK/NAME [COMMIT]` prints how long a lesson is, and how long it was at an earlier commit.
import { fileURLToPath } from 'node:url'
import { reportError } from '../bundling/report-error.mjs'
import { runTypeScript } from '../bundling/run-typescript.mjs'

process.chdir(fileURLToPath(new URL('../..', import.meta.url)))
await runTypeScript('build/lesson-size/print.ts', process.argv.slice(2)).catch(reportError)
