import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'

const read = file => readFileSync(`src/exercise/python/${file}`, 'utf8')

// Each type checker holds its own side to its list, but neither sees the other's.
it('TypeScript and Python list the same kinds of effect', () => {
  const [members] = /interface EffectValues \{.*?^\}/ms.exec(read('wire-format.ts'))
  const [literals] = /EffectKind = Literal\[.*?\]/s.exec(read('runtime/monitor.py'))
  expect(literals.match(/(?<=")\w+(?=")/g)).toEqual(members.match(/(?<=readonly )\w+(?=:)/g))
})
