/**
 * Prints an error of a build script, and sets the exit code. A mistake in a lesson gets one line and exit code 2. Any
 * other error gets its stack trace and exit code 1.
 *
 * @param {Error} error
 */
export const reportError = error => {
  const isLessonWrong = error?.name === 'ContentError'
  process.stderr.write(`${isLessonWrong ? error.message : (error?.stack ?? error)}\n`)
  process.exitCode = isLessonWrong ? 2 : 1
}
