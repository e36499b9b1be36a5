import { spawnSync } from 'node:child_process'
import { sanitizeAndTruncate } from '../code/code-error.ts'

/** Before 3.11, `asyncio.wait_for` raises a TimeoutError of its own, which would change verdicts. */
const MIN_MINOR_VERSION = 11
const NEEDED = `Python 3.${MIN_MINOR_VERSION} or later`

/** Python 2 can run this too. The path is in hex, because the console's encoding may lack some of its letters. */
const PROBE = `import sys; v = sys.version_info; print('%d %d %s' % (v[0], v[1], v >= (3, 5) and sys.executable.encode().hex()))`

type PythonSearch = { readonly executable: string } | { readonly problem: string }

/** `problem` is a sentence with the remedy. */
export const findPython = (): PythonSearch => {
  const chosen = process.env.NETSPLIT_PYTHON
  let tooOld: string | undefined
  for (const command of chosen ? [chosen] : ['python3', 'python', 'py']) {
    const { stdout } = spawnSync(command, ['-E', '-S', '-c', PROBE], { timeout: 30_000, windowsHide: true })
    const [, major, minor, path = ''] = /^(\d+) (\d+) (\w*)\s*$/m.exec(`${stdout}`) ?? []
    if (major === '3' && Number(minor) >= MIN_MINOR_VERSION)
      return { executable: Buffer.from(path, 'hex').toString() || command }
    if (major !== undefined) tooOld ??= `Python ${major}.${minor}`
  }
  return {
    problem: chosen
      ? `NETSPLIT_PYTHON names "${sanitizeAndTruncate(chosen)}", which is ${tooOld ?? 'not a Python that runs'}; set it to the path of ${NEEDED}.`
      : `${tooOld ? `${tooOld} is too old` : 'Python was not found'}; install ${NEEDED}, or set NETSPLIT_PYTHON to its path.`,
  }
}

export const findPythonProblem = (): string | null => {
  const python = findPython()
  return 'problem' in python ? python.problem : null
}
