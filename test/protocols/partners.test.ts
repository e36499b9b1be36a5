import { expect, test } from 'vitest'
import { resolveLabWithBuiltIns } from '../../src/course/loading/lab-evaluator.ts'
import { parseScript } from '../../src/lab/language/script-text.ts'
import { runLab } from '../../src/lab/run/run-lab.ts'
import { CHECKED_STORES, PARTNERS, STORES } from '../../src/protocols/partners.ts'
import { protocolsByName } from '../../src/protocols/registry.ts'

/** Options that name nodes only to say whom to trust, watch or stand for. */
const NOT_SENT_TO = [
  'failure-detector.watches',
  'instance.address',
  'interceptor.victim',
  'locator.trust',
  'middlebox.narrowTo',
  'primary-backup.primary',
  'secure-server.members',
  'secure-server.tokensFrom',
]

test('the table has every option that names nodes to send to, and only protocols that exist', () => {
  const declared = [...protocolsByName].flatMap(([name, { options }]) =>
    Object.entries(options.declared).flatMap(([option, { extractNodeName }]) =>
      extractNodeName ? `${name}.${option}` : [],
    ),
  )
  const listed = Object.entries(PARTNERS).flatMap(([name, options]) =>
    Object.keys(options).map(option => `${name}.${option}`),
  )
  expect([...listed, ...NOT_SENT_TO].sort(), 'list the option in PARTNERS or NOT_SENT_TO').toEqual(declared.sort())
  expect([...protocolsByName.keys()]).toEqual(
    expect.arrayContaining(Object.values(PARTNERS).flatMap(Object.values).flat()),
  )
})

const protocolsThatReply = (caller, config, script, purpose) =>
  [...protocolsByName.keys()].filter(protocol => {
    const lab = resolveLabWithBuiltIns({
      id: 'pair',
      title: 'Pair',
      nodes: { alice: { role: 'client' }, n1: { role: 'asked' }, locks: { role: 'locks' }, store: { role: 'store' } },
      roles: {
        client: { protocol: caller, config },
        asked: { protocol, config: protocol === 'quorum' ? { n: 1, r: 1, w: 1 } : {} },
        locks: { protocol: 'lock-service' },
        store: { protocol: 'fenced-store' },
      },
      untilMs: 1000,
    })
    try {
      const { trace } = runLab(lab, { commands: parseScript(script) }, { trace: true, findings: [] })
      return trace.some(
        ({ cause }) => cause.type === 'deliver' && cause.node === 'alice' && cause.message.info.purpose === purpose,
      )
    } catch (error) {
      expect(error.name).toBe('RunError')
      return false
    }
  })

test('the stores are the protocols that answer a client', () => {
  expect(protocolsThatReply('client', { servers: ['n1'] }, 'read(alice x)@400', 'reply').sort()).toEqual(
    STORES.toSorted(),
  )
})

test('the checked stores are the protocols that answer health checks', () => {
  const answering = protocolsThatReply('balancer', { backends: ['n1'], checkMs: 300 }, '', 'heartbeat')
  expect(answering.sort()).toEqual(CHECKED_STORES.toSorted())
})
