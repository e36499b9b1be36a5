import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { launch, temporary } from './tutor.ts'

// The first use of any of these makes V8 load ICU's data, which adds a tenth to the start.
const REPORT_LOCALE_DATA = `
const report = (owner, name) => {
  const tell = () => process.stdout.write('ICU ' + name)
  owner[name] = new Proxy(owner[name], {
    apply: (...call) => (tell(), Reflect.apply(...call)),
    construct: (...call) => (tell(), Reflect.construct(...call)),
  })
}
report(Number.prototype, 'toLocaleString')
report(String.prototype, 'localeCompare')
for (const name of ['NumberFormat', 'DateTimeFormat', 'Collator', 'Segmenter']) report(Intl, name)
process.stdout.write('watching')
`

it('draws the first page without loading any locale data', async () => {
  const preload = join(temporary(), 'preload.cjs')
  writeFileSync(preload, REPORT_LOCALE_DATA)
  const terminal = launch({ env: { NODE_OPTIONS: `--require ${JSON.stringify(preload)}` } })
  await terminal.runUntil('Alice pays')
  expect(terminal.raw).toContain('watching')
  expect(terminal.raw.match(/ICU \w+/g)).toBeNull()
})
