import { expect, it } from 'vitest'
import { netsplit } from './session.ts'

it('opens a run code that was copied with the punctuation of its sentence', async () => {
  const { out } = await netsplit(['run', 'server', '--format', 'json'])
  const { code } = JSON.parse(out)
  for (const pasted of [`${code}.`, `"${code}",`])
    expect(JSON.parse((await netsplit(['run', pasted, '--format', 'json'])).out).code).toBe(code)
})
