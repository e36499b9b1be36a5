// The keys behind the README's pictures. `npm run picture` films them, and pictures.slow.test.ts presses them again.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RunningTerminal, TerminalSettings } from './terminal.ts'

/** Waits for a screen that stands still, and shows it for this long. The film begins with the first. */
export type Show = (wanted: string | RegExp, ms: number) => Promise<void>

export interface PictureScript extends Pick<TerminalSettings, 'args' | 'cols'> {
  readonly title: string
  /** A viewer that does not animate gets only the last screen. Unless `isFilmed`, mere motion can be left out. */
  play(terminal: RunningTerminal, show: Show, isFilmed: boolean): Promise<void>
}

const [RIGHT, DOWN, ESCAPE] = ['\x1b[C', '\x1b[B', '\x1b']

export const PICTURE_SCRIPTS: { readonly [file: string]: PictureScript } = {
  'docs/what-if.svg': {
    title: 'netsplit: a what-if crashes one more machine in a partitioned hotel, and compares the two runs',
    args: ['lab', 'cap/cp-or-ap'],
    play: async (terminal, show) => {
      await terminal.runUntil('Who gets the room')
      terminal.send(DOWN)
      await terminal.runUntil(/›.*Who gets the room/)
      terminal.send('\r')
      await show(/Or try your own/, 3000)
      terminal.send('k')
      await show(/› n1 [\s\S]*n5 +nobody[\s\S]*n1 crashes/, 2500)
      terminal.send(DOWN)
      await show(/› n2 [\s\S]*n2 crashes/, 2000)
      terminal.send(DOWN)
      await show(/› n3 [\s\S]*n3 crashes/, 2000)
    },
  },
  'docs/exercise.svg': {
    title: 'netsplit: a retry charges twice, until the code is given an idempotency key',
    args: ['exercise', 'pay-once'],
    cols: 90,
    play: async (terminal, show, isFilmed) => {
      await terminal.runUntil('You run the shop')
      terminal.send('\r')
      await terminal.runUntil('n another run')
      terminal.send('\r')
      await show(/▸.*charged twice/, 1500)
      if (isFilmed) {
        terminal.send(' ')
        await terminal.runUntil(/▸.*sends order/)
        await show(/▸.*charged twice/, 2500)
      }
      const file = join(terminal.home, 'netsplit-exercises', 'pay-once.ts')
      writeFileSync(
        file,
        readFileSync(file, 'utf8').replace('{ customer, amount }', '{ customer, amount, key: order }'),
      )
      await show(/▸.*Every rule holds/, 1000)
    },
  },
  'docs/design.svg': {
    title: 'netsplit: a ticket shop with two app servers fails on the day of a sale, and the report says why',
    args: ['design', 'tickets'],
    play: async (terminal, show) => {
      await terminal.runUntil('to the board')
      terminal.send('\r')
      await show('run the week', 1500)
      terminal.send(RIGHT)
      await show('‹ 2 ›', 1500)
      terminal.send(' ')
      await show('Press enter to see why', 4000)
      terminal.send('\r')
      await show('pages a second', 8000)
      terminal.send(ESCAPE)
      await terminal.runUntil('Press enter to see why')
      terminal.send(DOWN)
      await show('› cache', 1000)
    },
  },
}
