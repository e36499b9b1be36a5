import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { readSample } from './samples.ts'

const correctedBy = corrections => {
  const folder = mkdtempSync(join(tmpdir(), 'sample-'))
  writeFileSync(join(folder, 'runs.json'), JSON.stringify({ a: 'old', b: { exit: 0, input: 'x' }, c: 'kept' }))
  for (const [number, correction] of Object.entries(corrections))
    writeFileSync(join(folder, `runs.correction-${number}.json`), JSON.stringify(correction))
  return Object.fromEntries(readSample(folder, 'runs'))
}

describe('a correction', () => {
  it('replaces only what it names, and the latest one wins', () => {
    const sample = correctedBy({
      2: { reason: 'It was wrong.', corrected: { a: 'newer', b: { exit: 1 } } },
      10: { reason: 'It was still wrong.', corrected: { a: 'newest' } },
    })
    expect(sample).toEqual({ a: 'newest', b: { exit: 1, input: 'x' }, c: 'kept' })
  })

  it('needs a reason and an entry to correct', () => {
    expect(() => correctedBy({ 1: { corrected: { a: 'new' } } })).toThrow('gives no reason')
    expect(() => correctedBy({ 1: { reason: 'Wrong.', corrected: { d: 'new' } } })).toThrow('not in runs.json')
  })
})
