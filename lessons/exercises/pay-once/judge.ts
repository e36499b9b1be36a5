import type { Day, Fault, Random, Request, Rules, Run } from './netsplit-judge'

export function day(random: Random): Day {
  const spreadMs = random.pick([0, 50, 3000])
  const requests = Array.from({ length: random.int(1, 5) }, (_, index) => ({
    by: random.pick(['alice', 'alice', 'bob']),
    type: 'order',
    body: { order: `order-${17 + index}`, amount: random.pick([30, 30, 45]) },
    atMs: index === 0 ? 0 : random.int(0, spreadMs),
  }))
  const faults: Fault[] = []
  if (random.chance(0.6)) faults.push({ kind: 'lose', chance: random.pick([0.1, 0.3]) })
  // A long outage of the bank catches a shop that confirms after a few attempts.
  if (random.chance(0.3)) faults.push({ kind: 'lose', between: ['shop', 'bank'], chance: random.pick([0.4, 1]) })
  if (random.chance(0.4)) faults.push({ kind: 'delay', chance: 0.3, byMs: [0, random.pick([300, 3000])] })
  if (random.chance(0.5)) {
    const after = random.pick(['send', 'send', 'answer', 'write', 'sync'] as const)
    faults.push({ kind: 'crash', machine: 'shop', after, chance: 0.5, times: 2, forMs: random.int(20, 600) })
  }
  // A longer outage catches a shop that is more patient. A single order keeps the run short.
  if (random.chance(0.06))
    return { requests: requests.slice(0, 1), faults: [{ kind: 'cut', machines: ['bank'], forMs: 16_000 }] }
  return { requests, faults }
}

// The bank never learns the id of an order, so the rules count orders and charges of the same customer and amount.
const ordersOf = (run: Run, customer: string, amount: number) =>
  run.requests.filter(({ by, body }) => by === customer && body.amount === amount)

const chargesFor = (run: Run, { by, body }: Pick<Request, 'by' | 'body'>, untilMs: number) =>
  run.notes.filter(({ data, atMs }) => data.customer === by && data.amount === body.amount && atMs <= untilMs).length

export const rules: Rules = {
  once(run) {
    for (const { data, atMs } of run.notes.filter(({ type }) => type === 'charged')) {
      const orders = ordersOf(run, data.customer, data.amount).filter(order => order.atMs <= atMs)
      if (orders.length === 0) return { atMs, text: `No order matches this charge of $${data.amount}` }
      if (chargesFor(run, orders[0], atMs) > orders.length)
        return { atMs, text: `${orders.map(({ body }) => body.order).join(' or ')} is charged twice` }
    }
  },

  paid(run) {
    // A false confirmation counts even if it is lost, or the customer has stopped waiting for it.
    for (const { kind, type, to, body, atMs } of run.messages) {
      if (kind !== 'answer' || type !== 'buy' || body?.paid !== true) continue
      const orders = run.requests.filter(order => order.by === to && order.atMs <= atMs)
      if (orders.length > 0 && orders.every(order => chargesFor(run, order, atMs) === 0))
        return { atMs, text: `${orders.map(order => order.body.order).join(' or ')} is confirmed, but not paid` }
    }
    for (const order of run.requests) {
      const atMs = order.endMs
      if (atMs === null) continue
      const confirmed = ordersOf(run, order.by, order.body.amount).filter(({ endMs }) => (endMs ?? Infinity) <= atMs)
      if (confirmed.length > chargesFor(run, order, atMs))
        return { atMs, text: `${order.body.order} is confirmed, but not paid` }
    }
  },

  answered(run) {
    const open = run.requests.find(({ endMs }) => endMs === null)
    return open && { text: `${open.body.order} is still not confirmed` }
  },
}
