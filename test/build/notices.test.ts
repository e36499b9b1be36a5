import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { noticesFor } from '../../build/bundling/notices.mjs'

/** Writes a package that is nested in another one, and returns a file of it as esbuild names it. */
const bundled = (name: string, version: string, files: Record<string, string>) => {
  const folder = join(mkdtempSync(join(tmpdir(), 'notices-')), 'node_modules', 'outer', 'node_modules', name)
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name, version, license: 'MIT' }))
  for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text)
  return `${folder.replaceAll('\\', '/')}/lib/index.js`
}

it('each version of a package is listed once, with its licence and its NOTICE file', () => {
  const text = noticesFor([
    'src/main.ts',
    bundled('plain', '2.0.0', { 'LICENSE.md': 'New terms' }),
    bundled('plain', '1.0.0', { licence: 'Old terms' }),
    bundled('plain', '1.0.0', { licence: 'Old terms' }),
    bundled('@scope/name', '3.0.0', { COPYING: 'Terms', NOTICE: 'Credits' }),
  ])
  expect(text.split(/\n\n=+\n/).slice(1)).toEqual([
    '@scope/name 3.0.0\n\nTerms\n\nCredits',
    'plain 1.0.0\n\nOld terms',
    'plain 2.0.0\n\nNew terms\n',
  ])
})

it.each<Record<string, string>>([{}, { LICENSE: '\n' }, { NOTICE: 'Credits' }])(
  'a package with only %j stops the build',
  files => {
    expect(() => noticesFor([bundled('bare', '1.0.0', files)])).toThrow(
      'put its licence in build/bundling/licences/bare.txt',
    )
  },
)
