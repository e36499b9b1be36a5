import { gunzipSync } from 'node:zlib'
import { expect } from 'vitest'
import { serveHandler } from './http-server.ts'
import { takeaway } from './takeaway.ts'

const profile = { name: 'Alice', bio: 'Tea', posts: ['unused'] }
const jsonOf = async (response: Response) => JSON.parse(gunzipSync(await response.arrayBuffer()).toString())
const get = (etag?: string) => ({ headers: new Headers(etag ? { 'if-none-match': etag } : {}) })

takeaway(
  'fallacies/transport-cost/in-code',
  'sends the shown fields to concurrent callers, and to no shared cache',
  async load => {
    const { prepare, respond } = load()
    const prepared = prepare(profile)
    for (const response of [respond(get(), prepared), respond(get(), prepared)]) {
      expect(await jsonOf(response)).toEqual({ name: 'Alice', bio: 'Tea' })
      expect(response.headers.get('cache-control')).toContain('private')
    }
  },
)

takeaway(
  'fallacies/transport-cost/in-code',
  'recognises its ETag after a restart, even if a proxy weakened it',
  load => {
    const before = load()
    const etag = before.respond(get(), before.prepare(profile)).headers.get('etag')
    const { prepare, respond } = load()
    for (const header of [etag, `"other", W/${etag}`])
      expect(respond(get(header), prepare(profile))).toMatchObject({ status: 304, body: null })
  },
)

takeaway('fallacies/transport-cost/in-code', 'sends an edit again if the reply was lost', async load => {
  const { prepare, respond } = load()
  const [request, edited] = [get(prepare(profile).etag), prepare({ ...profile, bio: 'Coffee' })]
  respond(request, edited)
  expect(await jsonOf(respond(request, edited))).toMatchObject({ bio: 'Coffee' })
})

takeaway('fallacies/transport-cost/in-code', 'declares its body as gzipped JSON', load => {
  const { prepare, respond } = load()
  const { headers } = respond(get(), prepare(profile))
  expect(headers.get('content-type')).toBe('application/json')
  expect(headers.get('content-encoding')).toBe('gzip')
})

takeaway('fallacies/transport-cost/in-code', 'sends JSON that fetch can read over HTTP, and then a 304', async load => {
  const { prepare, respond } = load()
  const url = await serveHandler(request => respond(request, prepare(profile)))
  const first = await fetch(url)
  expect(await first.json()).toEqual({ name: 'Alice', bio: 'Tea' })
  const second = await fetch(url, get(first.headers.get('etag')))
  expect([second.status, await second.text()]).toEqual([304, ''])
})
