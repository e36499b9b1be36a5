import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { skipWithout } from '../support/platform.ts'
import { launch, openLesson, TRIAL, temporary } from './tutor.ts'

it('unreadable settings are reported on the screen, and survive a change of speed', async () => {
  const home = temporary()
  const path = join(home, 'config', 'netsplit', 'settings.json')
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, '{"speed" 4}')
  const terminal = await openLesson({ home })
  await terminal.runUntil('The default settings are used')
  terminal.send('+')
  await terminal.runUntil('This setting is not saved')
  expect(readFileSync(path, 'utf8')).toBe('{"speed" 4}')
})

it.each([{}, { SNAP: '/snap/code/1' }])(
  'settings that do not fit on the disk stay as they were, with %j',
  async env => {
    skipWithout('bash')
    const home = temporary()
    const path = join(home, 'config', 'netsplit', 'settings.json')
    const text = JSON.stringify({ speed: 1, note: 'x'.repeat(5000) })
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
    const command = `ulimit -f 2; exec "${process.execPath}" bin/netsplit.js ${TRIAL.join(' ')} learn trial/letters`
    const terminal = launch({ home, env, command: 'bash', args: ['--norc', '-c', command] })
    await terminal.runUntil('Two machines and a wire')
    terminal.send('+')
    await terminal.runUntil('This setting is not saved')
    expect(readFileSync(path, 'utf8')).toBe(text)
    expect(readdirSync(dirname(path)).filter(name => name.startsWith('settings'))).toEqual(['settings.json'])
  },
)

it('the variables with which Ink and yaml are debugged have no effect', async () => {
  const terminal = await openLesson({ env: { DEV: 'true', LOG_TOKENS: '1', LOG_STREAM: '1' } })
  expect(terminal.raw).not.toMatch(/devtools|<DOC>|offset:/i)
})
