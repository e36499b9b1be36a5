import { mkdtempSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Plugin } from 'esbuild'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { bundle } from '../../build/bundling/bundle.mjs'
import { standIns } from '../../build/bundling/stand-ins.mjs'
import { painted } from '../support/painted.ts'
import { sweepsAreWhole } from '../support/sample.ts'

type RenderSeed = (seed: number) => string

/** All packages get the outer string-width: an older one nested in wrap-ansi measures a few emoji differently. */
const oneStringWidth: Plugin = {
  name: 'one-string-width',
  setup(build) {
    const path = createRequire(import.meta.url).resolve('string-width')
    build.onResolve({ filter: /^string-width$/ }, () => ({ path }))
  },
}

const directory = mkdtempSync(join(tmpdir(), 'netsplit-ink-'))
afterAll(() => rmSync(directory, { recursive: true, force: true }))

/** An ES module, because stock Ink and Yoga use top-level await. */
const build = async (name: string, plugins: readonly Plugin[]): Promise<RenderSeed> => {
  const outfile = join(directory, `${name}.mjs`)
  await bundle(join('test', 'build', 'random-tree.ts'), outfile, {
    plugins: [...plugins],
    format: 'esm',
    banner: {
      js: "const bundleUrl=import.meta.url,require=process.getBuiltinModule('module').createRequire(bundleUrl);",
    },
    external: ['./devtools.js'],
  })
  vi.stubEnv('FORCE_COLOR', '3')
  const loaded = (await import(pathToFileURL(outfile).href)) as { renderSeed: RenderSeed }
  vi.unstubAllEnvs()
  return loaded.renderSeed
}

describe.runIf(sweepsAreWhole)('Ink with the stand-ins', () => {
  let stock: RenderSeed
  let ours: RenderSeed
  beforeAll(async () => {
    stock = await build('stock', [oneStringWidth])
    ours = await build('ours', [standIns])
  })

  /** Escape sequences may differ where a terminal shows the same. */
  const shown = (frame: string): Promise<string> =>
    painted(frame.replaceAll('\n', '\r\n'), 100, frame.split('\n').length)

  it('shows what stock Ink shows, on 250 random trees', async () => {
    const trees = Array.from({ length: 250 }, (_, seed) => seed)
    const frames = trees.map(seed => stock(seed))
    expect(new Set(frames).size).toBeGreaterThan(220)
    expect(frames.filter(frame => frame.includes('\x1b[')).length).toBeGreaterThan(150)
    const different: number[] = []
    for (const seed of trees) if ((await shown(ours(seed))) !== (await shown(frames[seed] ?? ''))) different.push(seed)
    expect(different).toEqual([])
  })
})
