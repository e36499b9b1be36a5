import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { launch, temporary } from './tutor.ts'

const OF_OTHER_SCREENS = /^src\/(design|tui\/screens\/(atlas|design|exercise|incident|progress|quiz|sandbox|what-if))\//
/** Home counts the solved incidents, and a page shares some of its picture with a what-if. */
const NEEDED = ['src/tui/screens/incident/incident-entries.ts', 'src/tui/screens/what-if/what-if-picture.ts']

/** The modules that the tutor evaluates until it shows `text`. In the bundle, each is a function named after its file. */
const modulesUntil = async (text: string, home: string): Promise<readonly string[]> => {
  const folder = temporary()
  const terminal = launch({ home, args: [], env: { NODE_V8_COVERAGE: folder, NETSPLIT_NO_CACHE: '1' } })
  await terminal.runUntil(text)
  terminal.send('q')
  await terminal.exited
  const { result } = JSON.parse(readFileSync(join(folder, readdirSync(folder)[0]), 'utf8'))
  const { functions } = result.find(({ url }) => url.endsWith('netsplit.cjs'))
  return functions.filter(({ ranges }) => ranges[0].count > 0).map(({ functionName }) => functionName)
}

it('neither the first page nor the home screen loads the screens that are not shown', async () => {
  const home = temporary()
  for (const text of ['Alice pays', 'Continue: One click']) {
    const modules = await modulesUntil(text, home)
    expect(modules).toContain('src/tui/app/screens.ts')
    expect(modules.filter(file => OF_OTHER_SCREENS.test(file) && !NEEDED.includes(file))).toEqual([])
  }
})
