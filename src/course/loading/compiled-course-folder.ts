import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** Where the build puts netsplit's own course, as JSON files: `dist/content`, beside the running script. */
export const compiledCourseFolder = join(fileURLToPath(new URL('.', import.meta.url)), 'content')
