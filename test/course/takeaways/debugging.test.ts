import { expect, vi } from 'vitest'
import { serveHandler } from './http-server.ts'
import { takeaway } from './takeaway.ts'

takeaway('challenges/debugging', 'ties each line of two overlapping requests to its caller', async load => {
  const log = vi.fn()
  const { startSpan } = load({ console: { log } })
  const sales = [startSpan(new Headers()), startSpan(new Headers())]
  for (const sale of sales) startSpan(new Headers(sale.headers)).log('saved', { left: 9 })
  for (const sale of sales) sale.log('sold')
  const [first, second, east, west] = log.mock.calls.map(([line]) => JSON.parse(line))
  expect(east.trace).not.toBe(west.trace)
  expect(first).toMatchObject({ event: 'saved', left: 9, trace: east.trace, parent: east.span })
  expect(second).toMatchObject({ trace: west.trace, parent: west.span })
})

takeaway('challenges/debugging', 'keeps a retry after a lost reply and a restart in the same trace', async load => {
  const log = vi.fn()
  const restart = () => load({ console: { log } }).startSpan
  const sale = restart()(new Headers())
  const first = restart()(new Headers(sale.headers))
  restart()(new Headers(sale.headers)).log('saved')
  first.log('saved late')
  const [retry, late] = log.mock.calls.map(([line]) => JSON.parse(line))
  expect(retry).toMatchObject({ trace: sale.headers['x-trace-id'], parent: sale.headers['x-span-id'] })
  expect(late).toMatchObject({ trace: retry.trace, parent: retry.parent })
  expect(late.span).not.toBe(retry.span)
})

takeaway('challenges/debugging', 'lets no field replace its ids', async load => {
  const log = vi.fn()
  const span = load({ console: { log } }).startSpan(new Headers())
  span.log('failed', { trace: 'a stack trace' })
  expect(JSON.parse(log.mock.calls[0][0]).trace).toBe(span.headers['x-trace-id'])
})

takeaway('challenges/debugging', 'carries the trace across an HTTP call', async load => {
  const log = vi.fn()
  const { startSpan } = load({ console: { log } })
  const url = await serveHandler(request => {
    startSpan(request.headers).log('saved')
    return new Response()
  })
  const sale = startSpan(new Headers())
  await fetch(url, { headers: sale.headers })
  sale.log('sold')
  const [saved, sold] = log.mock.calls.map(([line]) => JSON.parse(line))
  expect(saved).toMatchObject({ trace: sold.trace, parent: sold.span })
})
