import { afterEach } from 'vitest'
import { cleanUp } from './clean-up.ts'

// A helper is loaded once for all files that share a process, so a hook in it would serve only the first of them.
afterEach(cleanUp)
