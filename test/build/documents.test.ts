import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { documents } from '../../build/docs/documents.ts'
import { bundledCourse } from '../support/bundled-course.ts'

it.each(Object.entries(documents))(
  '%s is up to date with the code and the lessons that it is generated from',
  (file, make) => {
    const isUpToDate = readFileSync(file, 'utf8') === make(bundledCourse)
    expect(isUpToDate, `${file} is out of date; "npm run docs" renews it`).toBe(true)
  },
)
