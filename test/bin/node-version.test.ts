import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { expect, it, vi } from 'vitest'

const launch = versions => {
  const [require, write] = [vi.fn(), vi.fn()]
  const process = { versions, stderr: { write } }
  runInNewContext(readFileSync('bin/netsplit.js', 'utf8'), { process, require })
  return { loaded: require.mock.calls.flat(), said: write.mock.calls.join(''), exitCode: process.exitCode }
}

it.each(['8.17.0', '20.19.6', '25.9.0'])('Node %s is told what netsplit needs', node => {
  const said = `netsplit needs Node 26 or later and this is ${node}: see https://nodejs.org\n`
  expect(launch({ node })).toEqual({ loaded: [], said, exitCode: 2 })
})

it.each([{ node: '26.0.0' }, { node: '100.1.0' }, { node: '24.3.0', bun: '1.5.0' }])('%o starts it', versions => {
  expect(launch(versions)).toEqual({ loaded: ['./load.js'], said: '', exitCode: undefined })
})
