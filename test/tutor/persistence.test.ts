import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ProgressStore } from '../../src/progress/progress-store.ts'
import { DEFAULT_USER_SETTINGS } from '../../src/progress/settings.ts'
import { createDiskPersistence } from '../../src/tutor/persistence.ts'
import { freshHome, happened } from '../progress/home.ts'

test('an unwritable config folder is reported once, even if a setting is the first thing to save', async () => {
  const directory = join(freshHome(), 'a-file')
  writeFileSync(directory, '')
  const store = new ProgressStore({ directory })
  const { record, saveSettings } = createDiskPersistence(async () => store, directory)
  await expect(saveSettings(DEFAULT_USER_SETTINGS)).rejects.toThrow('Nothing is saved')
  await expect(saveSettings(DEFAULT_USER_SETTINGS)).resolves.toBeUndefined()
  expect((await record([happened('one')])).notice).toBeNull()
})
