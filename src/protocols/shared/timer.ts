import type { TimerRange } from '../../kernel/protocol.ts'
import { msToUs } from '../../kernel/time.ts'

/** A timer delay of exactly `us` microseconds on the node's own clock, as a range with equal bounds. */
export const usToDelay = (us: number): TimerRange => ({ minUs: us, maxUs: us })

/** A timer delay of exactly `ms` milliseconds on the node's own clock, as a range with equal bounds. */
export const msToDelay = (ms: number): TimerRange => usToDelay(msToUs(ms))

/**
 * Which request, key or peer a timer named `kind:subject` is for: `alice#3` for `timeout:alice#3`. A name without a
 * colon is returned whole.
 */
export const timerSubject = (timer: string): string => timer.slice(timer.indexOf(':') + 1)
