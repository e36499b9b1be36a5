import { relative } from 'node:path'
import { afterAll, afterEach, beforeEach, expect, inject, vi } from 'vitest'
import { cleanUp } from './clean-up.ts'
import { noteIdle, noteRunning } from './hanging-tests.ts'

const folder = inject('runningTestsFolder')
const file = relative('.', expect.getState().testPath ?? '')
noteRunning(folder, file, vi.getRealSystemTime())
beforeEach(({ task }) => noteRunning(folder, `${file} > ${task.fullTestName}`, vi.getRealSystemTime()))
afterAll(() => noteIdle(folder))

// A helper is loaded once for all files that share a process, so a hook in it would serve only the first of them.
afterEach(cleanUp)
