import { mkdtempSync, rmSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { bundle } from '../../build/bundling/bundle.mjs'
import { skipWithout } from '../support/platform.ts'
import { expectRestored } from './restored.ts'
import { PATIENCE_MS, type RunningTerminal, startTerminal, type TerminalSettings } from './terminal.ts'

const directory = mkdtempSync(join(tmpdir(), 'netsplit-life-'))
const fixture = join(directory, 'fixture.cjs')
beforeAll(() => bundle(resolve('test', 'e2e', 'fixture.tsx'), fixture))
afterAll(() => rmSync(directory, { recursive: true, force: true }))

const running: RunningTerminal[] = []
afterEach(async () => {
  for (const terminal of running.splice(0)) await terminal.dispose()
})

const open = async (settings: TerminalSettings = {}): Promise<RunningTerminal> => {
  skipWithout('a POSIX terminal')
  const terminal = startTerminal({ command: process.execPath, args: [fixture], home: directory, ...settings })
  running.push(terminal)
  await terminal.runUntil('last row')
  return terminal
}

const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0)
    return true
  } catch {
    return false
  }
}

describe('the screen', () => {
  it('is the alternate one, drawn to its last cell', async () => {
    const terminal = await open({ cols: 61, rows: 13 })
    expect(terminal.alternate).toBe(true)
    expect(terminal.line(0)).toBe('ready 61x13 resumed 0')
    expect(terminal.line(11)).toBe('─'.repeat(61))
    expect(terminal.line(12)).toBe('last row')
  })

  it('is erased on quitting if the terminal has no alternate screen', async () => {
    skipWithout('a POSIX terminal')
    const terminal = startTerminal({ command: process.execPath, args: [fixture], home: directory })
    running.push(terminal)
    for (const final of 'hl') terminal.term.parser.registerCsiHandler({ prefix: '?', final }, ([mode]) => mode === 1049)
    await terminal.runUntil('last row')
    expect(terminal.alternate).toBe(false)
    terminal.kill('SIGTERM')
    await terminal.exited
    expect(terminal.screen().trim()).toBe('')
    expect(terminal.term.buffer.active).toMatchObject({ cursorX: 0, cursorY: 0 })
  })

  it('is lent to an editor with standard input paused, and takes keys again afterwards', async () => {
    const terminal = await open()
    terminal.send('L')
    await terminal.runUntil('[L](paused)')
    terminal.send('a')
    await terminal.runUntil('[L](paused)[a]')
  })

  it('follows the size of the terminal', async () => {
    const terminal = await open()
    terminal.resize(100, 30)
    await terminal.runUntil('ready 100x30')
    await terminal.runUntil(() => terminal.line(29) === 'last row')
    terminal.resize(50, 10)
    await terminal.runUntil('ready 50x10')
    await terminal.runUntil(() => terminal.line(9) === 'last row' && terminal.line(8) === '─'.repeat(50))
  })

  it('is sent nothing while nothing changes, and little for one key', async () => {
    const terminal = await open({ cols: 120, rows: 40 })
    terminal.send('a')
    await terminal.runUntil('[a]')
    const before = terminal.bytes
    terminal.send('b')
    await terminal.runUntil('[a][b]')
    expect(terminal.bytes - before).toBeLessThan(40)
  })
})

describe('keys', () => {
  it('arrive one by one, and pasted text is not treated as key presses', async () => {
    const terminal = await open()
    terminal.send('jjj\x1b[A\x1b[1;5I\x1b[<0;1;1M\x1b[200~q\rX\x1b[201~k')
    await terminal.runUntil('[j][j][j][up]<q')
    await terminal.runUntil('[k]')
  })

  it('include a lone escape', async () => {
    const terminal = await open()
    terminal.send('\x1b')
    await terminal.runUntil('[escape]')
  })
})

describe('the terminal is given back', () => {
  it.each([
    ['on quitting', 'q', 0, ''],
    ['on process.exit', 'E', 7, ''],
    ['when a key throws', 'K', 1, 'boom in a key'],
    ['when a timer throws', 'T', 1, 'boom in a timer'],
    ['when a promise is rejected', 'P', 1, 'boom in a promise'],
    ['when a component throws', 'C', 1, 'boom in a component'],
  ])('%s', async (_, key, exitCode, message) => {
    const terminal = await open()
    terminal.send(key)
    expect((await terminal.exited).exitCode).toBe(exitCode)
    expectRestored(terminal)
    expect(terminal.screen()).toContain(message)
    expect(terminal.screen()).not.toContain('last row')
  })

  it.each(['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR2', 'SIGALRM', 'SIGXCPU', 'SIGPROF'] as const)(
    'on %s',
    async signal => {
      const terminal = await open()
      terminal.kill(signal)
      expect((await terminal.exited).exitCode).toBe(128 + constants.signals[signal])
      expectRestored(terminal)
    },
  )

  it('to a shell that can edit lines again', async () => {
    skipWithout('bash')
    const terminal = startTerminal({
      command: 'bash',
      args: ['--norc', '-c', `"${process.execPath}" "${fixture}"; stty -a; echo "code $?"`],
      home: directory,
    })
    running.push(terminal)
    await terminal.runUntil('last row')
    terminal.send('q')
    await terminal.runUntil('code 0')
    expect(terminal.screen()).toMatch(/(^|\s)icanon/)
    expect(terminal.screen()).toMatch(/(^|\s)echo\b/)
  })
})

describe('a job', () => {
  /** The shell reports at once when a job stops or ends. Its only child is the program. */
  const startJob = async (suffix = ''): Promise<RunningTerminal> => {
    skipWithout('bash')
    const shell = startTerminal({ command: 'bash', args: ['--norc', '-ib'], home: directory, env: { PS1: '$ ' } })
    running.push(shell)
    await shell.runUntil('$ ')
    shell.send(`"${process.execPath}" "${fixture}"${suffix}\r`)
    await shell.runUntil(suffix ? 'Stopped' : 'last row')
    return shell
  }

  const stop = async (shell: RunningTerminal, how: 'ctrl+z' | NodeJS.Signals): Promise<void> => {
    if (how === 'ctrl+z') shell.send('\x1a')
    else shell.signalChild(how)
    await shell.runUntil('Stopped')
  }

  const expectToPlayAfterFg = async (shell: RunningTerminal): Promise<void> => {
    shell.send('fg\r')
    await shell.runUntil(() => shell.line(0).startsWith('ready') && shell.line(23) === 'last row')
    shell.send('k')
    await shell.runUntil('[k]')
    expect(shell.alternate).toBe(true)
  }

  it('leaves the terminal alone in the background, and plays again after fg', async () => {
    const shell = await startJob()
    await stop(shell, 'ctrl+z')
    const before = shell.raw.length
    shell.send('bg\r')
    await shell.runUntil(/Stopped.*Stopped/s)
    expect(shell.raw.slice(before)).not.toMatch(/\?1049|\?25|\?7|last row/)
    await expectToPlayAfterFg(shell)
  })

  it('that starts in the background waits for fg', async () => {
    const shell = await startJob(' &')
    expect(shell.raw).not.toMatch(/\?1049|\?25|\?7|last row/)
    await expectToPlayAfterFg(shell)
  })

  it('takes the terminal again after SIGSTOP and fg', async () => {
    const shell = await startJob()
    await stop(shell, 'SIGSTOP')
    await expectToPlayAfterFg(shell)
  })

  it('gives the screen back after SIGSTOP and bg', async () => {
    const shell = await startJob()
    await stop(shell, 'SIGSTOP')
    shell.send('bg\r')
    await shell.runUntil(() => !shell.alternate && shell.screen().includes('Stopped'))
    await expectToPlayAfterFg(shell)
  })

  it.each(['kill %1', 'bg; wait %1; kill %1'])('ends after ctrl+z and "%s"', async command => {
    const shell = await startJob()
    await stop(shell, 'ctrl+z')
    shell.send(`${command}\r`)
    await shell.runUntil('Terminated')
    expectRestored(shell, ['?1049', '?2026'])
  })

  it('ends after ctrl+z in an editor and "kill %1"', async () => {
    const shell = await startJob()
    shell.send('V')
    await shell.runUntil('editing')
    await stop(shell, 'ctrl+z')
    shell.send('kill %1\r')
    await shell.runUntil('Terminated')
    expectRestored(shell, ['?1049', '?2026'])
  })

  it.each(['ctrl+z', 'SIGTSTP', 'SIGTTIN', 'SIGTTOU'] as const)(
    'stopped by %s gives the terminal back, and repaints on fg',
    async how => {
      const shell = await startJob()
      await stop(shell, how)
      expectRestored(shell, ['?1049', '?2026'])
      shell.send('stty -a\r')
      await shell.runUntil(/(^|\s)icanon/)
      shell.resize(90, 20)
      shell.send('fg\r')
      await shell.runUntil('ready 90x20 resumed 1')
      expect(shell.alternate).toBe(true)
      shell.send('k')
      await shell.runUntil('[k]')
      shell.send('q')
      await shell.runUntil(() => !shell.alternate)
      shell.send('exit\r')
      await shell.exited
    },
  )

  it('resumes by itself after ctrl+z when there is no job control', async () => {
    const terminal = await open()
    terminal.send('\x1a')
    await terminal.runUntil('resumed 1')
    terminal.send('k')
    await terminal.runUntil('[k]')
  })

  it('ends when its terminal goes', async () => {
    const terminal = await open()
    terminal.hangUp()
    await expect.poll(() => isAlive(terminal.pid), { timeout: PATIENCE_MS, interval: 10 }).toBe(false)
  })
})

it('for a screen reader the program writes plain text on the ordinary screen', async () => {
  const terminal = await open({ env: { INK_SCREEN_READER: 'true', TERM: 'dumb' } })
  terminal.send('k')
  await terminal.runUntil('[k]')
  terminal.send('q')
  expect((await terminal.exited).exitCode).toBe(0)
  expect(terminal.raw).not.toContain('\x1b')
})
