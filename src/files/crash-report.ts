import { readFileSync } from 'node:fs'
import { SourceMap } from 'node:module'

/** A frame in the minified bundle, as in `at Xy (/opt/netsplit/dist/netsplit.cjs:12:3456)`. */
const FRAME = /^( +at )(?:async )?(?:.*? \()?(.*netsplit\.cjs):(\d+):(\d+)\)?$/gm

/**
 * The error's stack, with places in the source for those in the bundle. Node's `--enable-source-maps` would read the
 * map at every start, and does not reach a script that `bin/load.js` compiles.
 */
export const crashReportOf = (error: unknown): string => {
  if (!(error instanceof Error)) return String(error)
  const stack = error.stack ?? error.message
  let map: SourceMap | undefined
  try {
    return stack.replace(FRAME, (frame, at: string, bundle: string, line: string, column: string) => {
      map ??= new SourceMap(JSON.parse(readFileSync(`${bundle}.map`, 'utf8')))
      const origin = map.findOrigin(Number(line), Number(column))
      if (!('fileName' in origin)) return frame
      return `${at}${origin.fileName.replace(/^(\.\.\/)+/, '')}:${origin.lineNumber}:${origin.columnNumber}`
    })
  } catch {
    // A second error must not hide the first.
    return stack
  }
}
