import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Plugin } from 'esbuild'
import { expect, onTestFinished, test } from 'vitest'
import { bundle, WITH_SOURCE_MAP } from '../../build/bundling/bundle.mjs'

const throwingRegistry: Plugin = {
  name: 'throwing-registry',
  setup: build =>
    build.onLoad({ filter: /protocols[\\/]registry\.ts$/ }, ({ path }) => ({
      contents: `throw new Error('two protocols have one name');\n${readFileSync(path, 'utf8')}`,
      loader: 'ts',
    })),
}

test('an error that a module throws as it loads is printed with its line, and without the minified code', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-load-error-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const program = join(folder, 'netsplit.cjs')
  await bundle('src/main.ts', program, { plugins: [throwingRegistry], minify: true, ...WITH_SOURCE_MAP })
  const { status, stderr } = spawnSync(process.execPath, [program, 'list'], { encoding: 'utf8' })
  expect(stderr.slice(0, 200)).toMatch(/^netsplit: Error: two protocols have one name\n/)
  expect(stderr.split('\n')[1]).toMatch(/^ +at .*src\/engine\/protocols\/registry\.ts:1:7$/)
  expect(stderr.length).toBeLessThan(3000)
  expect(status).toBe(1)
})
