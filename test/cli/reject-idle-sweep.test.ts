import { expect, test } from 'vitest'
import { rejectIdleSweep } from '../../src/cli/commands/sweep/reject-idle-sweep.ts'
import { parseScript } from '../../src/lab/language/script-text.ts'
import { raftLab } from '../lab/mini-labs.ts'

test('runs in which nobody asks for anything are refused, with an example', () => {
  expect(() => rejectIdleSweep(raftLab, {})).toThrow(
    /^no client sends a request in these runs of the lab \S+; say what the clients do, as in --do "w@1000/,
  )
})

test.each(['w@1000', 'crash(n1)@1000'])('runs with %s are worth making', script => {
  expect(() => rejectIdleSweep(raftLab, { commands: parseScript(script, raftLab.names) })).not.toThrow()
})
