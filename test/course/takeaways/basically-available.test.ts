import { expect, vi } from 'vitest'
import { hangUp, httpClient, reply, serve } from './http-server.ts'
import { takeaway } from './takeaway.ts'

const ORIGIN = 'https://shop.example'

takeaway('base/basically-available', 'serves a page without ads, but none without a cart', async load => {
  const pageWithout = (hanging: string) =>
    load({
      AbortSignal: { timeout: () => AbortSignal.abort(new Error('timed out')) },
      fetch: async ({ pathname: path }: URL, { signal }: { signal: AbortSignal }) => {
        if (path.startsWith(hanging)) signal.throwIfAborted()
        return Response.json(['pen'])
      },
    }).loadPage(ORIGIN, 'jo')
  expect(await pageWithout('/ads')).toEqual({ cart: ['pen'], ads: [] })
  await expect(pageWithout('/carts')).rejects.toThrow('timed out')
})

takeaway('base/basically-available', 'gives up on late ads before a slow cart, for each user alone', async load => {
  const deadlines: { ms: number; controller: AbortController }[] = []
  let answerCarts = (): void => {}
  const carts = new Promise<void>(resolve => {
    answerCarts = resolve
  })
  const { loadPage } = load({
    AbortSignal: {
      timeout: (ms: number) => {
        const controller = new AbortController()
        deadlines.push({ ms, controller })
        return controller.signal
      },
    },
    fetch: ({ pathname: path }: URL, { signal }: { signal: AbortSignal }) =>
      new Promise((resolve, reject) => {
        signal.addEventListener('abort', () => reject(signal.reason))
        if (path !== '/ads') carts.then(() => resolve(Response.json([path])))
      }),
  })
  const pages = Promise.all([loadPage(ORIGIN, 'jo'), loadPage(ORIGIN, 'a/b')])
  for (const { ms, controller } of deadlines) if (ms <= 500) controller.abort()
  answerCarts()
  expect(await pages).toEqual([
    { cart: ['/carts/jo'], ads: [] },
    { cart: ['/carts/a%2Fb'], ads: [] },
  ])
})

takeaway('base/basically-available', 'takes neither an error page nor a broken body for data', async load => {
  const pageWith = (broken: string, response: Response) =>
    load({
      fetch: async ({ pathname: path }: URL) => (path.startsWith(broken) ? response : Response.json(['pen'])),
    }).loadPage(ORIGIN, 'jo')
  const restarting = () => Response.json([], { status: 503 })
  expect(await pageWith('/ads', restarting())).toEqual({ cart: ['pen'], ads: [] })
  expect(await pageWith('/ads', new Response('["half'))).toEqual({ cart: ['pen'], ads: [] })
  await expect(pageWith('/carts', restarting())).rejects.toThrow('503')
})

takeaway(
  'base/basically-available',
  'serves an empty cart over HTTP, and shows ads again after they fail once',
  async load => {
    const ads = vi.fn(reply(200, '["ink"]')).mockImplementationOnce(hangUp)
    const routes = { '/ads': ads, '/carts/jo': reply(200, '[]') }
    const origin = await serve((request, response) => routes[request.url](request, response))
    const { loadPage } = load(httpClient())
    expect(await loadPage(origin, 'jo')).toEqual({ cart: [], ads: [] })
    expect(await loadPage(origin, 'jo')).toEqual({ cart: [], ads: ['ink'] })
  },
)
