import { describe, expect, test } from 'vitest'
import { nodeId } from '../../src/kernel/ids.ts'
import {
  booleanOption,
  defineOptions,
  durationRangeOption,
  enumOption,
  numberOption,
  numberOrNullOption,
  textListOption,
  textOption,
} from '../../src/protocols/options.ts'
import { indexByName, protocolsByName } from '../../src/protocols/registry.ts'

describe.each([...protocolsByName])('%s', (name, { protocol, options, summary }) => {
  test('is registered under its own name, with a line that says what it is', () => {
    expect(protocol.name).toBe(name)
    expect(summary).toMatch(/^[A-Z].*\.$/)
  })

  test('explains every option in a sentence, and every default is a right value', () => {
    expect(options.validate(options.defaults)).toBeNull()
    for (const { doc } of Object.values(options.declared)) expect(doc).toMatch(/^[\dA-Z].*\.$/)
  })

  test('starts with no options set, and with all of them at their default alike', () => {
    const boot = (config: object) => protocol.boot(nodeId('n1'), [nodeId('n2'), nodeId('n3')], undefined, config)
    expect(boot(options.defaults)).toEqual(boot({}))
  })
})

test('a second protocol with the same name is refused', () => {
  const copy = { ...protocolsByName.get('raft')!, summary: 'A copy that kept its name.' }
  expect(() => indexByName([...protocolsByName.values(), copy])).toThrow('two protocols named "raft"; rename one')
})

describe('a config with a mistake', () => {
  const own = defineOptions({
    n: numberOption({ integer: true, min: 1, max: 9, default: 3, doc: 'Replicas.' }),
    rate: numberOption({ min: 0, default: 1, doc: 'Rate.' }),
    leaseMs: numberOrNullOption({ default: null, doc: 'Lease.' }),
    mode: enumOption(['a', 'b', 'c'], { doc: 'Mode.' }),
    on: booleanOption({ default: false, doc: 'On.' }),
    to: textOption({ default: '', doc: 'To.' }),
    nodes: textListOption({ doc: 'Nodes.' }),
    pauseMs: durationRangeOption({ min: 0, default: [1, 2], doc: 'Pause.' }),
  })

  test.each([
    [{ nn: 3 }, 'there is no option "nn"; the options are n, rate, leaseMs, mode, on, to, nodes or pauseMs'],
    [{ n: 'three' }, 'n must be a whole number from 1 to 9; the default is 3'],
    [{ n: 2.5 }, 'n must be a whole number from 1 to 9; the default is 3'],
    [{ n: 10 }, 'n must be a whole number from 1 to 9; the default is 3'],
    [{ rate: -1 }, 'rate must be a number of at least 0; the default is 1'],
    [{ leaseMs: 'x' }, 'leaseMs must be a number, or null; the default is null'],
    [{ mode: 'd' }, 'mode must be a, b or c; the default is "a"'],
    [{ on: 1 }, 'on must be true or false; the default is false'],
    [{ to: 1 }, 'to must be a string; the default is ""'],
    [{ nodes: 'n1' }, 'nodes must be a list of strings; the default is []'],
    [
      { pauseMs: [2, 1] },
      'pauseMs must be a list of two numbers of at least 0, the smaller one first; the default is [1,2]',
    ],
  ])('%j', (config, message) => {
    expect(own.validate(config)?.message).toBe(message)
    expect(own.validate(config)?.path).toEqual(Object.keys(config))
  })

  test('none: what is not set cannot be wrong, and null is a number where the option says so', () => {
    expect(own.validate({})).toBeNull()
    expect(own.validate({ leaseMs: null, n: 9, mode: 'b', pauseMs: [3, 4] })).toBeNull()
  })
})
