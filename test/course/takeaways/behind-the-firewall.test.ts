import { expect, vi } from 'vitest'
import { takeaway } from './takeaway.ts'

const scope: string = 'orders:read orders:write'

takeaway('fallacies/behind-the-firewall', 'confines a compromised service to the token that it holds', async load => {
  const { authorise } = load({ Date: { now: () => 100_000 }, loginPublicKey: '', verifySignature: token => token })
  const call = (claims = {}, mtlsPeer = 'web') => ({
    mtlsPeer,
    token: { iss: 'login', sub: 'alice', aud: 'orders', scope, iat: 0, exp: 300, ...claims },
  })
  await expect(authorise(call(), 'orders:read', 'alice')).resolves.toBeUndefined()
  await expect(authorise(call(), 'orders:read', 'bob')).rejects.toThrow('wrong user')
  await expect(authorise(call(), 'orders:write', 'alice')).resolves.toBeUndefined()
  await expect(authorise(call(), 'orders:delete', 'alice')).rejects.toThrow('not allowed')
  await expect(authorise(call({}, 'printer'), 'orders:read', 'alice')).rejects.toThrow('not allowed')
  await expect(authorise(call({ sub: undefined }), 'orders:read', undefined)).rejects.toThrow('wrong user')
  await expect(authorise(call({ aud: ['refunds', 'orders'] }), 'orders:read', 'alice')).resolves.toBeUndefined()
  await expect(authorise(call({ nbf: 130 }), 'orders:read', 'alice')).resolves.toBeUndefined()
  for (const scope of ['orders:read', 'orders:write-notes', undefined])
    await expect(authorise(call({ scope }), 'orders:write', 'alice')).rejects.toThrow('out of scope')
  for (const claims of [
    { aud: 'refunds' },
    { aud: ['refunds'] },
    { aud: 'orders-staging' },
    { iss: 'staging' },
    { exp: 50 },
    { exp: undefined },
    { iat: 3600, exp: 3900 },
    { nbf: 200 },
    { nbf: 'soon' },
    { nbf: 0, iat: 3600, exp: 3900 },
  ])
    await expect(authorise(call(claims), 'orders:read', 'alice')).rejects.toThrow('bad token')
})

takeaway(
  'fallacies/behind-the-firewall',
  'judges concurrent calls apart, and by the time after a slow check',
  async load => {
    let now = 100_000
    const verifySignature = async token => {
      if (token.isForged) throw new Error('forged')
      await token.checked
      return token
    }
    const { authorise } = load({ Date: { now: () => now }, loginPublicKey: '', verifySignature })
    const read = claims =>
      authorise(
        {
          mtlsPeer: 'web',
          token: { iss: 'login', sub: 'alice', aud: 'orders', scope, iat: 0, exp: 300, ...claims },
        },
        'orders:read',
        'alice',
      )
    let finishCheck: (value?: unknown) => void
    const late = read({ checked: new Promise(resolve => (finishCheck = resolve)) })
    const results = await Promise.allSettled([read({ sub: 'bob' }), read({}), read({ isForged: true })])
    expect(results.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'rejected'])
    now = 301_000
    finishCheck()
    await expect(late).rejects.toThrow('bad token')
  },
)

takeaway(
  'fallacies/behind-the-firewall',
  'refuses a call while the signature check fails, and allows the next',
  async load => {
    const token = { iss: 'login', sub: 'alice', aud: 'orders', scope, iat: 0, exp: 300 }
    const verifySignature = vi.fn(async () => token).mockRejectedValueOnce(new Error('unavailable'))
    const { authorise } = load({ Date: { now: () => 100_000 }, loginPublicKey: '', verifySignature })
    const read = () => authorise({ mtlsPeer: 'web', token }, 'orders:read', 'alice')
    await expect(read()).rejects.toThrow('unavailable')
    await expect(read()).resolves.toBeUndefined()
  },
)
