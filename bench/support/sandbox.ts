import { execFileSync } from 'node:child_process'
import { PROGRAM } from '../../test/e2e/terminal.ts'

/** `lab LESSON` lists the lesson's pages, so its sandbox has to be opened with the code of a run without moves. */
export const sandboxArgs = (lab: string): readonly string[] => {
  const report = execFileSync(process.execPath, [PROGRAM, 'run', lab, '--json'], { encoding: 'utf8' })
  return ['lab', JSON.parse(report).code]
}
