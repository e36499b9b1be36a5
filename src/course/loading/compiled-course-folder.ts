import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** `dist/content`, beside the running script. */
export const compiledCourseFolder = join(fileURLToPath(new URL('.', import.meta.url)), 'content')
