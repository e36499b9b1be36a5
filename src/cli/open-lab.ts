import { labNamed, migrationNotices } from '../course/labs/open-lab.ts'
import type { Course } from '../course/loading/load.ts'
import type { Lab } from '../lab/definition/lab.ts'
import { sanitizeLine } from '../tui/plain.ts'

/** Like `labNamed`, and prints the lab's notices. */
export const openLab = async (course: Course, name: string): Promise<Lab> => {
  const lab = await labNamed(course, name)
  for (const notice of migrationNotices(lab)) process.stderr.write(`netsplit: ${sanitizeLine(notice)}\n`)
  return lab
}
