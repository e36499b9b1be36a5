import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { cleanUpAfterTest } from '../../support/clean-up.ts'

/** Serves on loopback until the test ends, and returns the origin. Each listener gets one request, the last one the rest. */
export const serve = async (...listeners: RequestListener[]): Promise<string> => {
  let count = 0
  const server = createServer((request, response) => (listeners[count++] ?? listeners.at(-1))?.(request, response))
  cleanUpAfterTest(() => server.close().closeAllConnections())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

export const reply =
  (status: number, body: string | Buffer = '', headers = {}): RequestListener =>
  (_, response) =>
    response.writeHead(status, headers).end(body)

export const hangUp: RequestListener = request => request.socket.destroy()

/** Serves a handler of GET requests that is written for the Fetch API. */
export const serveHandler = (handler: (request: Request) => Response | Promise<Response>): Promise<string> =>
  serve(async ({ url, headers }, outgoing) => {
    const response = await handler(new Request(`http://${headers.host}${url}`, { headers: headers as HeadersInit }))
    outgoing.writeHead(response.status, Object.fromEntries(response.headers))
    outgoing.end(Buffer.from(await response.arrayBuffer()))
  })

/**
 * The real `fetch`, with timeouts that pass only when `timeOut` is called, however busy the machine is. As a listener,
 * `timeOut` is a server that stays silent for too long.
 */
export const httpClient = () => {
  const deadlines: AbortController[] = []
  const timeout = (): AbortSignal => {
    const deadline = new AbortController()
    deadlines.push(deadline)
    return deadline.signal
  }
  const timeOut = (): void => {
    for (const deadline of deadlines.splice(0)) deadline.abort(new Error('timed out'))
  }
  return { fetch, AbortSignal: { timeout }, sleep: async () => {}, timeOut }
}
