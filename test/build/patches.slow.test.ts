import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { bundle } from '../../build/bundling/bundle.mjs'
import { patching } from '../../build/bundling/patch.mjs'
import { patches } from '../../build/bundling/patches.mjs'

const directory = mkdtempSync(join(tmpdir(), 'netsplit-patches-'))
afterAll(() => rmSync(directory, { recursive: true, force: true }))

const targets = patches.flatMap(({ name, edits }) => edits.map(edit => ({ name, edit })))

describe.each(targets)('the patch $name of $edit.file', ({ name, edit }) => {
  const original = readFileSync(join('node_modules', edit.package.name, edit.file), 'utf8')

  /** Builds a copy of the target, as an update of its package might leave it. */
  const build = ({ source = original, file = edit.file, version = edit.package.version }) => {
    const folder = join(mkdtempSync(join(directory, 'copy-')), 'node_modules', edit.package.name)
    const entry = join(folder, file)
    mkdirSync(dirname(entry), { recursive: true })
    writeFileSync(entry, source)
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ version }))
    const plugins = [patching([{ name, edits: [edit] }])]
    return bundle(entry, join(folder, 'out.js'), {
      plugins,
      bundle: false,
      alias: {},
      format: 'esm',
      logLevel: 'silent',
    })
  }

  it('applies to the installed file', async () => {
    expect((await build({})).errors).toEqual([])
  })

  it('fails the build when the package is updated', async () => {
    await expect(build({ version: '99.0.0' })).rejects.toThrow(`The patch ${name} is for ${edit.package.name}`)
  })

  it('fails the build when the file has moved', async () => {
    await expect(build({ file: 'moved.js' })).rejects.toThrow(`${edit.file}, which is no longer bundled`)
  })

  it.each(edit.replace ?? [])('fails the build unless it finds exactly one %s', async before => {
    await expect(build({ source: original.replace(before, '') })).rejects.toThrow('finds it 0 times')
    await expect(build({ source: original + before })).rejects.toThrow('finds it 2 times')
  })
})
