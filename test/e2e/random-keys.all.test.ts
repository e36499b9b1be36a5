import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { Choices } from '../support/choices.ts'
import { expectRestored } from './restored.ts'
import { PATIENCE_MS } from './terminal.ts'
import { openHome } from './tutor.ts'

const KEYS = 3000
const RESIZES = 50

const SPECIAL = [
  '\r',
  '\t',
  '\x1b[Z',
  '\x7f',
  '\x1b[A',
  '\x1b[B',
  '\x1b[C',
  '\x1b[D',
  '\x1b[1;2C',
  '\x1b[H',
  '\x1b[F',
  '\x1b[5~',
  '\x1b[6~',
  ' ',
  // Unknown to netsplit, or broken off.
  '\x1b[99~',
  '\x1b[<0;10;10M',
  '\x1bOz',
  '\x1b]0;title\x07',
  '\x1b[200~q\rpasted\x1b[201~',
]
// No q: it would quit.
const LETTERS = [...'abcdefghijklmnoprstuvwxyzBUK0123456789?/!+-=<>.é漢']

const oneKey = (choices: Choices): string => {
  const kind = choices.below(20)
  if (kind < 1) return '\x1b'
  return kind < 12 ? choices.of(SPECIAL) : choices.of(LETTERS)
}

/** Resident memory, MB; null where the system does not tell. */
const residentMb = (pid: number): number | null => {
  try {
    const [, kilobytes = ''] = /VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8')) ?? []
    return Number(kilobytes) / 1024
  } catch {
    return null
  }
}

it('three thousand keys and fifty resizes: no crash, no stuck state, memory bounded', async () => {
  const choices = new Choices(20)
  const terminal = await openHome()
  for (let resizes = 0; resizes < RESIZES; resizes++) {
    for (let keys = 0; keys < KEYS / RESIZES; keys++) terminal.send(oneKey(choices))
    const before = terminal.bytes
    terminal.resize(20 + choices.below(200), 5 + choices.below(60))
    // A screen of another size is drawn anew, after all the keys before.
    await terminal.runUntil(() => terminal.bytes > before)
  }
  terminal.resize(80, 24)
  // Keys that come while the window is still too small do nothing, so escape is pressed until home is there. Unlike a
  // lone ESC, this form of it needs no timeout, and cannot be taken for the alt of the next key.
  const isHome = (): boolean => {
    terminal.send('\x1b[27u')
    // The screen lags behind the keys, so home counts only if it is drawn for this size, with its footer in row 24.
    return /^netsplit +learn distributed systems/.test(terminal.line(0).trim()) && terminal.line(23).includes('q quit')
  }
  await expect.poll(isHome, { timeout: PATIENCE_MS, interval: 20 }).toBe(true)
  expect(residentMb(terminal.pid) ?? 0).toBeLessThan(400)
  // A resize overtakes the keys that are still queued, and those may lead away from home once more.
  let hasExited = false
  terminal.exited.then(() => (hasExited = true))
  await expect.poll(() => hasExited || (isHome() && terminal.send('q')), { timeout: PATIENCE_MS }).toBe(true)
  expect((await terminal.exited).exitCode).toBe(0)
  expectRestored(terminal)
})
