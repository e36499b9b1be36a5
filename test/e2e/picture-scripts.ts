// The keys behind the moving pictures. `npm run picture` films them, and pictures.slow.test.ts presses them again.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RunningTerminal, TerminalSettings } from './terminal.ts'

/** Waits for a screen that stands still, and shows it for this long. The film begins with the first. */
export type Show = (wanted: string | RegExp, ms: number) => Promise<void>

export interface PictureScript extends Pick<TerminalSettings, 'args' | 'cols' | 'env'> {
  readonly title: string
  /** The film opens on the first screen that matches, before it plays from the start. */
  readonly opensOn?: RegExp
  /** A viewer that does not animate gets only the last screen. Unless `isFilmed`, motion and editors can be left out. */
  play(terminal: RunningTerminal, show: Show, isFilmed: boolean): Promise<void>
}

const [RIGHT, DOWN, ESCAPE] = ['\x1b[C', '\x1b[B', '\x1b']

const IDEMPOTENCY_KEY = ', key: order'

const addKeyInVim = async (terminal: RunningTerminal, show: Show): Promise<void> => {
  terminal.send('e')
  await show('const charge', 1000)
  terminal.send('?const charge\r$hi')
  await show('INSERT', 1500)
  for (const character of IDEMPOTENCY_KEY) {
    terminal.send(character)
    await show('INSERT', 150)
  }
  await show(`amount${IDEMPOTENCY_KEY} }`, 2500)
  terminal.send(`${ESCAPE}ZZ`)
}

const addKeyToFile = (file: string): void =>
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace('{ customer, amount }', `{ customer, amount${IDEMPOTENCY_KEY} }`),
  )

export const PICTURE_SCRIPTS: { readonly [file: string]: PictureScript } = {
  'docs/experiment.svg': {
    title: 'netsplit: a learner gets a customer charged twice, and then takes the place of the shop to prevent it',
    args: ['learn', 'start/one-click'],
    opensOn: /was a new payment/,
    // Wide enough for two cases side by side.
    cols: 120,
    play: async (terminal, show) => {
      await show('Press w to click Pay', 4000)
      terminal.send('w')
      await show('The request is on its way', 2000)
      terminal.send('d')
      await show('Drop which message?', 1500)
      terminal.send('2')
      await show(/^(?=.*was a new payment)(?=.* done)/s, 5000)
      terminal.send('\r')
      await show('3 ask again, with key 1', 6000)
      terminal.send('2')
      await show('enter test your rule', 2500)
      terminal.send('\r')
      await show('The bank had already charged', 5000)
      terminal.send('\r')
      await show('3 ask again, with key 1', 1500)
      terminal.send('3')
      await show(/^(?=.*idempotency key\.)(?=.* done)/s, 8000)
    },
  },
  'docs/what-if.svg': {
    title: 'netsplit: a what-if asks what happens if the shop never retries, plays the story again, and says why',
    args: ['lab', 'start/one-click'],
    play: async (terminal, show, isFilmed) => {
      await terminal.runUntil(/›.*Alice pays/)
      terminal.send('\r')
      await show(/Or try your own/, 4000)
      terminal.send('\r')
      await terminal.runUntil('jump ahead')
      if (!isFilmed) terminal.send('\r')
      await show(/never learns/, 8000)
    },
  },
  'docs/exercise.svg': {
    title: 'netsplit: a retry charges twice, until the code is given an idempotency key',
    args: ['exercise', 'pay-once'],
    opensOn: /▸.*charged twice/,
    cols: 90,
    // The film shows no cursor, so Vim highlights the line that it is on.
    // cspell:ignore cursorline cterm ctermbg
    env: { EDITOR: "vim --clean -c 'set background=dark number cursorline | hi CursorLine cterm=NONE ctermbg=18' +$" },
    play: async (terminal, show, isFilmed) => {
      await terminal.runUntil('You run the shop')
      terminal.send('\r')
      await terminal.runUntil('n another run')
      terminal.send('\r')
      await terminal.runUntil(/▸.*charged twice/)
      if (isFilmed) {
        terminal.send(' ')
        await show(/▸.*sends order/, 0)
      }
      await show(/▸.*charged twice/, 3000)
      if (isFilmed) await addKeyInVim(terminal, show)
      else addKeyToFile(join(terminal.home, 'netsplit-exercises', 'pay-once.ts'))
      await show(/▸.*Every rule holds/, 3000)
    },
  },
  'docs/design.svg': {
    title: 'netsplit: a ticket shop with two app servers fails on the day of a sale, and the report says why',
    args: ['design', 'tickets'],
    play: async (terminal, show) => {
      await terminal.runUntil('go to the design')
      terminal.send('\r')
      await show('test the design', 1500)
      terminal.send(RIGHT)
      await show('‹ 2 ›', 1500)
      terminal.send(' ')
      await show('enter see why', 4000)
      terminal.send('\r')
      await show('pages a second', 8000)
      terminal.send(ESCAPE)
      await terminal.runUntil('enter see why')
      terminal.send(DOWN)
      await show('› cache', 1000)
    },
  },
}
