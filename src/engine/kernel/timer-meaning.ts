// A timer is named `KIND` or `KIND:SUBJECT`. Each protocol chooses its own kinds, and declares what they are for.

export type TimerPurpose =
  /** A caller stops waiting for the answer to an attempt. */
  | 'call-timeout'
  /** A node stops waiting for all the nodes that it asked together. */
  | 'round-timeout'
  /** A node repeats a message that has not been acknowledged. */
  | 'resend'
  /** A failure detector suspects the nodes that have been silent for too long. */
  | 'silence'
  /** A server forgets an idempotency key. The subject is `CLIENT#SEQ`. */
  | 'key-expiry'
  /** A cache drops an entry. The subject is its key. */
  | 'cache-expiry'
  /** A node that has not heard from a leader tries to take over. */
  | 'election'

type KindOf<Timer extends string> = Timer extends `${infer Kind}:${string}` ? Kind : Timer

export type TimerPurposes<Timer extends string> = { readonly [kind in KindOf<Timer>]?: TimerPurpose }

export interface TimerMeaning {
  /** Undefined if the protocol declares none for this kind of timer. */
  readonly purpose: TimerPurpose | undefined
  readonly subject: string
}

/** Returns `alice#3` for the timer `timeout:alice#3`. A name without a colon is returned whole. */
export const timerSubject = (timer: string): string => timer.slice(timer.indexOf(':') + 1)

export const meaningOfTimer = (timer: string, purposes: TimerPurposes<string> = {}): TimerMeaning => ({
  purpose: purposes[timer.split(':', 1)[0]!],
  subject: timerSubject(timer),
})
