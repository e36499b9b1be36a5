import { execFileSync } from 'node:child_process'
import { tmpdir } from 'node:os'
import { environmentIn } from '../../test/support/environment.ts'

export const quantile = (values: readonly number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * share))] ?? Number.NaN

const TIME_BARE_NODE = `
  const { spawnSync } = require('node:child_process')
  const startMs = performance.now()
  spawnSync(process.execPath, ['-e', '0'])
  String(performance.now() - startMs)`

/** A small process takes the time, because starting a child takes longer the more memory its parent has. */
export const bareNodeMs = (): number =>
  Number(execFileSync(process.execPath, ['-p', TIME_BARE_NODE], { env: environmentIn(tmpdir()) }))

export const medianBareNodeMs = (): number => quantile(Array.from({ length: 11 }, bareNodeMs), 0.5)

export interface Figure {
  readonly name: string
  readonly value: number
  readonly unit: string
  readonly limit?: number | undefined
}
