import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { it } from 'vitest'
import { launch, temporary } from './tutor.ts'

const WORKSHOP = `title: Monday
lessons:
  - { lesson: start/one-click, pages: [a-slow-answer], locked: [a-slow-answer] }
  - exercise: pay-once
`

it('the same command takes a student back to a lock, past one that they have opened, and into their exercise', async () => {
  const home = temporary()
  writeFileSync(join(home, 'monday.yaml'), WORKSHOP)
  const attend = async (opening, ...steps) => {
    const terminal = launch({ home, cwd: home, args: ['learn', 'monday.yaml', '--workshop'] })
    await terminal.runUntil(opening)
    for (const [keys, shown] of steps) {
      terminal.send(keys)
      await terminal.runUntil(shown)
    }
    terminal.send('\x03')
    await terminal.exited
  }
  await attend('Wait here', ['111', 'is not the code'])
  await attend('Wait here', ['036', 'First vote'])
  await attend('First vote', ['@', 'Go to:'], ['e1\r', 'Your code is in'])
  await attend('Your code is in', ['@', 'Go to:'], ['1\r', 'First vote'])
  await attend('First vote')
})
