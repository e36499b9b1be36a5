import { expect, test } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { netsplit } from './session.ts'

test('the handout names the tarball as npm pack does', async () => {
  const { out } = await netsplit(['teach', 'cap', '--only', 'handout'])
  expect(out).toContain(`npm install -g ./${manifest.name}-${manifest.version}.tgz\n`)
})
