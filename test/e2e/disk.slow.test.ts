import { existsSync, mkdirSync, readFileSync, renameSync, rmdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { makePipe } from '../support/named-pipe.ts'
import { PROGRAM, type RunningTerminal } from './terminal.ts'
import { launch, leaveFirstPage, openLesson, TRIAL, temporary } from './tutor.ts'

const progressFile = (home: string): string => join(home, 'config', 'netsplit', 'progress.jsonl')

/** From the first page to a stored prediction: its run begins once the answer is on disk. */
const predict = async (terminal: RunningTerminal): Promise<void> => {
  await leaveFirstPage(terminal)
  terminal.send(']')
  await terminal.runUntil('The answer goes missing')
  terminal.send('3')
  await terminal.runUntil(/playing|✓ 3 /)
}

it('what the screen has acknowledged survives kill -9', async () => {
  const home = temporary()
  const terminal = await openLesson({ home })
  await predict(terminal)
  terminal.kill('SIGKILL')
  await terminal.exited
  expect(readFileSync(progressFile(home), 'utf8')).toContain('"predicted"')
  const again = launch({ home, args: TRIAL })
  await again.runUntil('Continue: Letters on trial')
})

describe('where nothing can be saved the tutor works on and says so once', () => {
  const expectOnce = async (terminal: RunningTerminal): Promise<void> => {
    await terminal.runUntil('Nothing is saved: ')
    await predict(terminal)
    expect(terminal.screen()).not.toContain('Nothing is saved')
    terminal.send('q')
    expect((await terminal.exited).exitCode).toBe(0)
  }

  it('in a home that cannot be written', async () => {
    await expectOnce(await openLesson({ env: { NETSPLIT_CONFIG_DIR: '/dev/null/netsplit' } }))
  })

  it('on a disk that is full', async () => {
    // No file may grow: every write fails, as it does without space.
    const shell = launch({
      command: 'bash',
      args: ['--norc', '-c', `ulimit -f 0; exec "${process.execPath}" bin/netsplit.js ${TRIAL.join(' ')}`],
    })
    await shell.runUntil('Two machines and a wire')
    await expectOnce(shell)
  })
})

it('a conflicted copy of the journal is mentioned at the start, with the command on one row', async () => {
  const home = temporary()
  const terminal = await openLesson({ home })
  await predict(terminal)
  terminal.send('q')
  await terminal.exited
  renameSync(progressFile(home), progressFile(home).replace('.jsonl', ' 2.jsonl'))
  const again = launch({ home, args: TRIAL })
  await again.runUntil('netsplit progress import')
  expect(again.screen()).toContain('A conflicted copy of your progress has')
})

it('a damaged journal is named in one sentence, and the rest of it is used', async () => {
  const home = temporary()
  const terminal = await openLesson({ home })
  await predict(terminal)
  terminal.send('q')
  await terminal.exited
  const whole = readFileSync(progressFile(home), 'utf8')
  writeFileSync(progressFile(home), whole.slice(0, whole.length - 40))
  const again = launch({ home, args: TRIAL })
  await again.runUntil(/has\s+one\s+damaged\s+line/)
  expect(again.screen()).toContain('Continue: Letters on trial')
  again.send('\r')
  await again.runUntil(/[23]\/10/)
  expect(again.screen()).not.toContain('damaged')
})

it.each<[string, (path: string) => void]>([
  ['a folder', path => mkdirSync(path)],
  ['a named pipe', makePipe],
])('the tutor still works with %s at the path of the journal', async (_, make) => {
  const home = temporary()
  mkdirSync(dirname(progressFile(home)), { recursive: true })
  make(progressFile(home))
  const terminal = await openLesson({ home })
  // If this notice came later, it would replace one that `predict` waits for.
  await terminal.runUntil('Nothing is saved: ')
  await predict(terminal)
})

it('the speed of runs is kept, and signals still end the program with the screen restored', async () => {
  const home = temporary()
  const terminal = await openLesson({ home })
  terminal.send('+')
  await terminal.runUntil('Runs play at 2 times normal speed.')
  await expect.poll(() => existsSync(join(dirname(progressFile(home)), 'settings.json'))).toBe(true)
  terminal.kill('SIGTERM')
  expect((await terminal.exited).exitCode).toBe(143)
  expect(terminal.alternate).toBe(false)
  const again = launch({ home, args: [...TRIAL, 'learn', 'trial/letters'] })
  await again.runUntil('Two machines and a wire')
  again.send('+')
  await again.runUntil('Runs play at 4 times normal speed.')
})

it('NETSPLIT_CONFIG_DIR says where the progress is kept', async () => {
  const home = temporary()
  const kept = join(home, 'elsewhere')
  const terminal = await openLesson({ home, env: { NETSPLIT_CONFIG_DIR: kept } })
  await predict(terminal)
  expect(existsSync(join(kept, 'progress.jsonl'))).toBe(true)
  expect(existsSync(progressFile(home))).toBe(false)
})

it('a deleted current folder gets one sentence, and exit code 2', async () => {
  const command = `rmdir "$PWD"; exec "${process.execPath}" "${PROGRAM}" list`
  const shell = launch({ command: 'bash', args: ['--norc', '-c', command], cwd: temporary() })
  expect((await shell.exited).exitCode).toBe(2)
  expect(shell.screen().trim()).toBe('netsplit: the current folder no longer exists; change to another one with cd')
})

it('a sweep says so if the current folder has been deleted since the start', async () => {
  const cwd = temporary()
  const terminal = launch({ args: ['lab', 'server'], cwd })
  await terminal.runUntil('? keys')
  rmdirSync(cwd)
  terminal.send('w%')
  await terminal.runUntil('the current folder no longer exists')
})

it("SIGUSR1 does not open Node's debugger", async () => {
  // Port 0 keeps a failure of this test off the usual port.
  const terminal = await openLesson({ env: { NODE_OPTIONS: '--inspect-port=0' } })
  terminal.kill('SIGUSR1')
  await leaveFirstPage(terminal)
  expect(terminal.raw).not.toContain('Debugger')
})
