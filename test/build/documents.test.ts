import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { documents } from '../../build/docs/documents.ts'

it.each(Object.entries(documents))('%s says what the source says', (file, make) => {
  expect(readFileSync(file, 'utf8') === make(), `${file} is out of date; "npm run docs" renews it`).toBe(true)
})
