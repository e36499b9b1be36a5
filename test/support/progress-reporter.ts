import type { Reporter, TestCase, TestSpecification } from 'vitest/node'

const REPORTS = 20

/** Prints whole lines, so that the output of the checks that run beside the tests can come in between. */
export default class ProgressReporter implements Reporter {
  #total = 0
  #finished = 0

  onTestRunStart(files: readonly TestSpecification[]): void {
    this.#total = files.length
  }

  onTestCaseResult(test: TestCase): void {
    if (test.result().state === 'failed')
      process.stdout.write(`     failed: ${test.module.relativeModuleId} > ${test.fullName}\n`)
  }

  onTestModuleEnd(): void {
    this.#finished++
    if (this.#finished % Math.ceil(this.#total / REPORTS) === 0)
      process.stdout.write(`     ${this.#finished} of ${this.#total} test files\n`)
  }
}
