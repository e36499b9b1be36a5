// `npm run docs`: writes the documents that are made from the source.
import { reportError } from '../bundling/report-error.mjs'
import { runTypeScript } from '../bundling/run-typescript.mjs'

process.chdir(`${import.meta.dirname}/../..`)
await runTypeScript('build/docs/documents.ts', []).catch(reportError)
