import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, sep } from 'node:path'
import { expect, test } from 'vitest'

const imports = new Map(
  readdirSync('src/tui', { recursive: true, encoding: 'utf8' })
    .filter(file => /\.tsx?$/.test(file))
    .map(file => {
      const targets = readFileSync(join('src/tui', file), 'utf8').match(/(?<=(?:from |import\()')\.[^']+/g) ?? []
      return [file, targets.map(target => join(dirname(file), target))]
    }),
)

test('no file of the screens imports itself through others, not even for a type', () => {
  const inCycle = [...imports.keys()].filter(file => {
    const reached = new Set(imports.get(file))
    for (const one of reached) for (const next of imports.get(one) ?? []) reached.add(next)
    return reached.has(file)
  })
  expect(inCycle).toEqual([])
})

test('only app/ imports from app/', () => {
  const isApp = (file: string) => file.startsWith(`app${sep}`)
  const importers = [...imports].filter(([, targets]) => targets.some(isApp)).map(([file]) => file)
  expect(importers).toContain(join('app', 'update.ts'))
  expect(importers.filter(file => !isApp(file))).toEqual([])
})
