import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { expect, it } from 'vitest'
import { environmentIn } from '../support/environment.ts'
import { skipWithout } from '../support/platform.ts'

const GREEN = 'echo 30 passed, 0 failed'
const RED = 'echo 5 passed, 2 failed; exit 1'

it.each([
  ['all parts pass', GREEN, 'echo 12 passed, 0 failed', '43 passed, 0 failed', 0],
  ['the quick part fails', RED, GREEN, '36 passed, 2 failed', 1],
  ['the slow part fails', GREEN, RED, '36 passed, 2 failed', 1],
  ['a part dies before it has counted', GREEN, 'printf killed; exit 137', '31 passed, 1 failed', 1],
  ['a part fails but counts no failure', 'echo 0 passed, 0 failed; exit 1', GREEN, '31 passed, 1 failed', 1],
  ['the checks of Python fail', GREEN, GREEN, '60 passed, 1 failed', 1, 'exit 1'],
])('.ci/run runs every part and ends with their total when %s', (_, quick, slow, total, exitCode, npx = '') => {
  skipWithout('bash')
  const bin = mkdtempSync(join(tmpdir(), 'ci-'))
  const npm = `echo "npm $*"; case "$*" in test) ${quick};; 'run test:slow') ${slow};; esac`
  const micromamba = 'mkdir -p "$4/bin"; for tool in ruff pyright; do cp "$(command -v npx)" "$4/bin/$tool"; done'
  // The script installs its tools beside itself.
  cpSync('.ci', join(bin, '.ci'), { recursive: true })
  // Without a zsh on the PATH, the script would install one.
  for (const [name, script] of Object.entries({ npm, npx, micromamba, zsh: '' }))
    writeFileSync(join(bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })

  const env = environmentIn(bin, { PATH: `${bin}${delimiter}${process.env.PATH}` })
  const { status, stdout } = spawnSync('bash', ['.ci/run'], { cwd: bin, env, encoding: 'utf8' })
  expect(stdout.match(/^npm .*/gm)).toEqual(['npm ci', 'npm test', 'npm run test:slow'])
  expect(stdout.split('\n').slice(-2)).toEqual([total, ''])
  expect(status).toBe(exitCode)
})
