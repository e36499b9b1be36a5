import type { Lab } from '../../lab/definition/lab.ts'
import {
  labChangedNotice,
  type ParsedRunCode,
  parseRunCode,
  validateRunCodeForLab,
} from '../../lab/session/run-code.ts'
import { ContentError } from '../loading/content-error.ts'
import type { Course } from '../loading/load.ts'
import { findFirstReleaseLab, validateLegacyRunCode } from '../migrations/run-codes.ts'
import { loadLabByNameOrPath } from './lab-by-name-or-path.ts'

/**
 * The lab in which to play a run code. This is the current lab of that name if its hash matches the code, or else a
 * matching legacy lab that ships with netsplit. If neither matches, the current lab is used anyway, and may play the
 * run differently.
 */
const labForRunCode = async (course: Course, code: ParsedRunCode): Promise<Lab> => {
  const current = await loadLabByNameOrPath(course, code.lab).catch((error: unknown) => {
    if (error instanceof ContentError) return error
    throw error
  })
  if (!(current instanceof ContentError) && current.hash() === code.labHash) return current
  const lab = findFirstReleaseLab(code, course.firstReleaseLabs()) ?? current
  if (lab instanceof ContentError) throw lab
  validateLegacyRunCode(code, lab.definition)
  return lab
}

/**
 * Resolves a run code to its lab and run in this course. `notice` warns if the lab has changed since the code was made.
 * Throws InvalidRunCodeError, or ContentError if the lab does not exist.
 */
export const resolveRunCode = async (
  course: Course,
  text: string,
): Promise<Omit<ParsedRunCode, 'lab'> & { readonly lab: Lab; readonly notice: string | null }> => {
  const code = parseRunCode(text)
  const lab = await labForRunCode(course, code)
  validateRunCodeForLab(code, lab)
  return { ...code, lab, notice: labChangedNotice(code, lab) }
}
