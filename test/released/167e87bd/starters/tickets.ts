// Tickets 1: count (version aaad01.2a74d6)
//
// The task is in tickets-count.md. Each stage that you open puts its task
// beside this file.
// The other machines are in tickets.machines.ts.

import type { Messages } from './tickets.messages.js'
import type { Machine } from './netsplit.js'

export default function office(machine: Machine<Messages>) {
  const last = 1
  machine.inspect(() => ({ last }))
  machine.on('take', () => ({ number: last }))
}
