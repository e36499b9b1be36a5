import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { bundle } from '../../build/bundling/bundle.mjs'
import sanitize from '../../build/bundling/stand-ins/ink-sanitize.mjs'
import { PINNED_VERSIONS } from '../../build/bundling/stand-ins.mjs'
import inkSanitize from '../../node_modules/ink/build/sanitize-ansi.js'
import lock from '../../package-lock.json' with { type: 'json' }
import { temporary } from '../e2e/tutor.ts'

it.each(Object.entries(PINNED_VERSIONS))('another version of %s than %s fails the build', async (name, version) => {
  expect(lock.packages[`node_modules/${name}`].version).toBe(version)
  const folder = join(temporary(), 'node_modules', name)
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'index.js'), '')
  writeFileSync(join(folder, 'package.json'), '{ "version": "99.0.0" }')
  await expect(bundle(join(folder, 'index.js'), join(folder, 'out.cjs'), { logLevel: 'silent' })).rejects.toThrow(
    `A stand-in relies on ${name} ${version}, but 99.0.0 is installed.`,
  )
})

it.each([
  'plain\ttext\n',
  '\x1b[1m\x1b[38;5;78mstyled\x1b[0m\x1b[m',
  'e\x1b[1m\u0301',
  '\x1b[2Jcleared',
  '\x1b[4:3mcurly',
  '\x1b]8;;link\x07',
  'bell\x07 \u009b1m \x1b',
])("a text is sanitised as Ink's own function would: %j", text => {
  expect(sanitize(text)).toBe(inkSanitize(text))
})
