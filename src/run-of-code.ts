import type { Course } from './course/load.ts'
import type { Lab } from './lab/definition/lab.ts'
import { changeNotice, checkRunCode, parseRunCode, type RunCode } from './lab/session/run-code.ts'
import { openLab } from './open-lab.ts'

/** What a run code stands for in this course. Throws RunCodeError, or ContentError for a lab that is not there. */
export const runOfCode = async (
  course: Course,
  text: string,
): Promise<Omit<RunCode, 'lab'> & { readonly lab: Lab; readonly notice: string | null }> => {
  const code = parseRunCode(text)
  const lab = await openLab(course, code.lab)
  checkRunCode(code, lab)
  return { ...code, lab, notice: changeNotice(code, lab) }
}
