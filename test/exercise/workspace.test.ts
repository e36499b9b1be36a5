import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { netsplit } from '../cli/session.ts'
import { temporary } from '../e2e/tutor.ts'

it("the learner's tsconfig.json accepts code without annotations, and still finds a missing await", async () => {
  const folder = temporary()
  await netsplit(['exercise', 'big-list', '--dir', folder])
  writeFileSync(
    join(folder, 'mine.ts'),
    `const calls = []; calls.push(1)
    export const add = call => calls.push(call)
    try { add(2) } catch (error) { add(error.code) }
    Promise.resolve({ rows: [] }).rows`,
  )
  const { stdout } = spawnSync(process.execPath, ['node_modules/typescript/bin/tsc', '-p', folder, '--pretty', 'false'])
  expect(`${stdout}`.trim().split('\n')).toEqual([expect.stringMatching(/mine\.ts\(4,.*'rows' does not exist/)])
})
