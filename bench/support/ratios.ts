import { spawnSync } from 'node:child_process'
import { tmpdir } from 'node:os'
import { environmentIn } from '../../test/support/environment.ts'

export const quantile = (values: readonly number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * share))] ?? Number.NaN

export const bareNodeMs = (): number => {
  const startMs = performance.now()
  spawnSync(process.execPath, ['-e', '0'], { env: environmentIn(tmpdir()) })
  return performance.now() - startMs
}

export const medianBareNodeMs = (): number => quantile(Array.from({ length: 11 }, bareNodeMs), 0.5)

export interface Figure {
  readonly name: string
  readonly value: number
  readonly unit: string
  readonly limit?: number | undefined
}
