import { describe, expect, it } from 'vitest'
import { sweepsAreWhole } from '../support/sample.ts'
import { expectRestored } from './restored.ts'
import { PROGRAM, type RunningTerminal } from './terminal.ts'
import { copied, launch, leaveFirstPage, openLesson, TRIAL, temporary } from './tutor.ts'

describe('the tutor', () => {
  it('opens with the first lesson for somebody new, and home is behind it', async () => {
    const terminal = launch({ args: [] })
    await terminal.runUntil('Alice pays')
    expect(terminal.alternate).toBe(true)
    terminal.send('\x1b')
    await terminal.runUntil('Continue: One click')
  })

  it("goes from a route's list to its first page without showing home", async () => {
    const terminal = launch({ args: ['learn', 'essentials'] })
    await terminal.runUntil(/\d+ pages\. About/)
    terminal.send('\r')
    await terminal.runUntil(/ 1\/\d+/)
    expect(terminal.raw).not.toContain('by breaking them')
  })

  it('opens a route where it was left, although the learner has never chosen it', async () => {
    const home = temporary()
    const first = launch({ home, args: ['learn', 'interview', '--from', '2'] })
    await first.runUntil('The wrong gate')
    first.send('q')
    await first.exited
    await launch({ home, args: ['learn', 'interview'] }).runUntil('The wrong gate')
  })

  it('opens one lesson by name', async () => {
    const terminal = launch({ args: [...TRIAL, 'learn', 'trial/again'] })
    await terminal.runUntil('Letters again')
    await terminal.runUntil('1/3')
  })

  it('opens the sandbox with a seed', async () => {
    const terminal = launch({ args: [...TRIAL, 'lab', 'raft', '--seed', '7'] })
    await terminal.runUntil('Five that agree')
    terminal.send('y')
    await terminal.runUntil(() => copied(terminal)?.includes(':raft:7:') === true)
  })

  it.runIf(sweepsAreWhole)('makes many runs in the sandbox, takes keys meanwhile, and leaves at once', async () => {
    const terminal = launch({ args: [...TRIAL, 'lab', 'raft'] })
    await terminal.runUntil('Five that agree')
    terminal.send('p1w%')
    await terminal.runUntil('a live machine does not serve')
    terminal.send('%')
    await terminal.runUntil('your move')
    terminal.send('%')
    await terminal.runUntil('a live machine does not serve')
    terminal.send('q')
    expect((await terminal.exited).exitCode).toBe(0)
    expectRestored(terminal)
  })

  it('takes a lesson from its first page to a stored prediction, its run and its answer', async () => {
    const terminal = await openLesson({ cols: 120, rows: 40 })
    await leaveFirstPage(terminal)
    terminal.send('w ')
    await terminal.runUntil('✓ Alice writes and gets an OK')
    terminal.send('\r')
    await terminal.runUntil('The answer goes missing')
    terminal.send('3')
    await terminal.runUntil('✓ 3 ?, since she heard nothing')
    await terminal.runUntil('Watch her lane until she gives up')
    expect(terminal.screen()).toContain('Alice gives up without an answer')
    expect(terminal.screen()).toContain('3/10')
  })
})

describe('the terminal is given back', () => {
  it.each([
    ['q', 0],
    ['\x03', 0],
  ])('on the key %j', async (key, exitCode) => {
    const terminal = await openLesson()
    terminal.send('w ')
    await terminal.runUntil('▶')
    terminal.send(key)
    expect((await terminal.exited).exitCode).toBe(exitCode)
    expectRestored(terminal)
    expect(terminal.screen()).not.toContain('what happened')
  })

  it.each([
    ['SIGTERM', 143],
    ['SIGHUP', 129],
    ['SIGINT', 130],
  ] as const)('on %s', async (signal, exitCode) => {
    const terminal = await openLesson()
    terminal.send('w ')
    await terminal.runUntil('▶')
    terminal.kill(signal)
    expect((await terminal.exited).exitCode).toBe(exitCode)
    expectRestored(terminal)
  })

  it('on ctrl+z in the sandbox, where clicks are reported until then and again after fg', async () => {
    const shell = launch({ command: 'bash', args: ['--norc', '-i'], env: { PS1: '$ ' } })
    const reportsClicks = () => shell.raw.lastIndexOf('?1000h') > shell.raw.lastIndexOf('?1000l')
    await shell.runUntil('$ ')
    shell.send(`"${process.execPath}" bin/netsplit.js lab quorum\r`)
    await shell.runUntil('Sandbox')
    shell.send('f')
    await shell.runUntil(() => shell.screen().includes('Sandbox') && reportsClicks())
    shell.send('\x1a')
    await shell.runUntil('Stopped')
    expect(reportsClicks()).toBe(false)
    shell.send('fg\r')
    await shell.runUntil(() => shell.alternate && shell.screen().includes('Sandbox'))
    expect(reportsClicks()).toBe(true)
    shell.send('q')
    await shell.runUntil(() => !shell.alternate)
    expect(reportsClicks()).toBe(false)
    shell.send('exit\r')
    await shell.exited
  })

  it('on ctrl+z, and fg brings the lesson back as it was', async () => {
    const shell = launch({ command: 'bash', args: ['--norc', '-i'], env: { PS1: '$ ' } })
    await shell.runUntil('$ ')
    shell.send(`"${process.execPath}" bin/netsplit.js ${TRIAL.join(' ')} learn trial/letters\r`)
    await shell.runUntil('1/10')
    shell.send('w')
    await shell.runUntil('Alice asks n1 to write 1')
    shell.send('\x1a')
    await shell.runUntil('Stopped')
    expectRestored(shell, ['?1049', '?2026'])
    shell.send('fg\r')
    await shell.runUntil(() => shell.alternate && shell.screen().includes('Alice asks n1 to write 1'))
    shell.send('q')
    await shell.runUntil(() => !shell.alternate)
    shell.send('exit\r')
    await shell.exited
  })
})

/** How many times w was pressed in the run that was copied; null before one was. */
const pressed = (terminal: RunningTerminal): number | null => copied(terminal)?.match(/(^|[:,])w@/g)?.length ?? null

describe('keys', () => {
  it('that arrive in one read are all taken', async () => {
    const terminal = await openLesson({ cols: 120, rows: 40 })
    terminal.send('wwwy')
    await terminal.runUntil(() => pressed(terminal) === 3)
  })

  it('that wait in their thousands are overtaken by ctrl+c', async () => {
    const terminal = await openLesson({ cols: 120, rows: 40 })
    terminal.send(`${'wu'.repeat(20_000)}y\x03`)
    expect((await terminal.exited).exitCode).toBe(0)
    expect(pressed(terminal)).toBeNull()
    expectRestored(terminal)
  })

  it('are ignored inside unknown escape sequences', async () => {
    const terminal = await openLesson({ cols: 120, rows: 40 })
    terminal.send('\x1b[99~\x1b]0;w\x07\x1b[?1;2c\x1b[<0;1;1M\x1bPw\x1b\\\x1b[1;5Iwy')
    await terminal.runUntil(() => pressed(terminal) === 1)
  })

  it('are ignored inside pasted text', async () => {
    const terminal = await openLesson({ cols: 120, rows: 40 })
    terminal.send('\x1b[200~wq\rw \x1b[201~wy')
    await terminal.runUntil(() => pressed(terminal) === 1)
  })

  it('do nothing before there is a screen, except that q leaves', async () => {
    const terminal = launch({ args: TRIAL })
    await terminal.runUntil(() => terminal.raw !== '')
    terminal.send('\r')
    await terminal.runUntil('1/10')
    terminal.send('w')
    await terminal.runUntil('Alice asks n1 to write 1')
    expect(terminal.line(0)).toContain('1/10')
    const other = launch({ args: TRIAL })
    await other.runUntil(() => other.raw !== '')
    other.send('q')
    expect((await other.exited).exitCode).toBe(0)
  })
})

it('a paused lesson writes nothing to the terminal while another instance plays one simulated second', async () => {
  const paused = await openLesson()
  paused.send('w  ')
  await paused.runUntil(/1\.00 s +done/)
  const playing = await openLesson()
  // The frame after the last key has come whole when the next lesson stands.
  const before = paused.bytes
  playing.send('w++ ')
  await playing.runUntil(/time .* [1-9]\.\d+ s/)
  expect(paused.bytes).toBe(before)
})

describe('what the terminal can do', () => {
  it('NO_COLOR turns colours off', async () => {
    const terminal = await openLesson({ env: { NO_COLOR: '1' } })
    expect(terminal.raw).not.toMatch(new RegExp(`${'\x1b'}\\[(3[0-7]|9[0-7])m`))
  })

  it('--ascii writes only ASCII characters', async () => {
    const terminal = await openLesson({ args: ['--ascii'] })
    terminal.send('w ')
    await terminal.runUntil('Alice asks n1 to write 1')
    const text = terminal.raw.replaceAll('\x1b', '')
    expect([...text].filter(character => character > '~')).toEqual([])
  })

  it('TERM=dumb prints how to start, without escape sequences', async () => {
    // The shell keeps the terminal open, because a pty that closes can lose all but the first 4 KB of unread output.
    const args = ['-c', '"$@"; echo "exit code $?."; read', 'bash', process.execPath, PROGRAM]
    const terminal = launch({ command: 'bash', args, env: { TERM: 'dumb' } })
    await terminal.runUntil(/exit code \d+\./)
    expect(terminal.raw).toContain('exit code 0.')
    expect(terminal.raw).toContain('How to start')
    expect(terminal.raw).not.toContain('\x1b')
  })

  it('too small for netsplit: says so, and goes on when it is larger', async () => {
    const terminal = await openLesson()
    terminal.resize(50, 12)
    await terminal.runUntil('needs 60 columns and 18 rows')
    terminal.resize(100, 30)
    await terminal.runUntil('1/10')
  })

  it('a terminal that is too small at the start gets a notice, and the lesson once it is larger', async () => {
    const terminal = launch({ args: [], cols: 40, rows: 10 })
    await terminal.runUntil('needs 60 columns')
    expect(terminal.raw).not.toContain('Alice')
    terminal.resize(80, 24)
    await terminal.runUntil('Alice pays')
  })
})

it('home shows what was done when one comes back', async () => {
  const home = temporary()
  const terminal = await openLesson({ home })
  await leaveFirstPage(terminal)
  terminal.send('q')
  await terminal.exited
  const again = launch({ home, args: TRIAL })
  await again.runUntil('Continue: Letters on trial')
  again.send('\r')
  await again.runUntil('2/10')
})
