import type { TimerRange } from '../../kernel/protocol.ts'
import { msToUs } from '../../kernel/time.ts'

/**
 * A fixed delay for `setTimer`, given in microseconds on the node's own clock. `setTimer` takes a range from which the
 * simulator picks the delay, so both bounds are the same here.
 */
export const usToDelay = (delayUs: number): TimerRange => ({ minUs: delayUs, maxUs: delayUs })

/**
 * Converts milliseconds on the node's own clock into the `TimerRange` that `setTimer` takes. Both bounds of the range
 * are the same, so the timer fires after exactly `delayMs`.
 */
export const msToDelay = (delayMs: number): TimerRange => usToDelay(msToUs(delayMs))

/**
 * Which request, key or peer a timer named `kind:subject` is for: `alice#3` for `timeout:alice#3`. A name without a
 * colon is returned whole.
 */
export const timerSubject = (timer: string): string => timer.slice(timer.indexOf(':') + 1)
