import type { TestContext } from 'vitest'

/** Skips the test on Windows, and names the feature that is missing there. */
export const needsPosix = (context: TestContext, feature: string): void =>
  context.skip(process.platform === 'win32', `needs POSIX: ${feature}`)
