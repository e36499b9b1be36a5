import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'

/** The folder of a copy of the trial course, with changes to the files of `trial/again`. */
export const editedCourse = (edits: Record<string, (text: string) => string>): string => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-course-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  cpSync('test/trial-course', folder, { recursive: true })
  for (const [name, edit] of Object.entries(edits)) {
    const file = join(folder, 'trial/again', name)
    writeFileSync(file, edit(readFileSync(file, 'utf8')))
  }
  return folder
}
