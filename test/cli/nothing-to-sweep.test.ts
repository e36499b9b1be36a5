import { expect, test } from 'vitest'
import { throwIfNothingToSweep } from '../../src/cli/commands/sweep/nothing-to-sweep.ts'
import { parseScript } from '../../src/lab/language/script-text.ts'
import { raftLab } from '../lab/mini-labs.ts'

test('runs in which nobody asks for anything are refused, with an example', () => {
  expect(() => throwIfNothingToSweep(raftLab, {})).toThrow(
    /^no client sends a request in these runs of the lab \S+; say what the clients do, as in --do "w@1000/,
  )
})

test.each(['w@1000', 'crash(n1)@1000'])('runs with %s are worth making', script => {
  expect(() => throwIfNothingToSweep(raftLab, { commands: parseScript(script, raftLab.names) })).not.toThrow()
})
