import { day as calmDay } from '../tickets-count/judge'
import type { Day, Random } from './netsplit-judge'

export { rules, watch } from '../tickets-count/judge'

export const day = (random: Random): Day => ({
  ...calmDay(random),
  faults: [{ kind: 'crash', machine: 'office', after: 'answer', forMs: 100 }],
})
