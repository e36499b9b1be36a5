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

/** The files directly in src/tui/ come first. */
const FOLDERS = [
  '.',
  'terminal',
  'prose',
  'screen',
  'stage',
  'diagram',
  'question',
  'share',
  'glossary',
  'review',
  'existing-solution',
  'incident',
  'design',
  'what-if',
  'lesson',
  'hands-on',
  'page-check',
  'quiz',
  'workshop',
  'route',
  'sandbox',
  'atlas',
  'home',
  'progress',
  'lesson-screen',
  'exercise',
  'app',
]

const folderOf = file => dirname(file).split(sep)[0]

test('a folder of the screens imports only from the folders before it', () => {
  expect(new Set([...imports.keys()].map(folderOf))).toEqual(new Set(FOLDERS))
  const rankOf = file => FOLDERS.indexOf(folderOf(file))
  const upwards = [...imports].flatMap(([file, targets]) =>
    targets.filter(target => rankOf(target) > rankOf(file)).map(target => `${file} imports ${target}`),
  )
  expect(upwards).toEqual([])
})
