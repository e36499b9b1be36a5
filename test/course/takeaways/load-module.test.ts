import { expect, it } from 'vitest'
import { loadModule } from './load-module.ts'

it.each(["require('node:crypto')", '__dirname'])('a snippet that uses %s fails, as in any ES module', expression => {
  expect(() => loadModule(`const value = ${expression}`)).toThrow('is not defined')
})

it('a snippet fails if it imports a name that the module does not export', () => {
  expect(() => loadModule("import { delay } from 'node:timers'\nconst pause = () => delay(1)")).toThrow('delay')
})
