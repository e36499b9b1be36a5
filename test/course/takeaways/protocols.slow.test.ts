import { expect, it } from 'vitest'
import { sweepSize } from '../../support/sample.ts'
import { problemsOf } from './harness/protocol.ts'
import { PROTOCOLS } from './protocols/all.ts'

const runs = sweepSize({ whole: 300, sampled: 40 })

it.each(PROTOCOLS.map(protocol => [protocol.places[0], protocol.promise, protocol]))(
  '%s %s',
  async (_place, _promise, protocol) => expect((await problemsOf({ ...protocol, runs })).join('\n')).toBe(''),
)
