// `npm run docs`: writes the documents that are made from the source.
import { fileURLToPath } from 'node:url'
import { reportError } from '../bundling/report-error.mjs'
import { runTypeScript } from '../bundling/run-typescript.mjs'

process.chdir(fileURLToPath(new URL('../..', import.meta.url)))
await runTypeScript('build/docs/documents.ts', []).catch(reportError)
